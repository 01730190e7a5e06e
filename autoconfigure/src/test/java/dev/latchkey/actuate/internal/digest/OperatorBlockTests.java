package dev.latchkey.actuate.internal.digest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.ProblemText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
                waiting("a", needs(1, "a trim"), "vault trim/a"),
                waiting("b", needs(2, "a trim"), "vault trim/b"),
                waiting("c", needs(4, "force"), "vault trim/c"),
                waiting("d", needs(5, "a trim"), "pkcs11-tool d"),
                waiting("e", needs(6, "a trim"), "pkcs11-tool e")))
        .containsSubsequence(
            "INFO      a, b: the key needs a trim (destruction-waiting)",
            "INFO      c: key 4 needs force (destruction-waiting)",
            "vault trim/a",
            "vault trim/b",
            "vault trim/c",
            "          Run: pkcs11-tool d",
            "          Run: pkcs11-tool e");
  }

  @Test
  void putsTheRisksOfAllEntriesBeforeTheBlock() {
    assertThat(
            lines(
                waiting("a", "it needs a trim", "vault a").risking("It erases."),
                waiting("b", "it needs a version", "vault b")))
        .containsOnlyOnce("          Risk: It erases.")
        .containsSequence(
            "          Risk: It erases.",
            "          As an operator of Vault at https://vault, paste this block:");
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
                backup(ProblemKind.NOT_BACKED_UP, "a", Text.of("lacks %s", Text.key(1))),
                backup(ProblemKind.NOT_BACKED_UP, "b", Text.of("lacks %s", Text.key(2))),
                backup(ProblemKind.BACKUP_OUTDATED, "c", "precedes a compromise")))
        .containsExactly(
            "CRITICAL  a, b: the backup lacks the key (key-not-backed-up)",
            "WARNING   c: the backup precedes a compromise (backup-outdated)",
            "          Do: Run this command.",
            "          Run: backup");
  }

  private static Text needs(int key, String what) {
    return Text.of("%s needs %s", Text.key(key), what);
  }

  private static Problem backup(ProblemKind kind, String keyset, Object finding) {
    return kind.of("the backup %s", finding)
        .act("Run this command.")
        .run(List.of("backup"))
        .about(Subject.keyset(keyset));
  }

  private static Problem waiting(String keyset, Object finding, String... commands) {
    return ProblemKind.info("destruction-waiting")
        .of("%s", finding)
        .run(List.of(commands))
        .about(Subject.keyset(keyset));
  }

  private static List<String> lines(Problem... problems) {
    return ProblemText.lines(
        new ProblemDigest(Map.of(), new PageText(Instant.EPOCH, new JarCommands("java")))
            .entries(List.of(problems), Set.of(), name -> KeysetNotes.NONE),
        "https://vault",
        Instant.EPOCH);
  }
}
