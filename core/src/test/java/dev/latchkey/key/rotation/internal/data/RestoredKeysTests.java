package dev.latchkey.key.rotation.internal.data;

import static dev.latchkey.key.KeyState.ACTIVE;
import static dev.latchkey.key.KeyState.DESTROYED;
import static dev.latchkey.key.KeyState.RETIRED;
import static dev.latchkey.key.rotation.internal.data.TestData.key;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.PrimitiveFamily;
import org.junit.jupiter.api.Test;

/** A destroyed key that a restore has kept. */
class RestoredKeysTests {

  private final TestData orders = new TestData(PrimitiveFamily.AEAD);
  private final KeysetData data = orders.data;

  @Test
  void leavesTheKeyToAnOperatorOnlyWhenNoDataIsCounted() {
    orders.hold(1, key(1, RETIRED, DESTROYED), key(4, RETIRED), key(2, ACTIVE));

    assertThat(data.isCounted()).isFalse();
    assertThat(data.keysThatStay()).containsExactly(1L);
    assertThat(data.attention())
        .map(Problem::text)
        .singleElement()
        .asString()
        .contains("key 1 was destroyed and has been restored");

    orders.column("emails");

    assertThat(data.isCounted()).isTrue();
    assertThat(data.keysThatStay()).isEmpty();
    assertThat(data.attention()).isEmpty();
  }
}
