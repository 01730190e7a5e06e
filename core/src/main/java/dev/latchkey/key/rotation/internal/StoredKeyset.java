package dev.latchkey.key.rotation.internal;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.document.internal.KeyHistory;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the stored documents of a keyset say about it.
 *
 * @param lacksBackupKey whether the key pair of the last backup was not compared
 * @param readAt the store's time
 * @param isVerified whether the keyset was unwrapped, which authenticates its metadata
 * @param dependsOnTables whether its unique indexes decide when it rotates, so that its next step
 *     and its period are unknown
 */
public record StoredKeyset(
    KeysetStatus status,
    List<Problem> problems,
    RunState run,
    KeyHistory history,
    @Nullable Instant lastBackup,
    boolean lacksBackupKey,
    Instant readAt,
    boolean isVerified,
    boolean dependsOnTables) {

  /** Lists the problems of some keysets, and those with a shared cause once. */
  public static List<Problem> problemsOf(List<StoredKeyset> keysets) {
    return KeysetProblems.withSharedCausesOnce(
        keysets.stream().flatMap(each -> each.problems.stream()).toList());
  }
}
