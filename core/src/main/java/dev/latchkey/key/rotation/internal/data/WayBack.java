package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Advises on columns that the last run has decrypted. Their mode is the same as before an
 * encryption, so only that run shows in which direction the operator is going.
 *
 * @param counts the last count of each key
 */
public record WayBack(DataReencryption runs, Collection<KeysetStatus.References> counts) {

  /** The status of a column, with the next step of the way back if the column is on it. */
  public ColumnStatus advise(ColumnStatus column) {
    return nextStep(List.of(column.data()))
        .filter(step -> column.mode() == ColumnStatus.Mode.WRITE)
        .map(
            step ->
                new ColumnStatus(
                    column.data(),
                    column.mode(),
                    column.plaintext(),
                    step.text(),
                    step.requests().stream().findFirst().orElse(null),
                    column.converter()))
        .orElse(column);
  }

  /** Empty unless all of the data is on the way back. */
  Optional<Remedy> nextStep(List<String> data) {
    KeysetStatus.Reencryption run = runs.status();
    if (run == null || !runs.state().decrypted().containsAll(data)) {
      return Optional.empty();
    }
    if (!run.complete() && !run.outdated()) {
      return Optional.of(
          Remedy.act(
                  Text.of(
                      "The decryption is not complete. Unless an instance is working on it, resume it."))
              .send(Request.decrypt()));
    }
    if (run.failed() > 0 || data.stream().anyMatch(this::hasCiphertext)) {
      return Optional.of(
          Remedy.act(
                  Text.of(
                      "Some rows are not decrypted. When all instances run in the mode write, repeat the decryption."))
              .send(Request.decrypt()));
    }
    return Optional.of(
        Remedy.act(
            Text.of(
                "To continue the way back, save a migration with `latchkey encrypt-column --decrypt --migration FILE` for this profile, and run it. Then deploy the version without @Encrypted. If a converter has written the column, that version needs the converter.")));
  }

  private boolean hasCiphertext(String data) {
    return counts.stream().anyMatch(it -> it.byData().getOrDefault(data, 0L) > 0);
  }
}
