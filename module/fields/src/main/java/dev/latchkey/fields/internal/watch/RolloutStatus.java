package dev.latchkey.fields.internal.watch;

import dev.latchkey.fields.internal.value.FormerCipher;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import org.jspecify.annotations.Nullable;

/** Says where a column is on its way from plaintext to ciphertext, and what comes next. */
final class RolloutStatus {

  private record Next(Text text, @Nullable Request request) {}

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
        known == null || (!known.isComplete() && !known.tally().plaintext().exist())
            ? null
            : new ColumnStatus.Count(
                known.tally().plaintext().count(), known.beganAt(), known.isComplete()),
        next.text,
        next.request,
        cipher.former() == null ? null : cipher.former().name());
  }

  private static ColumnStatus.Mode mode(ValueCipher<?> cipher) {
    if (cipher.writesPlaintext()) {
      return ColumnStatus.Mode.WRITE;
    }
    return cipher.acceptsPlaintext() ? ColumnStatus.Mode.ACCEPT : ColumnStatus.Mode.REFUSE;
  }

  private static Next whileWriting(ValueCipher<?> cipher, @Nullable WatchedColumn index) {
    Text accept =
        Text.of("set `%s=accept`, and restart the instances.", RowProblems.modeProperty(cipher));
    if (index == null) {
      return new Next(Text.of("When all instances run in this mode, %s", accept), null);
    }
    Pass.Result indexes = index.known();
    if (indexes == null || indexes.tally().plaintext().exist() || index.hasFindings()) {
      FormerCipher converter = cipher.former();
      if (converter != null) {
        return new Next(
            Text.of(
                "When the last instance without Latchkey has stopped, fill the index. Text that %s reads as null gets no index. Once a run has no failed rows, run the statements that `latchkey encrypt-column` prints. Then %s",
                converter.name(), accept),
            Request.reencrypt());
      }

      return new Next(
          Text.of("When the last instance without Latchkey has stopped, fill the index."),
          Request.reencrypt());
    }
    if (!indexes.isComplete()) {
      return new Next(
          Text.of("Count the rows, to learn whether all have an index."),
          Request.count().to(index.column().keyset()));
    }
    return new Next(
        Text.of(
            "Every row has an index. When all instances run in this mode, run the statements that `latchkey encrypt-column` now prints. Then %s",
            accept),
        null);
  }

  private static Next afterWriting(ValueCipher<?> cipher, Pass.@Nullable Result known) {
    FormerCipher converter = cipher.former();
    if (known != null && known.tally().plaintext().exist()) {
      return cipher.acceptsPlaintext()
          ? new Next(
              Text.of("When all instances run in this mode, encrypt the remaining rows."),
              Request.reencrypt())
          : new Next(
              Text.of(
                  "The %s cannot be read. If the values are genuine, encrypt them.%s",
                  converter == null ? "plaintext rows" : "rows written by " + converter,
                  cipher.adviceOnOtherCode()),
              Request.reencrypt().withProperty(RowProblems.modeProperty(cipher) + "=accept"));
    }
    if (known == null || !known.isComplete()) {
      return new Next(
          converter == null
              ? Text.of("Count the rows, to learn whether plaintext is left.")
              : Text.of("Count the rows, to learn whether any still needs %s.", converter.name()),
          Request.count());
    }
    if (converter != null && cipher.acceptsPlaintext()) {
      return new Next(
          Text.of(
              "No row needs %s. When no instance runs in the mode write, remove `%s`, or whatever else sets this mode, and remove the @Formerly that names the converter. Keep the old key as long as older dumps exist. Then rewrite the table with the statements that `latchkey encrypt-column` prints.",
              converter.name(), RowProblems.modeProperty(cipher)),
          null);
    }
    return new Next(
        cipher.acceptsPlaintext()
            ? Text.of(
                "No plaintext is left, but the column still accepts it. When no instance writes plaintext, remove `plaintext = ...` from the annotation, and the properties `%s` and `latchkey.fields.accept-plaintext`, unless another database needs them. Then restart the instances, and erase the old plaintext with the statements that `latchkey encrypt-column` prints.",
                RowProblems.modeProperty(cipher))
            : Text.of("Every row is encrypted."),
        null);
  }
}
