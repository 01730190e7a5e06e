package dev.latchkey.command.migrate.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Failures;
import dev.latchkey.command.internal.edit.ChangedFile;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.SecretFields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Performs a plan. First it writes all secrets, then it changes the files: after a crash at any
 * point every reference in a file has its secret, and the next run does the rest.
 */
public final class Migration {

  private final @Nullable SecretSource store;
  private final Consumer<String> progress;
  private final Changes changes = new Changes();

  /**
   * @param store null if no secret moves
   * @param progress receives a line after every change, without secrets
   */
  public Migration(@Nullable SecretSource store, Consumer<String> progress) {
    this.store = store;
    this.progress = progress;
  }

  /**
   * @throws LatchkeyException if a step fails; the steps before it are undone
   */
  public void run(Plan plan) {
    try {
      for (ChangedFile each : plan.files()) {
        each.check();
      }
      if (plan.movesSecrets()) {
        writeSecrets(plan, Objects.requireNonNull(store));
      }
      for (ChangedFile each : plan.files()) {
        changes.write(each);
        progress.accept("Changed %s".formatted(each.file()));
      }
      plan.confirm();
    } catch (IOException | RuntimeException ex) {
      throw undone(ex);
    }
  }

  private void writeSecrets(Plan plan, SecretSource store) {
    List<Write> writes = new ArrayList<>();
    plan.secrets().forEach((path, secrets) -> writes.add(write(store, path, secrets, plan)));
    for (Write each : writes) {
      if (!each.fields().equals(each.previous())) {
        store.write(each.path(), each.fields(), each.version());
        changes.undoWith(() -> store.write(each.path(), each.previous(), each.version() + 1));
        progress.accept("Wrote %s".formatted(each.path()));
      }
    }
  }

  private record Write(
      String path,
      Map<String, @Nullable Object> previous,
      Map<String, @Nullable Object> fields,
      long version) {}

  private static Write write(SecretSource store, String path, List<Secret> secrets, Plan plan) {
    SecretValue current = store.readNewest(path).orElse(null);
    Map<String, @Nullable Object> previous = current == null ? Map.of() : current.values();
    SecretFields fields = new SecretFields(previous);
    for (Secret each : secrets) {
      if (previous.get(each.field()) instanceof LatchkeyException unreadable) {
        throw new LatchkeyException(
            "%s exists in the %s, and cannot be compared with %s"
                .formatted(each, store.description(), each.location()),
            "%s. %s".formatted(unreadable.getMessage(), unreadable.action()),
            unreadable);
      }
      if (fields.differs(each.field(), each.value())) {
        throw new LatchkeyException(
            "%s has another value in the %s than in %s"
                .formatted(each, store.description(), each.location()),
            each.isVariable()
                ? "Check that the file is from this environment, and that no other one has the same profile."
                    + " Then correct the file, or the store with secret put and --replace."
                : "If the value in the store is the correct one, write %s in the file. Otherwise, choose"
                        .formatted(each.reference())
                    + " another path with --path.");
      }
      if (fields.add(each.field(), each.value()) && !each.isVariable() && plan.isReferenced(each)) {
        throw new LatchkeyException(
            "The configuration already refers to %s, and would read the value of %s there"
                .formatted(each, each.location()),
            "If that value is right for each profile with this reference, store it with secret put."
                + " Otherwise, choose another path with --path.");
      }
    }
    return new Write(path, previous, fields.values(), current == null ? 0 : current.version());
  }

  private LatchkeyException undone(Exception cause) {
    String done =
        changes.isEmpty() ? "Nothing was changed." : "The changes before that were undone.";
    String result = changes.undo().map(left -> left + " No secret was lost.").orElse(done);
    LatchkeyException failure =
        Failures.explained(cause)
            .orElseGet(
                () ->
                    new LatchkeyException(
                        "The migration failed: " + cause.getClass().getSimpleName(),
                        "Check the configuration files."));
    return new LatchkeyException(
        String.valueOf(failure.getMessage()),
        "%s\n\n%s Run the command again afterwards.".formatted(failure.action(), result),
        cause);
  }
}
