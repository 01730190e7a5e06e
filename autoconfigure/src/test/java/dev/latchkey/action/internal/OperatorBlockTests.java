package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Subject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperatorBlockTests {

  @Test
  void chainsTheCommandsOfEachKeysetAndKeepsOnlyTheHighestVersions() {
    assertThat(
            lines(
                waiting("a", "key 1", "vault kv -versions=8,9 a", "vault trim/a version=9"),
                waiting("b", "key 2", "vault trim/b version=2", "vault trim/b.sign version=7"),
                waiting("a", "key 3", "vault kv -versions=8,9,10 a", "vault trim/a version=10")))
        .endsWith(
            "          As an operator of Vault at https://vault, paste this block:",
            "",
            "vault kv -versions=8,9,10 a && vault trim/a version=10",
            "vault trim/b version=2 && vault trim/b.sign version=7",
            "");
  }

  @Test
  void hidesNeitherAnotherReasonNorTheCommandsOfAnotherServer() {
    assertThat(
            lines(
                waiting("a", "key 1 needs shop.a", "vault trim/a"),
                waiting("b", "keys 2, 3 needs shop.b", "vault trim/b"),
                waiting("c", "key 4 needs force", "vault trim/c"),
                waiting("d", "key 5 needs shop.d", "pkcs11-tool d"),
                waiting("e", "key 6 needs shop.e", "pkcs11-tool e")))
        .containsSubsequence(
            "INFO      a: key 1 needs shop.a; likewise for b (destruction-waiting)",
            "INFO      c: key 4 needs force (destruction-waiting)",
            "          Run: pkcs11-tool d",
            "          Run: pkcs11-tool e");
  }

  @Test
  void omitsTheRequirementsThatTheBlockShowsButKeepsTheirAdvice() {
    String advice = "key 3 is waiting: t/c must be trimmed to version 2, or use force";

    assertThat(
            lines(
                waiting("a", "key 1 is waiting: t/a must be trimmed to version 2", "vault a"),
                waiting("b", "key 2 is waiting: kv/b must be destroyed; t/b must be 3", "vault b"),
                waiting("c", advice, "vault c")))
        .startsWith(
            "INFO      a: key 1 is waiting; likewise for b (destruction-waiting)",
            "INFO      c: %s (destruction-waiting)".formatted(advice));
  }

  @Test
  void joinsNoFindingsWhoseFiguresDiffer() {
    assertThat(lines(waiting("a", "3 rows need key 1"), waiting("b", "40 rows need key 2")))
        .hasSize(2);
  }

  @Test
  void asksOnceForTheBackupOfManyKeysets() {
    assertThat(
            lines(
                backup(ProblemKind.NOT_BACKED_UP, "a", "lacks key 1"),
                backup(ProblemKind.NOT_BACKED_UP, "b", "lacks key 2"),
                backup(ProblemKind.BACKUP_OUTDATED, "c", "precedes a compromise")))
        .containsExactly(
            "CRITICAL  a: the backup lacks key 1; likewise for b (key-not-backed-up)",
            "WARNING   c: the backup precedes a compromise (backup-outdated)",
            "          Do: Run this command.",
            "          Run: backup");
  }

  private static Problem backup(ProblemKind kind, String keyset, String finding) {
    return kind.of("the backup %s", finding)
        .act("Run this command.")
        .run(List.of("backup"))
        .about(Subject.keyset(keyset));
  }

  private static Problem waiting(String keyset, String finding, String... commands) {
    return ProblemKind.info("destruction-waiting")
        .of("%s", finding)
        .run(List.of(commands))
        .about(Subject.keyset(keyset));
  }

  private static List<String> lines(Problem... problems) {
    return new ProblemDigest(Map.of(), new JarCommands("java"), "https://vault", Instant.EPOCH)
        .lines(List.of(problems));
  }
}
