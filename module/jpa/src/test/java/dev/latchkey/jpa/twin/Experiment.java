package dev.latchkey.jpa.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.Entities;
import dev.latchkey.jpa.twin.Attribute.Extra;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Generates the models of a seed, and runs each with and without {@code @Encrypted}. */
final class Experiment {

  private static final int MODELS = 12;
  private static final int OPERATIONS = Integer.getInteger("twin.operations", 40);

  private final long seed;
  private final Supplier<Schema> schemas;
  private final String text;
  private final List<String> faults = new ArrayList<>();
  private int completed;

  /**
   * Prepares an experiment.
   *
   * @param text the type to which the database casts text of any length
   */
  Experiment(long seed, Supplier<Schema> schemas, String text) {
    this.seed = seed;
    this.schemas = schemas;
    this.text = text;
  }

  static Experiment on(Database database, long seed) {
    return new Experiment(
        seed, database::create, database == Database.MARIADB ? "char" : "varchar");
  }

  void assertNoDifference(Path directory) throws IOException {
    Random random = random();
    List<Model> models = models(random);
    Model unsupported =
        Model.unsupported(
            "M" + MODELS, seed % 2 == 0 ? Extra.IN_JSON : Extra.DATABASE_TIME, random);
    try (URLClassLoader classes =
        Classes.compile(
            Stream.concat(models.stream(), Stream.of(unsupported)).toList(), text, directory)) {
      compare(models, classes);
      compare(List.of(unsupported), classes);
    }
    assertNoFault();
  }

  private Random random() {
    return new Random(new Random(seed).nextLong());
  }

  private static List<Model> models(Random random) {
    return IntStream.range(0, MODELS).mapToObj(n -> Model.random("M" + n, random)).toList();
  }

  List<Model> models() {
    return models(random());
  }

  /** Compares an application that has the encrypted twins of all models with their plain twins. */
  void assertNoDifference(ApplicationContext encrypted) {
    compare(models(), encrypted, encrypted.getClassLoader());
    assertNoFault();
  }

  private void assertNoFault() {
    assertThat(faults)
        .withFailMessage("Seed %s:%n%n%s", seed, String.join("\n\n", faults))
        .isEmpty();
    assertThat(completed).as("operations that succeeded").isGreaterThan(MODELS * OPERATIONS / 2);
  }

  /** Models share their applications. If one fails startup, halves of them are tried. */
  private void compare(List<Model> models, ClassLoader classes) {
    application("encrypted", models, classes)
        .run(
            encrypted -> {
              Throwable failure = encrypted.getStartupFailure();
              if (failure == null) {
                compare(models, encrypted, classes);
              } else if (models.size() > 1) {
                compare(models.subList(0, models.size() / 2), classes);
                compare(models.subList(models.size() / 2, models.size()), classes);
              } else if (!models.get(0).attributes().get(0).extra().isRefused()
                  || !Refusals.lists(failure)) {
                faults.add("startup: %s%n  %s".formatted(Twins.describe(failure), models.get(0)));
              }
            });
  }

  private void compare(List<Model> models, ApplicationContext encrypted, ClassLoader classes) {
    application("plain", models, classes)
        .run(
            plain -> {
              assertThat(plain).hasNotFailed();
              new Listeners(models).register(plain, seed % 4 == 0);
              new Listeners(models).register(encrypted, seed % 4 == 0);
              models.forEach(model -> compare(model, plain, encrypted));
            });
  }

  private void compare(Model model, ApplicationContext plain, ApplicationContext encrypted) {
    Twins twins = new Twins(new Side(model, false, plain), new Side(model, true, encrypted));
    twins
        .compare(OPERATIONS, new Random(seed * 1000 + model.name().hashCode()))
        .ifPresent(faults::add);
    completed += twins.completed();
  }

  private ApplicationContextRunner application(
      String twin, List<Model> models, ClassLoader classes) {
    return Entities.with(
            models.stream()
                .flatMap(model -> Stream.of(model.parent(), model.entity()))
                .map(name -> ClassUtils.resolveClassName(twin + "." + name, classes))
                .toArray(Class<?>[]::new))
        .withClassLoader(classes)
        .withBean(Recorder.class, Recorder::new)
        .withPropertyValues(properties().toArray(String[]::new));
  }

  /** Returns the properties of an application with a new schema. */
  List<String> properties() {
    Schema schema = schemas.get();
    return List.of(
        "latchkey.keysets.index.template=HMAC_SHA256_PRF",
        "spring.datasource.url=" + schema.url(),
        "spring.datasource.username=" + schema.user(),
        "spring.datasource.hikari.minimum-idle=1",
        // a re-encryption is a write that the plain twin lacks, and a snapshot would notice it
        "spring.datasource.hikari.transaction-isolation=TRANSACTION_READ_COMMITTED",
        "spring.jpa.hibernate.ddl-auto=create-only",
        "spring.jpa.properties.hibernate.hbm2ddl.halt_on_error=true",
        "spring.jpa.properties.hibernate.jdbc.batch_size=" + (seed % 3 == 0 ? 10 : 1));
  }
}
