package dev.latchkey.autoconfigure.diagnostics;

import static dev.latchkey.property.internal.StoreChoice.STORE;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.AccessRefusedException;
import dev.latchkey.internal.Causes;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.MissingSettingException;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.AbsentSecretException;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * Offers the memory store to a test that lacks its store, and explains that store to an application
 * that has inherited it from tests. Only tests are offered it, since it loses every key.
 */
final class MemoryStoreAdvice {

  @SuppressWarnings("InlineFormatString") // too long to read where it is used
  private static final String FOR_TESTS =
      """
      To run tests without this store, give them the memory store: set latchkey.store.type=memory in
      src/test/resources/config/application%s.properties. There, a missing secret becomes a random text.
      A rotating secret, or the password of a real database, needs a value: see Latchkey's docs/reference/testing.md.\
      """;

  private MemoryStoreAdvice() {}

  /**
   * Returns lines to append to an action, or an empty text.
   *
   * @param environment null if startup fails before there is a context
   * @param isOfStore false if the failure is known to concern only other sources of secrets
   */
  static String after(
      List<? extends Throwable> failures, boolean isOfStore, @Nullable Environment environment) {
    if (!(environment instanceof ConfigurableEnvironment known)) {
      return "";
    }
    List<Throwable> causes = failures.stream().flatMap(Causes::of).toList();
    boolean isAbsent = causes.stream().anyMatch(AbsentSecretException.class::isInstance);
    boolean isInMemory = StoreChoice.isInMemory(known);
    if (ProcessKind.isSpringTest(known)) {
      boolean isOutOfReach =
          isOfStore
              && StoreChoice.isMadeIn(known)
              && causes.stream().anyMatch(MemoryStoreAdvice::blocksAccess);
      return !isInMemory && (isAbsent || isOutOfReach)
          ? "\n\n" + FOR_TESTS.formatted(profileSuffix(known))
          : "";
    }
    return isInMemory && isAbsent && isOfStore
        ? "\n%s selects the memory store, which starts empty. If that setting is meant for tests, as with spring-boot:test-run, set the environment variable LATCHKEY_STORE_TYPE=file for this run."
            .formatted(EffectiveProperty.withOrigin(STORE + "=memory", STORE, known))
        : "";
  }

  /** If a profile has chosen the store, only the file of the last profile is sure to outrank it. */
  private static String profileSuffix(Environment environment) {
    String[] active = environment.getActiveProfiles();
    return active.length > 0 && EffectiveProperty.find(STORE, environment).isPresent()
        ? "-" + active[active.length - 1]
        : "";
  }

  private static boolean blocksAccess(Throwable cause) {
    return cause instanceof StoreUnavailableException
        || cause instanceof AccessRefusedException
        || cause instanceof MissingSettingException;
  }
}
