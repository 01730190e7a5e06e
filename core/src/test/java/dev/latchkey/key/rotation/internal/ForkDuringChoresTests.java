package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.rotation.internal.ChoreFixture.perform;
import static dev.latchkey.key.rotation.internal.ChoreFixture.retire;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.rotation.KeyAction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store changes after a refresh has read it, and before a chore reads it again. */
class ForkDuringChoresTests {

  private static final String LOAD = "load keyset";

  private final ChoreFixture backend = new ChoreFixture();
  private final KeysetOwner owner = backend.local("AES256_GCM");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void closesOldGenerationsOnlyIfTheStoreHasItsKeys(boolean isForked) {
    perform(owner, KeyAction.COMPROMISE, retire(owner));

    refreshWhileAnotherInstanceWrites(isForked);

    assertThat(owner.status().frozen()).isEqualTo(isForked);
    assertThat(backend.requests.contains("closing")).isEqualTo(!isForked);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void reportsAForkThatItOpensAfterAnOutage(boolean isForked) {
    backend.fail(LOAD, new StoreUnavailableException("The store is down", "Wait."));
    owner.refresh();

    refreshWhileAnotherInstanceWrites(isForked);

    assertThat(owner.status().frozen()).isEqualTo(isForked);
  }

  private void refreshWhileAnotherInstanceWrites(boolean isForked) {
    Runnable write =
        () -> {
          backend.before.remove(LOAD);
          if (isForked) {
            backend.loseStore();
          }
          KeysetOwner other = backend.local("AES256_GCM");
          for (int i = 0; i < 5; i++) {
            perform(other, KeyAction.ROTATE, null);
          }
          backend.requests.clear();
        };
    backend.before.put(LOAD, () -> backend.before.put(LOAD, write));
    owner.refresh();
    assertThat(backend.before).as("the store was read twice").isEmpty();
  }
}
