package dev.latchkey.actuate.internal.page;

import static dev.latchkey.actuate.internal.page.RotationPageTests.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.Descriptors;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.document.internal.KeyHistory;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.internal.data.RunState;
import dev.latchkey.key.rotation.internal.data.RunState.Claim;
import dev.latchkey.key.rotation.internal.data.RunState.Phase;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page with keysets whose re-encryption began a minute ago. */
class RunPageTests {

  private static final String COLUMN = "rows of customer.iban";

  @Test
  void closesHealthyKeysetsIfThereAreMoreThanThreeAndStillNamesTheirRun() {
    Keyset keyset = keyset(run("host/1", null, 1000), 0, 1000);

    assertThat(page(keyset, 3).split(" open>", -1)).hasSize(4);
    assertThat(page(keyset, 4))
        .doesNotContain(" open>")
        .containsSubsequence(
            "<summary>", "Re-encryption: <b>25%</b>", "about 1m left", "</summary>");
  }

  @ParameterizedTest
  @CsvSource({"host/1, , false", "paused, , true", "host/1, the table is locked, true"})
  void drawsAGreenAndGrowingBarOnlyWhileTheRunProceeds(
      String instance, String problem, boolean isHalted) {
    String page = page(keyset(run(instance, problem, 1000), 0, 1000), 1);

    assertThat(page)
        .contains("<rect class=\"%s\" width=\"250\"".formatted(isHalted ? "halted" : "active"));
    assertThat(page.contains("<animate")).isEqualTo(!isHalted);
  }

  @Test
  void promisesNoTimeAndShowsTheCommandWhenTheRunHasLostItsWorker() {
    Keyset keyset = keyset(run("host/1", null, 1000), 0, 1000);

    assertThat(page(keyset, 1, Phase.OPEN, Claim.ELSEWHERE))
        .contains("about 1m left")
        .doesNotContain("No instance", "reencrypt");
    assertThat(page(keyset, 1, Phase.OPEN, Claim.EXPIRED))
        .containsSubsequence("waiting for an instance", "No instance is working", "reencrypt")
        .doesNotContain("about 1m left", "<animate");
  }

  @ParameterizedTest
  @CsvSource({
    "1000, 90, 0, Rows not counted since the run",
    "1000, 90, 7, Rows not counted since the run",
    "1000, 50, 0, Rows not counted since the run",
    "1000, 10, 1000, '<b>1,000</b>'",
    "0, 90, 0, No rows"
  })
  void showsNoCountThatTheRunHasOutdated(long changed, int age, long rows, String expected) {
    String page = page(keyset(run("paused", null, changed), age, rows), 1);

    assertThat(page).contains(expected);
    assertThat(page.contains("No rows")).isEqualTo(changed == 0);
    assertThat(page.contains("To count the rows")).isEqualTo(expected.contains("not counted"));
  }

  @Test
  void showsNoRemainingRowsWhileTheRunWaitsToReadAllRowsAgain() {
    assertThat(
            page(keyset(run("host/1", null, 1000), 0, 1000), 1, Phase.BETWEEN_PASSES, Claim.NONE))
        .contains("<b>1,000 rows read</b>", "for all instances to use the new key")
        .doesNotContain(" remaining", "<b>25%", "1m left", "<animate");
  }

  private static Reencryption run(String instance, String problem, long changed) {
    return Descriptors.run(
        "ann",
        NOW.minusSeconds(60),
        instance,
        COLUMN,
        false,
        1000,
        changed,
        0,
        3000L,
        50,
        problem,
        "2",
        false);
  }

  private static Keyset keyset(Reencryption run, int ageOfCount, long rows) {
    Keyset like = RotationPageTests.example().keysets().get("orders");
    RotationDescriptor.Key active =
        Descriptors.key(
            "2",
            null,
            KeyState.ACTIVE,
            false,
            like.template(),
            "24h",
            Map.of("active", NOW.minusSeconds(100)),
            like.keys().get(0).operations(),
            null,
            new KeysetStatus.References(
                rows, NOW.minusSeconds(ageOfCount), true, Map.of(COLUMN, rows)));
    return Descriptors.keyset(
        like.owner(),
        like.access(),
        like.template(),
        like.primitives(),
        2,
        like.freshness(),
        like.policy(),
        like.next(),
        0,
        List.of(active),
        null,
        null,
        run,
        null,
        List.of(new KeysetStatus.Data(COLUMN, true, false, false)));
  }

  private static String page(Keyset keyset, int copies) {
    Reencryption run = keyset.reencryption();
    return run.instance().equals("paused")
        ? page(keyset, copies, Phase.PAUSED, Claim.NONE)
        : page(
            keyset,
            copies,
            run.problem() == null ? Phase.OPEN : Phase.INTERRUPTED,
            Claim.ELSEWHERE);
  }

  private static String page(Keyset keyset, int copies, Phase phase, Claim claim) {
    Map<String, Keyset> keysets = new TreeMap<>();
    IntStream.range(0, copies).forEach(it -> keysets.put("keyset-" + it, keyset));
    RunState run = new RunState(phase, claim, false, List.of(), null, null);
    return RotationPage.of(
        Descriptors.application(
            "ok", List.of(), null, null, keysets, Map.of(), List.of(), Map.of()),
        List.of(),
        name ->
            new KeysetNotes(
                List.of(), null, null, Set.of(), run, () -> false, () -> KeyHistory.NONE),
        RotationPageTests.TEXT);
  }
}
