package dev.latchkey.actuate.internal.digest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.Descriptors;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Destruction;
import dev.latchkey.actuate.RotationDescriptor.Freshness;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Next;
import dev.latchkey.actuate.RotationDescriptor.Operations;
import dev.latchkey.actuate.RotationDescriptor.Policy;
import dev.latchkey.actuate.internal.text.Commands;
import dev.latchkey.actuate.internal.text.CurlCommands;
import dev.latchkey.actuate.internal.text.DigestEntry;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.ProblemText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.internal.problem.UnguardedRows;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.document.internal.KeyHistory;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ProblemDigestTests {

  private static final Instant NOW = Instant.parse("2027-03-03T02:30:00Z");
  private static final Commands JAR = new JarCommands("java");
  private static final ProblemKind KIND = ProblemKind.warning("rows");

  private final Map<String, Keyset> keysets = new TreeMap<>();
  private final Map<String, RunState> runs = new TreeMap<>();

  @Test
  void advisesOneCommandWhenAllScheduledCompromisedKeysAreDue() {
    add("a", due(1), due(2));
    add("b", due(3), compromised(4));
    add("c", key(5, KeyState.DESTROY_SCHEDULED, true, NOW, new Destruction("alice", null, null)));

    assertThat(lines(backup("a")))
        .endsWith(
            "NEXT      a, b: Destroy the compromised keys",
            "          The waiting time is over. If data still needs a key, keep that key with the action \"cancel-destroy\".",
            "          Risk: This cannot be undone: data and backups that still need the key are lost.",
            "          Run: java --latchkey.action=destroy --latchkey.all-keysets=true --latchkey.key=compromised");
  }

  @Test
  void sparesAKeyThatIsNotDue() {
    add("a", due(1), due(2));
    add("b", due(3), key(4, KeyState.DESTROY_SCHEDULED, true, NOW.plusSeconds(1), null));

    assertThat(commands())
        .containsExactly("destroy keyset=a key=compromised", "destroy keyset=b key=3");
  }

  @Test
  void sparesTheKeysOfAKeysetWithACriticalProblem() {
    add("a", due(1), due(2));
    add("b", due(3), due(4));
    add("c", due(5), due(6));

    assertThat(commands(ProblemKind.KEY_UNUSABLE.reported("rows fail").about(Subject.keyset("c"))))
        .containsExactly("destroy keyset=a key=compromised", "destroy keyset=b key=compromised");
  }

  @Test
  void keepsTheCommandForAKeyThatIsNotCompromised() {
    add("a", due(1), due(2), key(3, KeyState.DESTROY_SCHEDULED, false, NOW, null));

    assertThat(commands())
        .containsExactly("destroy keyset=a key=compromised", "destroy keyset=a key=3");
  }

  @Test
  void continuesNoDestructionWithACommandThatBeginsAnother() {
    Destruction open = new Destruction("alice", null, null);
    add("a", key(1, KeyState.DESTROYED, true, null, open), due(2));
    Problem waiting =
        ProblemKind.info("destruction-waiting")
            .of("it waits")
            .send(Request.destroy(1))
            .about(Subject.keyset("a"));

    assertThat(commands(waiting)).first().isEqualTo("destroy keyset=a key=1");
  }

  @Test
  void schedulesAllKeysetsOnlyIfEachAsksForIt() {
    add("a", compromised(1), compromised(2));
    add("b", compromised(3), compromised(4));
    assertThat(commands(kept("a", 1, 2), kept("b", 3, 4)))
        .containsExactly("schedule-destroy all-keysets=true key=compromised");
    assertThat(commands(kept("a", 1, 2), kept("b", 3)))
        .containsExactly(
            "schedule-destroy keyset=a key=compromised", "schedule-destroy keyset=b key=3");

    add("c", compromised(5));
    assertThat(commands(kept("a", 1, 2), kept("b", 3, 4)))
        .containsExactly(
            "schedule-destroy keyset=a key=compromised",
            "schedule-destroy keyset=b key=compromised");
  }

  @Test
  void reencryptsAllKeysetsOnlyIfAllHaveLeaked() {
    add("a", compromised(1));
    add("b", compromised(2));
    add("c", compromised(3));
    assertThat(commands(data("a"), data("b"))).containsExactly("reencrypt all-keysets=true");

    add("d");
    assertThat(commands(data("a"), data("b")))
        .containsExactly("reencrypt keyset=a", "reencrypt keyset=b");
  }

  @Test
  void reencryptsNoKeysetWhoseKeysAreScheduledOrWhoseRunIsPaused() {
    add("a", compromised(1));
    add("b", compromised(2));
    add("c", key(3, KeyState.DESTROY_SCHEDULED, true, NOW.plusSeconds(1), null));
    assertThat(commands(data("a"), data("b")))
        .containsExactly("reencrypt keyset=a", "reencrypt keyset=b");

    add("c", compromised(3));
    runs.put(
        "c",
        new RunState(RunState.Phase.PAUSED, RunState.Claim.NONE, false, List.of(), null, null));
    assertThat(commands(data("a"), data("b")))
        .containsExactly("reencrypt keyset=a", "reencrypt keyset=b");
    assertThat(commands(data("a"), data("b"), data("c")))
        .containsExactly("reencrypt all-keysets=true");
  }

  @Test
  void showsTheRunOfAMoreUrgentProblemOnce() {
    add("a", compromised(1));
    Problem index = UnguardedRows.of("rows of a.b").about(Subject.keyset("a"));

    assertThat(commands(index, backup("a"), data("a"))).containsExactly("reencrypt keyset=a");
    assertThat(lines(index, data("a"))).endsWith("          Do: An entry above has the command.");
  }

  @Test
  void listsTheRequestOfEachKeysetForTheEndpoint() {
    add("a", compromised(1), compromised(2));
    add("b", compromised(3));

    assertThat(entries(new CurlCommands("https://shop"), kept("a", 1, 2), kept("b", 3)))
        .singleElement()
        .satisfies(
            entry -> {
              assertThat(entry.names()).containsExactly("a", "b");
              assertThat(entry.remedy().commands()).isEmpty();
              assertThat(entry.remedy().requests())
                  .containsExactly(
                      Request.scheduleDestroy(1).to("a"),
                      Request.scheduleDestroy(2).to("a"),
                      Request.scheduleDestroy(3).to("b"));
            });
  }

  @Test
  void mergesNoOtherCauseRiskTableRequestOrTypeOfSubject() {
    Problem first = KIND.of("rows of a.x fail").send(Request.count());
    Stream.of(
            KIND.of("rows of b.x fail").send(Request.count()),
            KIND.of("rows of a.x hang").send(Request.count()),
            KIND.of("rows of a.x fail").send(Request.rewrap()),
            ProblemKind.warning("other").of("rows of a.x fail").send(Request.count()),
            first.risking("It is slow."),
            first.run(List.of("vacuum")))
        .forEach(
            other ->
                assertThat(
                        entries(
                            JAR,
                            first.about(Subject.keyset("a")),
                            other.about(Subject.keyset("b"))))
                    .hasSize(2));
    assertThat(entries(JAR, first.about(Subject.keyset("a")), first.about(Subject.secret("b"))))
        .hasSize(2);
    assertThat(entries(JAR, first.about(Subject.keyset("a")), first.about(Subject.keyset("b"))))
        .hasSize(1);
  }

  @Test
  void keepsAStatementThatARemedyRepeats() {
    List<String> statements = List.of("alter", "go", "update", "go");
    Problem problem = KIND.of("it fails").run(statements).send(Request.count());

    assertThat(commands(problem.about(Subject.keyset("a")), problem.about(Subject.keyset("b"))))
        .containsExactly("alter", "go", "update", "go", "count keyset=a", "count keyset=b");
  }

  @Test
  void showsTheRemedyOfTwoColumnsOnceWithItsRiskFirst() {
    assertThat(
            lines(
                Stream.of("a", "b")
                    .map(
                        it -> KIND.of("%s is wrong", it).run(List.of("fix")).risking("It is slow."))
                    .toArray(Problem[]::new)))
        .containsExactly(
            "WARNING   a is wrong (rows)",
            "WARNING   b is wrong (rows)",
            "          Risk: It is slow.",
            "          Run: fix");
  }

  private static Problem backup(String keyset) {
    return ProblemKind.BACKUP_OUTDATED.reported("it is old").about(Subject.keyset(keyset));
  }

  private static Problem data(String keyset) {
    return ProblemKind.COMPROMISED_DATA
        .of("data uses a compromised key")
        .send(Request.reencrypt())
        .about(Subject.keyset(keyset));
  }

  private static Problem kept(String keyset, int... keys) {
    Problem problem =
        ProblemKind.warning("compromised-key-kept").of("%s works", Text.key(keys[0])).act("");
    for (int each : keys) {
      problem = problem.send(Request.scheduleDestroy(each));
    }
    return problem.about(Subject.keyset(keyset));
  }

  private static RotationDescriptor.Key due(int id) {
    return key(id, KeyState.DESTROY_SCHEDULED, true, NOW, null);
  }

  private static RotationDescriptor.Key compromised(int id) {
    return key(id, KeyState.COMPROMISED, true, null, null);
  }

  private static RotationDescriptor.Key key(
      int id,
      KeyState state,
      boolean compromised,
      @Nullable Instant from,
      @Nullable Destruction destruction) {
    return new RotationDescriptor.Key(
        Integer.toString(id),
        null,
        state,
        compromised,
        "AES256_GCM",
        "1h",
        Map.of(),
        new Operations(0, 0, null),
        destruction,
        null,
        from,
        null);
  }

  private void add(String name, RotationDescriptor.Key... keys) {
    keysets.put(
        name,
        Descriptors.keyset(
            "shop",
            "own",
            "AES256_GCM",
            List.of("Aead"),
            1,
            new Freshness(NOW, "0s", "proven"),
            new Policy("90d", "1h", "12m", false, null, null, null),
            new Next("none", null, null, null),
            0,
            List.of(keys),
            null,
            null,
            null,
            null,
            List.of()));
  }

  private List<DigestEntry> entries(Commands commands, Problem... problems) {
    return new ProblemDigest(keysets, new PageText(NOW, commands))
        .entries(
            List.of(problems),
            keysets.keySet(),
            name ->
                new KeysetNotes(
                    List.of(),
                    null,
                    null,
                    Set.of(),
                    runs.getOrDefault(name, RunState.NONE),
                    () -> false,
                    () -> KeyHistory.NONE));
  }

  private List<String> lines(Problem... problems) {
    return ProblemText.lines(entries(JAR, problems), "", NOW);
  }

  private List<String> commands(Problem... problems) {
    return entries(JAR, problems).stream()
        .flatMap(it -> it.remedy().commands().stream())
        .map(it -> it.replace("java --latchkey.action=", "").replace("--latchkey.", ""))
        .toList();
  }
}
