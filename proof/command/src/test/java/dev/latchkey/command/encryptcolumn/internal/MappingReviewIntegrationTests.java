package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.command.Run;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.internal.mapping.AttributeDescription.Review;
import dev.latchkey.jpa.EncryptedEntitiesAutoConfiguration;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import dev.latchkey.test.internal.process.MissingSoftwareException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/** For each entity of the JPA module's tests, the command agrees with startup or admits doubt. */
class MappingReviewIntegrationTests {

  private static final Path JPA_TESTS = Path.of("../../module/jpa/target/test-classes");

  private final Map<String, CompiledClass> classes = new TreeMap<>();

  @TempDir Path projects;

  @BeforeEach
  void readTheClassesOfTheJpaTests() throws IOException {
    if (!Files.isDirectory(JPA_TESTS.resolve("dev"))) {
      throw new MissingSoftwareException(
          "the compiled tests of module/jpa: build without -Donly", JPA_TESTS + " has no classes");
    }
    try (Stream<Path> files = Files.walk(JPA_TESTS)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        CompiledClass read = CompiledClass.read(file);
        classes.put(read.name(), read);
      }
    }
  }

  @Test
  void agreesWithStartupOrSaysWhatItDidNotExamine() throws IOException {
    Map<String, String> predicted = new TreeMap<>();
    Map<String, String> actual = new TreeMap<>();
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {JPA_TESTS.toUri().toURL()}, getClass().getClassLoader())) {
      for (CompiledClass entity : classes.values()) {
        if (!entity.annotations().has("Entity")) {
          continue;
        }
        Set<CompiledClass> model = reachable(entity.name(), new LinkedHashSet<>());
        List<Review> verdicts =
            EncryptedAttributes.in(List.of(project(model)), new StandardEnvironment()).stream()
                .map(each -> each.review())
                .toList();
        Throwable refusal =
            verdicts.stream()
                .map(Review::refusal)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (refusal != null
            || (!verdicts.isEmpty()
                && verdicts.stream().allMatch(each -> each.unexamined() == null))) {
          predicted.put(entity.name(), outcome(refusal));
          application(model, loader)
              .run(context -> actual.put(entity.name(), outcome(context.getStartupFailure())));
        }
      }
    }
    assertThat(actual.entrySet())
        .filteredOn(each -> !each.getValue().equals(predicted.get(each.getKey())))
        .isEmpty();
    assertThat(Collections.frequency(actual.values(), "starts")).isGreaterThan(20);
    assertThat(actual.values())
        .contains(
            "it is an ID",
            "it has a unique constraint",
            "it is a natural ID without a blind index");
  }

  @Test
  void letsCheckReportARefusal() throws IOException {
    Path project =
        project(Set.of(classes.get("dev/latchkey/jpa/mapping/RefusalTests$WithNaturalId")));
    Files.writeString(
        Files.createDirectories(project.resolve("src/main/resources"))
            .resolve("application.properties"),
        "spring.application.name=shop\nlatchkey.store.type=memory");

    Run check = Run.in(project, "check");

    assertThat(check.out())
        .contains(
            "PROBLEM  entities: WithNaturalId.secret cannot be encrypted",
            "Add index = @BlindIndex");
    assertThat(check.code()).isOne();
  }

  @Test
  void reportsALoadByNaturalIdAndWhatItDidNotExamine() throws IOException {
    Set<CompiledClass> model = new LinkedHashSet<>();
    Stream.of(
            "index/NaturalIdTests",
            "index/NaturalIdTests$Account",
            "mapping/SqlInMappingsTests$WithFormula")
        .forEach(each -> reachable("dev/latchkey/jpa/" + each, model));

    assertThat(EncryptedAttributes.in(List.of(project(model)), new StandardEnvironment()))
        .flatMap(
            each ->
                Stream.concat(
                        each.review().lines(),
                        each.brokenMethods().stream().map(it -> it.sentence()))
                    .toList())
        .contains("NaturalIdTests may go wrong where it loads Account by its natural ID")
        .anyMatch(line -> line.startsWith("Not examined: @Formula in WithFormula"));
  }

  private static String outcome(Throwable failure) {
    return failure == null
        ? "starts"
        : NestedExceptionUtils.getMostSpecificCause(failure)
            .getMessage()
            .replaceFirst(".*cannot be (encrypted|indexed): ", "");
  }

  /** A class with its superclasses and the types of its fields. */
  private Set<CompiledClass> reachable(String name, Set<CompiledClass> found) {
    CompiledClass type = classes.get(name);
    if (type != null && found.add(type)) {
      Stream.of(List.of(type.parent()), type.interfaces(), type.typeArguments())
          .flatMap(List::stream)
          .forEach(each -> reachable(each, found));
      type.fields().forEach(field -> field.refersTo().forEach(each -> reachable(each, found)));
    }
    return found;
  }

  private Path project(Set<CompiledClass> model) throws IOException {
    Path project = Files.createTempDirectory(projects, "project");
    Path output = Files.createDirectories(project.resolve("target/classes"));
    for (CompiledClass each : model) {
      Files.copy(
          JPA_TESTS.resolve(each.name() + ".class"),
          output.resolve(each.name().replace('/', '.') + ".class"));
    }
    return project;
  }

  private static ApplicationContextRunner application(
      Set<CompiledClass> model, ClassLoader loader) {
    String[] entities =
        model.stream()
            .filter(each -> each.annotations().has("Entity"))
            .map(each -> each.name().replace('/', '.'))
            .toArray(String[]::new);
    return withEntities(entities)
        .withClassLoader(loader)
        .withPropertyValues("latchkey.store.type=memory")
        .withPropertyValues(keysets(model, "value", "AES256_GCM"))
        .withPropertyValues(keysets(model, "index.keyset", "HMAC_SHA256_PRF"));
  }

  static ApplicationContextRunner withEntities(String... entities) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class,
                RotatingKeyAutoConfiguration.class,
                FieldCipherAutoConfiguration.class,
                EncryptedEntitiesAutoConfiguration.class,
                ReencryptionAutoConfiguration.class,
                DataSourceAutoConfiguration.class,
                HibernateJpaAutoConfiguration.class))
        .withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(entities));
  }

  private static String[] keysets(Set<CompiledClass> model, String element, String template) {
    return model.stream()
        .flatMap(each -> each.fields().stream())
        .flatMap(each -> Stream.ofNullable(each.annotations().text("Encrypted", element)))
        .map(each -> "latchkey.keysets.%s.template=%s".formatted(each, template))
        .toArray(String[]::new);
  }
}
