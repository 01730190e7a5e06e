package dev.latchkey.key.rotation.internal.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import dev.latchkey.key.rotation.internal.column.ColumnStatus.Mode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The next step for a column that the last run has decrypted. */
class WayBackTests {

  private static final ColumnStatus EMAILS = column("emails", Mode.WRITE);

  private final TestData.Job job = new TestData.Job();

  @BeforeEach
  void decryptTheEmails() {
    job.state =
        new RunState(
            RunState.Phase.ENDED,
            RunState.Claim.NONE,
            /* isDue= */ false,
            List.of("emails"),
            null,
            null);
  }

  @Test
  void keepsTheStepOfAColumnThatIsNotOnTheWayBack() {
    assertThat(advise(EMAILS, 0)).as("without a run").isSameAs(EMAILS);

    job.report(/* complete= */ true, 0);

    assertThat(List.of(column("notes", Mode.WRITE), column("emails", Mode.ACCEPT)))
        .allSatisfy(column -> assertThat(advise(column, 0)).isSameAs(column));
  }

  @Test
  void resumesAnUnfinishedDecryption() {
    job.report(/* complete= */ false, 0);

    assertDecrypts(advise(EMAILS, 0), "The decryption is not complete");
  }

  @Test
  void repeatsTheDecryptionAfterAFailedRow() {
    job.report(/* complete= */ true, 1);

    assertDecrypts(advise(EMAILS, 0), "Some rows are not decrypted");
  }

  @Test
  void repeatsTheDecryptionWhileACountFindsCiphertextInTheColumn() {
    job.report(/* complete= */ true, 0);

    assertDecrypts(advise(EMAILS, 1), "Some rows are not decrypted");
  }

  @Test
  void advisesTheMigrationWhenOnlyOtherColumnsHaveCiphertext() {
    job.report(/* complete= */ true, 0);

    ColumnStatus advised = advise(EMAILS, 0);

    assertThat(advised.nextStep()).asString().contains("encrypt-column --decrypt --migration");
    assertThat(advised.request()).isNull();
  }

  private ColumnStatus advise(ColumnStatus column, long encryptedEmails) {
    Map<String, Long> rows = Map.of("emails", encryptedEmails, "notes", 7L);
    KeysetStatus.References count =
        new KeysetStatus.References(
            encryptedEmails + 7, TestData.START, /* complete= */ true, rows);
    return new WayBack(job, List.of(count)).advise(column);
  }

  private static void assertDecrypts(ColumnStatus advised, String reason) {
    assertThat(advised.nextStep()).asString().contains(reason);
    assertThat(advised.request()).isEqualTo(Request.decrypt());
  }

  private static ColumnStatus column(String data, Mode mode) {
    return new ColumnStatus(data, mode, null, Text.of("Encrypt the column."), null, null);
  }
}
