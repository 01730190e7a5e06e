package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.rotation.internal.ChoreFixture.perform;
import static dev.latchkey.key.rotation.internal.ChoreFixture.retire;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.rotation.KeyAction;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store changes after a refresh has read it, and before a chore reads it again. */
class ForkDuringChoresTests {

  private static final String LOAD = "load keyset";

  private final ChoreFixture backend = new ChoreFixture();
  private final KeysetOwner owner = backend.inKms();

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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void destroysTheNextKeyOnlyIfTheStoreHasItsKeys(boolean isForked) {
    backend.fail("destroy", new OperatorNeededException("destroy is denied", List.of("destroy")));
    backend.destroy(owner);
    backend.destroy(owner);
    backend.before.put("destroy", isForked ? backend::loseStore : () -> {});
    backend.fail("save keyset", new StoreUnavailableException("The store is down", "Wait."));
    backend.requests.clear();

    owner.refresh();

    assertThat(owner.status().frozen()).isEqualTo(isForked);
    assertThat(backend.requests).filteredOn("destroy"::equals).hasSize(isForked ? 1 : 2);
    assertThat(owner.status().openDestructions().toString()).doesNotContain("DO NOT RESTART");
  }

  private void refreshWhileAnotherInstanceWrites(boolean isForked) {
    Runnable write =
        () -> {
          backend.before.remove(LOAD);
          if (isForked) {
            backend.loseStore();
          }
          KeysetOwner other = backend.inKms();
          while (other.status().generation() <= owner.status().generation()) {
            perform(other, KeyAction.ROTATE, null);
          }
          backend.requests.clear();
        };
    backend.before.put(LOAD, () -> backend.before.put(LOAD, write));
    owner.refresh();
    assertThat(backend.before).as("the store was read twice").isEmpty();
  }
}
