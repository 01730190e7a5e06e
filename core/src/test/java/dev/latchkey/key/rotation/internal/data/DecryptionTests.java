package dev.latchkey.key.rotation.internal.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationRefusedException;
import org.junit.jupiter.api.Test;

/** When stored data may be turned into plaintext. */
class DecryptionTests {

  private final TestData orders = new TestData(PrimitiveFamily.AEAD);
  private final KeysetData data = orders.data;

  @Test
  void refusesEvenWithForceWhenNoColumnIsWrittenAsPlaintext() {
    orders.column("emails");
    data.reencryptWith(orders.job);

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> data.decrypt(true, "alice", null))
        .withMessageContaining("no column is written as plaintext");
    assertThat(orders.job.calls).isEmpty();
  }

  @Test
  void decryptsOnlyWithForceWhenAColumnIsWrittenAsPlaintext() {
    orders.column("emails");
    orders.column("notes", /* plaintext= */ true);
    data.reencryptWith(orders.job);

    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> data.decrypt(false, "alice", null))
        .withMessageContaining("would store the notes as plaintext");
    assertThat(data.decrypt(true, "bob", null)).contains("get the notes as plaintext");
    assertThat(orders.job.calls).containsExactly("decrypt bob");
  }

  @Test
  void showsAColumnWhenItIsWrittenAsPlaintext() {
    orders.column("notes", /* plaintext= */ true);

    assertThat(data.status()).containsExactly(new KeysetStatus.Data("notes", true, true, true));
    assertThat(data.attention())
        .map(Problem::text)
        .singleElement()
        .asString()
        .contains("the notes are written as plaintext");
  }
}
