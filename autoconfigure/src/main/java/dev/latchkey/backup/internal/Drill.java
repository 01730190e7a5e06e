package dev.latchkey.backup.internal;

import static dev.latchkey.backup.internal.BackupProperties.PUBLIC_KEY;
import static dev.latchkey.property.internal.StoreChoice.KMS;
import static dev.latchkey.property.internal.StoreChoice.MEMORY;
import static dev.latchkey.property.internal.StoreChoice.SEALED_FILE;
import static dev.latchkey.property.internal.StoreChoice.STORE;
import static dev.latchkey.property.internal.StoreChoice.VAULT;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Causes;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.KeysetOpener;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.store.Backend;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.bootstrap.BootstrapRegistry;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

/**
 * Lets an application start with the keys and secrets of a backup file, and with no others. They
 * stay in memory. {@link DrillVerdict} then judges the application's data.
 */
public final class Drill {

  private static final String NAME = "latchkeyDrill";

  private static final Map<String, Object> IN_MEMORY =
      Map.of(STORE, MEMORY, KMS, MEMORY, VAULT, "", SEALED_FILE, "", PUBLIC_KEY, "");

  private final Recovery recovery;
  private final Backend store;
  private final Set<String> standIns = new TreeSet<>();
  private final Set<String> lackedKeysets = new TreeSet<>();
  private List<String> ofVariables = List.of();

  /** A failure whose fix is meant for a drill, and not for production. */
  public static final class RefusedException extends LatchkeyException {
    private RefusedException(String description, String action) {
      super(description, action);
    }
  }

  private Drill(Recovery recovery, Backend store) {
    this.recovery = recovery;
    this.store = store;
  }

  /** Recovers a file into memory, and makes that the application's only store. */
  public static Drill begin(
      Recovery recovery, BootstrapRegistry bootstrap, ConfigurableEnvironment environment) {
    if (bootstrap.isRegistered(Backend.class)) {
      throw ownBackend("registers its own Backend");
    }
    environment.getPropertySources().addFirst(new MapPropertySource(NAME, IN_MEMORY));
    Backend memory = createMemoryStore();
    recovery.plan(memory, memory.secrets()).apply(false);
    Backend store =
        new Backend(
            memory.type(),
            false,
            memory.keysets(),
            memory.keyEncryptionKeys(),
            new SavedSecrets(memory.secrets(), recovery.backup()));
    bootstrap.register(Backend.class, InstanceSupplier.of(store));
    return new Drill(recovery, store);
  }

  /** Creates an empty store in memory, which no property of the application affects. */
  public static Backend createMemoryStore() {
    ConfigurableEnvironment nothingElse = new AbstractEnvironment() {};
    nothingElse.getPropertySources().addFirst(new MapPropertySource(NAME, IN_MEMORY));
    return Backend.create(nothingElse);
  }

  /** Lets the option for the copy override variables. Returns notes that the verdict repeats. */
  public List<String> overrideVariables(ConfigurableEnvironment environment) {
    ofVariables = DrillVariables.override(environment);
    return ofVariables;
  }

  /** Refuses another application's file and another store, before any bean exists. */
  public void join(ConfigurableApplicationContext context) {
    MutablePropertySources sources = context.getEnvironment().getPropertySources();
    sources.remove(NAME); // the memory store changes some names of applications
    try {
      recovery.requireOwner(context.getEnvironment(), false);
    } catch (LatchkeyException ex) {
      throw new RefusedException(
          String.valueOf(ex.getMessage()),
          "Use this application's backup, and the profiles of the job that wrote it.");
    } finally {
      sources.addFirst(new MapPropertySource(NAME, IN_MEMORY));
    }
    context.getBeanFactory().registerSingleton(NAME, this);
    context.addBeanFactoryPostProcessor(
        beans -> {
          for (String name :
              beans.getBeanNamesForType(
                  Backend.class, /* includeNonSingletons= */ true, /* allowEagerInit= */ false)) {
            if (!name.equals("latchkeyBackend")) {
              throw ownBackend("has its own Backend bean '%s'".formatted(name));
            }
          }
        });
  }

  private static LatchkeyException ownBackend(String finding) {
    return new RefusedException(
        "The application %s, so the drill could reach production's store".formatted(finding),
        "Leave that Backend out for the drill, for example with a profile.");
  }

  /** Returns the drill of an application; empty if its process has another purpose. */
  public static Optional<Drill> in(BeanFactory beans) {
    return beans.containsBean(NAME)
        ? Optional.of(beans.getBean(NAME, Drill.class))
        : Optional.empty();
  }

  /**
   * Opens the keysets of the file. Imports nothing, and ignores {@code minimum-generation}, since a
   * recovered keyset starts at generation 1.
   */
  public RotationService open(KeysetOpener opener, List<KeysetDefinition> keysets) {
    for (KeysetDefinition each : keysets) {
      if (store.keysets().load(each.id()).isEmpty()) {
        if (each.access().owns()) {
          lackedKeysets.add(each.id().name());
        } else {
          opener.addStandIn(each);
          standIns.add(each.id().name());
        }
      }
    }
    if (!lackedKeysets.isEmpty()) {
      throw new RefusedException(
          "The file lacks the keysets " + lackedKeysets, "Use a newer backup.");
    }
    RotationService rotation = opener.open(keysets, each -> false);
    standIns.forEach(
        name ->
            rotation
                .registry()
                .refuseUse(
                    name,
                    new RefusedException(
                        "Keyset %s cannot be used in a drill, because only its owner backs it up"
                            .formatted(name),
                        "For the drill, turn off the code that uses this keyset during startup.")));
    return rotation;
  }

  /**
   * Judges an application whose data has been counted.
   *
   * @param uncounted why a keyset may have further data, in a sentence
   */
  public DrillVerdict judge(
      ConfigurableApplicationContext context, Function<KeysetOwner, Optional<String>> uncounted) {
    return new DrillJudge(recovery, standIns, context, uncounted).verdict(ofVariables);
  }

  /** Returns a verdict if startup has failed because the file lacks a keyset or a secret. */
  public Optional<DrillVerdict> explain(Throwable failure) {
    List<String> problems =
        Stream.concat(
                lackedKeysets.stream().map("The file lacks keyset %s."::formatted),
                Causes.of(failure)
                    .map(SavedSecrets::lackedIn)
                    .filter(it -> !it.isEmpty())
                    .limit(1)
                    .flatMap(List::stream))
            .toList();
    return problems.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new DrillVerdict(
                recovery.summary(),
                List.of(),
                List.of(),
                List.of("the data, because the application did not start."),
                problems,
                ofVariables));
  }
}
