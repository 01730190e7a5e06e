package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import org.jspecify.annotations.Nullable;

/** Says where a column is on its way from plaintext to ciphertext, and what comes next. */
final class RolloutStatus {

  private static final String COUNT = "{\"action\": \"count\"}";

  private record Next(String text, @Nullable String request) {}

  private RolloutStatus() {}

  /**
   * The status of a column of values.
   *
   * @param index the count of its blind index, if it has one
   */
  static ColumnStatus of(
      WatchedColumn values, ValueCipher<?> cipher, @Nullable WatchedColumn index) {
    Pass.Result known = values.known();
    ColumnStatus.Mode mode = mode(cipher);
    Next next =
        mode == ColumnStatus.Mode.WRITE ? whileWriting(cipher, index) : afterWriting(cipher, known);
    return new ColumnStatus(
        values.column().data(),
        mode,
        known == null
            ? null
            : new ColumnStatus.Count(
                known.tally().plaintext().count(), known.beganAt(), known.isComplete()),
        next.text,
        next.request);
  }

  private static ColumnStatus.Mode mode(ValueCipher<?> cipher) {
    if (cipher.writesPlaintext()) {
      return ColumnStatus.Mode.WRITE;
    }
    return cipher.acceptsPlaintext() ? ColumnStatus.Mode.ACCEPT : ColumnStatus.Mode.REFUSE;
  }

  private static Next whileWriting(ValueCipher<?> cipher, @Nullable WatchedColumn index) {
    String accept =
        "set `%s=accept`, and restart the instances.".formatted(RowProblems.modeProperty(cipher));
    if (index == null) {
      return new Next("When all instances run in this mode, " + accept, null);
    }
    Pass.Result indexes = index.known();
    if (indexes == null
        || !indexes.isComplete()
        || indexes.tally().plaintext().exist()
        || index.hasFindings()) {
      return new Next(
          "When the last instance without Latchkey has stopped, fill the index.",
          RowProblems.REENCRYPT);
    }
    return new Next(
        "Every row has an index. If an instance without Latchkey has written since the last run,"
            + " run it again. Run the statements that `latchkey encrypt-column` now prints. Then "
            + accept,
        null);
  }

  private static Next afterWriting(ValueCipher<?> cipher, Pass.@Nullable Result known) {
    if (known != null && known.tally().plaintext().exist()) {
      return cipher.acceptsPlaintext()
          ? new Next(
              "When all instances run in this mode, encrypt the remaining rows.",
              RowProblems.REENCRYPT)
          : new Next("The plaintext rows cannot be read. " + RowProblems.toEncrypt(cipher), null);
    }
    if (known == null || !known.isComplete()) {
      return new Next("Count the rows, to learn whether plaintext is left.", COUNT);
    }
    return new Next(
        cipher.acceptsPlaintext()
            ? ("No plaintext is left. When no instance writes plaintext, refuse it: remove `%s`, or"
                    + " whatever else sets this mode, and restart the instances.")
                .formatted(RowProblems.modeProperty(cipher))
            : "Every row is encrypted. If the column once held plaintext, the database's files, logs"
                + " and backups may still do so. As the last step, rewrite the table with the"
                + " statements that `latchkey encrypt-column` prints, unless you have done that.",
        null);
  }
}
