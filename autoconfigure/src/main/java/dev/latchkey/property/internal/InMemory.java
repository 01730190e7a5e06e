package dev.latchkey.property.internal;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** The settings of the memory store, and the property sources of a Spring test. */
public final class InMemory {

  /** The start of the name of each property source that Latchkey adds to a test. */
  public static final String TEST_SOURCE = "latchkeyTest";

  public static final String SLICE_SOURCE = TEST_SOURCE + "Slice";

  public static final String SAME_KEYS = "latchkey.store.memory.same-keys";

  /** For a failure while Latchkey is disabled, which tests often choose to do without a server. */
  public static final String INSTEAD_OF_DISABLING =
      "To run a test without Vault or another store, set latchkey.store.type=memory instead of"
          + " disabling Latchkey.";

  private InMemory() {}

  /** Whether keysets start with the same keys as in the other memory stores of this JVM. */
  public static boolean hasSameKeys(Environment environment) {
    return StoreChoice.isInMemory(environment)
        && Binder.get(environment).bind(SAME_KEYS, Boolean.class).orElse(false);
  }

  /** What to do about a row that another context has encrypted with its keys in memory. */
  public static String adviceOnUnknownKeys(Environment environment) {
    return hasSameKeys(environment)
        ? ("With %s, contexts share only the first two keys of a keyset and template, until the JVM"
                + " stops: delete the rows of other keys with SQL")
            .formatted(SAME_KEYS)
        : ("Each application context has its own keys in memory: if test classes share a database,"
                + " set %s=true")
            .formatted(SAME_KEYS);
  }

  /** Whether this is a test slice, with any store. */
  public static boolean isSlice(ConfigurableEnvironment environment) {
    return environment.getPropertySources().contains(SLICE_SOURCE);
  }
}
