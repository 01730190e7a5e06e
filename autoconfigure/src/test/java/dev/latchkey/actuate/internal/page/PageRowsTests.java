package dev.latchkey.actuate.internal.page;

import static dev.latchkey.actuate.internal.page.RotationPageTests.NOW;
import static dev.latchkey.actuate.internal.page.RotationPageTests.TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.CertificateDescriptor;
import dev.latchkey.actuate.Descriptors;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Freshness;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Next;
import dev.latchkey.actuate.RotationDescriptor.Operations;
import dev.latchkey.actuate.RotationDescriptor.Policy;
import dev.latchkey.actuate.SecretDescriptor;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeysetStatus.Data;
import dev.latchkey.key.rotation.KeysetStatus.References;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the page shows while its rows are closed. */
final class PageRowsTests {

  private static final String COLUMN = "rows of customer.iban";

  private final List<RotationDescriptor.Key> keys = new ArrayList<>();
  private final List<Problem> problems = new ArrayList<>();
  private List<Data> data = List.of(new Data(COLUMN, true, false, false));
  private Next next = new Next("promote", "9", inDays(54), null);
  private @Nullable String period = "90d";
  private @Nullable String failure;
  private @Nullable String keptBy;
  private boolean isLeaked;
  private KeysetNotes notes = KeysetNotes.NONE;

  @ParameterizedTest
  @CsvSource({
    "90d, promote, 54, , Rotates in 54 days",
    "90d, promote, -1, , Rotation is due",
    "90d, promote, -1, the store is sealed, Rotation is blocked",
    "90d, disable, 3, , Rotates in 54 days",
    "40d12h, destroy, 3, , Rotates in 5 days",
    "never, disable, 3, , Rotates on request",
    "never, promote, 3, , Rotates in 3 days",
    ", none, 3, , Rotated by shop"
  })
  void showsTheAgeOfTheActiveKeyAndItsRotationWhicheverStepIsNext(
      String policy, String step, int days, String blockedBy, String expected) {
    add(KeyState.ACTIVE, null);
    period = policy;
    next = new Next(step, "9", inDays(days), blockedBy);

    assertThat(closedRow()).contains("Active for 36 days", expected);
  }

  @Test
  void namesTheKeysetThatRotatesNext() {
    add(KeyState.ACTIVE, null);
    Map<String, Keyset> keysets = new TreeMap<>(Map.of("audit", keyset()));
    next = new Next("promote", "9", inDays(9), null);
    keysets.put("tokens", keyset());
    assertThat(words(page(keysets))).contains("Next rotation in 9 days: tokens Keysets");

    keysets.put("visits", keyset());
    assertThat(words(page(keysets))).contains("Next rotation in 9 days: tokens, visits Keysets");

    next = new Next("promote", "9", inDays(9).plusSeconds(60), null);
    keysets.put("audit", keyset());
    keysets.put("files", keyset());
    assertThat(words(page(keysets))).contains("Next rotation in 9 days: tokens and 3 more");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1840 | true  | 3     | 1,840 of 1,940 values on older keys counted 3 minutes ago
          0    | true  | 3     | 0 of 100 values on older keys counted 3 minutes ago
          1840 | false | 3     | At least 1,840 on older keys partial count, 3 minutes ago
          0    | false | 3     | Not fully counted
               | true  | 3     | Not fully counted
          0    | true  | 60000 | Not fully counted
          1840 | true  | 60000 | At least 1,840 on older keys
          """)
  void showsACountAsCompleteOnlyIfItCoversEveryKeySinceTheRotation(
      Long older, boolean isComplete, int minutesAgo, String expected) {
    add(KeyState.RETIRED, older == null ? null : count(older, minutesAgo, isComplete));
    add(KeyState.ACTIVE, count(100, 2, /* isComplete= */ true));

    assertThat(closedRow()).contains(expected);
  }

  @Test
  void showsNoFigureForDataThatIsNotCounted() {
    add(KeyState.RETIRED, null);
    add(KeyState.ACTIVE, null);
    assertThat(closedRow()).contains("Not counted on this instance").doesNotContain("older keys");

    data = List.of();
    assertThat(closedRow()).contains("Not counted").doesNotContain("older keys");
  }

  @Test
  void showsCompromisedKeysAndScheduledDestructions() {
    add(KeyState.COMPROMISED, null);
    add(KeyState.DESTROY_SCHEDULED, null);
    add(KeyState.ACTIVE, null);

    assertThat(closedRow()).contains("1 compromised key", "1 scheduled for destruction");
  }

  @ParameterizedTest
  @CsvSource({
    "keyset-frozen, 1 compromised key keyset-frozen",
    "compromised-data, 1 compromised key"
  })
  void saysWhyAKeysetWithCompromisedKeysIsCritical(String kind, String expected) {
    add(KeyState.COMPROMISED, null);
    problems.add(ProblemKind.critical(kind).reported("no").about(Subject.keyset("orders")));

    assertThat(closedRow()).endsWith("Critical " + expected);
  }

  @Test
  void countsTheDataOfACompromisedActiveKeyAsExposed() {
    isLeaked = true;
    add(KeyState.ACTIVE, count(1200, 1, /* isComplete= */ true));

    assertThat(page(Map.of("orders", keyset())))
        .contains("<b class=\"critical\">1,200</b> of 1,200 values on compromised keys")
        .doesNotContain("on older keys");
  }

  @Test
  void hidesTheSuggestionOfEveryKeysetThatSharesAProblem() {
    add(KeyState.RETIRED, count(5, 1, /* isComplete= */ true));
    add(KeyState.ACTIVE, count(5, 1, /* isComplete= */ true));
    Text shared = new Text(List.of(new Subject.Shared(List.of("audit", "orders"))));
    problems.add(
        ProblemKind.BACKUP_OUTDATED
            .of("it is old%s", shared)
            .act("Back up.")
            .about(Subject.keyset("audit")));

    assertThat(page(Map.of("audit", keyset(), "orders", keyset(), "visits", keyset())))
        .containsOnlyOnce("Suggested: Re-encrypt")
        .containsSubsequence("<h3>visits", "Suggested: Re-encrypt");
  }

  @Test
  void saysThatRowsKeepAKeyInsteadOfAnnouncingItsStep() {
    keptBy = "rows of <a> keep it";
    add(KeyState.RETIRED, null);
    next = new Next("disable", "1", inDays(-1), null);

    assertThat(closedRow()).contains("Rows keep a key past decrypt-for");
    assertThat(page(Map.of("orders", keyset())))
        .contains("still decrypts, because rows of &lt;a&gt; keep it.")
        .doesNotContain("is disabled");
  }

  @Test
  void showsTheWorstProblemOfTheKeysetAndNotThatOfASecretWithItsName() {
    add(KeyState.ACTIVE, null);
    problems.add(ProblemKind.critical("rejected").reported("no").about(Subject.secret("orders")));
    assertThat(closedRow()).endsWith(" OK");

    problems.add(ProblemKind.warning("frozen").reported("no").about(Subject.keyset("orders")));
    problems.add(ProblemKind.info("step").reported("no").about(Subject.keyset("orders")));
    assertThat(closedRow()).endsWith(" Warning frozen");
  }

  @Test
  void marksEveryKeysetThatSharesAProblem() {
    add(KeyState.ACTIVE, null);
    Text shared = new Text(List.of(new Subject.Shared(List.of("audit", "orders"))));
    problems.add(
        ProblemKind.NOT_BACKED_UP
            .of("no backup is recorded%s", shared)
            .act("Back up.")
            .about(Subject.keyset("audit")));

    assertThat(closedRow()).endsWith(" Critical key-not-backed-up");
    assertThat(page(Map.of()))
        .containsSubsequence("2 keysets: no backup is recorded</b>", "audit, orders");
  }

  @Test
  void drawsOneCardForAlikeProblemsAndFoldsALongListOfRequests() {
    for (int i = 0; i < 12; i++) {
      problems.add(
          ProblemKind.warning("old")
              .of("the key is old")
              .send(Request.rotate().forced("Reads may fail."))
              .about(Subject.keyset("k" + i)));
    }

    assertThat(page(Map.of()))
        .containsOnlyOnce("the key is old")
        .contains(">1 warning</p>")
        .containsSubsequence(
            "12 keysets",
            "warning: old",
            "k0, k1",
            "Reads may fail.",
            "Show the 12 commands",
            "rotation/k0",
            "rotation/k11");
  }

  @Test
  void namesASuggestionOnTheRowAndKeepsItsCommandInside() {
    add(KeyState.RETIRED, count(5, 1, /* isComplete= */ true));
    add(KeyState.ACTIVE, count(5, 1, /* isComplete= */ true));

    assertThat(closedRow()).endsWith("Suggested: Re-encrypt");
    assertThat(page(Map.of("orders", keyset(), "visits", keyset())))
        .containsSubsequence("<h3>orders", "rotation/orders", "<h3>visits", "rotation/visits")
        .containsOnlyOnce("rotation/orders")
        .doesNotContain("What to do");
  }

  @Test
  void neverPutsACountIntoTheFuture() {
    add(KeyState.ACTIVE, count(5, -1, /* isComplete= */ true));

    assertThat(closedRow()).contains("counted 1 second ago");
  }

  @Test
  void doesNotSayOkDuringAnOutageThatNamesNoKeyset() {
    add(KeyState.ACTIVE, null);
    failure = "Vault is sealed";
    problems.add(ProblemKind.warning("outage").reported(failure));

    assertThat(closedRow()).endsWith(" Not refreshed");
  }

  @Test
  void foldsDestroyedKeysAndFinishedColumnsAndNamesTheZoneOnce() {
    add(KeyState.DESTROYED, null);
    add(KeyState.DESTROYED, null);
    add(KeyState.ACTIVE, null);
    notes =
        KeysetNotes.ofColumns(
            List.of(
                new ColumnStatus(
                    COLUMN, ColumnStatus.Mode.REFUSE, null, Text.of("Done."), null, null)));

    assertThat(page(Map.of("orders", keyset())))
        .contains("<summary>2 destroyed keys</summary>", "Used for: " + COLUMN)
        .doesNotContain("tag destroyed", "REFUSE", "Done.")
        .containsOnlyOnce("UTC");
  }

  @Test
  void givesSecretsLookupsAndCertificatesARowEach() {
    RotationDescriptor example = RotationPageTests.example();
    Map<String, CertificateDescriptor> certificates =
        Map.of(
            "web",
            new CertificateDescriptor(
                "CN=shop",
                "1a",
                "ec-256",
                "pki",
                inDays(20),
                inDays(5),
                List.of(),
                NOW,
                List.of(),
                null),
            "peers",
            CertificateDescriptor.ofTrustOnly(List.of("CN=Root"), NOW, List.of()));

    String page =
        RotationPageTests.page(
            Descriptors.application(
                "ok",
                List.of(),
                null,
                null,
                Map.of(),
                example.secrets(),
                example.lookups(),
                certificates));

    assertThat(words(page))
        .contains(
            "orders-db kv Version 3 Expires in 15 minutes unless it is renewed vault@database/creds/orders OK",
            "payments kv Version 3 Follows the store confirmed 20 seconds ago vault@secret/payments OK",
            "web ec-256 Expires in 20 days Renews in 5 days CN=shop OK",
            "Trusts CN=Root",
            "spring.datasource.password Version 3 Read 60 minutes ago vault@secret/orders-db#password");
  }

  @Test
  void colorsARotationOnlyOnceItIsDue() {
    add(KeyState.ACTIVE, null);
    assertThat(page(Map.of("orders", keyset()))).doesNotContain("class=\"warning\"");

    next = new Next("promote", "9", inDays(-1), null);
    assertThat(page(Map.of("orders", keyset())))
        .contains(
            "warning\">Rotation is due",
            "warning\">is due",
            "becomes active, <span class=\"warning");
  }

  @ParameterizedTest
  @CsvSource({
    "2, false, <span>Expires",
    "2, true, <span class=\"warning\">Expires",
    "-2, true, <span class=\"critical\">Expired"
  })
  void colorsAnEndThatHasPassedOrWhoseRenewalFails(int days, boolean fails, String expected) {
    SecretRows rows = new SecretRows(TEXT);
    SecretDescriptor.Lease lease =
        new SecretDescriptor.Lease("id", true, Map.of("ends", inDays(days)), "30s", 0);
    SecretDescriptor secret =
        new SecretDescriptor(
            "vault@db/creds/a", "lease", 1, Map.of(), null, false, lease, fails ? "sealed" : null);
    CertificateDescriptor certificate =
        new CertificateDescriptor(
            "CN=a",
            "1a",
            "ec-256",
            "pki",
            inDays(days),
            inDays(fails ? -3 : 1),
            List.of(),
            NOW,
            List.of(),
            null);

    assertThat(rows.secret("db", secret, Optional.empty()).text()).contains(expected);
    assertThat(rows.certificate("web", certificate, Optional.empty()).text())
        .contains(expected, fails ? "warning\">Renewal is due" : "<span>Renews");
  }

  /** Chromium leaves an hgroup out of the accessible name of a summary. */
  @Test
  void beginsTheSummaryOfARowWithItsNameInAPlainElement() {
    add(KeyState.ACTIVE, null);

    assertThat(page(Map.of("orders", keyset())))
        .contains("<summary><div class=\"name\"><h3>orders")
        .doesNotContain("hgroup");
  }

  private String closedRow() {
    String page = page(Map.of("orders", keyset()));
    return words(
        page.substring(
            page.indexOf("<summary><div class=\"name\">"), page.indexOf("<div class=\"inside")));
  }

  private static String words(String html) {
    return html.replaceAll("</?(h3|p)>", " ")
        .replaceAll("<[^>]+>", "")
        .replaceAll("\\s+", " ")
        .strip();
  }

  private String page(Map<String, Keyset> keysets) {
    return RotationPage.of(
        Descriptors.application(
            "ok", List.of(), null, null, keysets, Map.of(), List.of(), Map.of()),
        problems,
        name -> notes,
        TEXT);
  }

  private void add(KeyState state, @Nullable References count) {
    keys.add(
        new RotationDescriptor.Key(
            String.valueOf(keys.size() + 1),
            null,
            state,
            state == KeyState.COMPROMISED || isLeaked,
            "AES256_GCM",
            "24h",
            Map.of(RotationDescriptor.kebab(state), inDays(-36)),
            new Operations(0, 0, null),
            null,
            count,
            null,
            keptBy));
  }

  private Keyset keyset() {
    return Descriptors.keyset(
        "shop",
        "own",
        "AES256_GCM",
        List.of("Aead"),
        1,
        new Freshness(NOW, "4s", "proven"),
        period == null ? null : new Policy(period, "24h", "12m", false, null, null, null),
        next,
        0,
        keys,
        null,
        null,
        null,
        failure,
        data);
  }

  private static References count(long rows, int minutesAgo, boolean isComplete) {
    return new References(
        rows, NOW.minus(Duration.ofMinutes(minutesAgo)), isComplete, Map.of(COLUMN, rows));
  }

  private static Instant inDays(int days) {
    return NOW.plus(Duration.ofDays(days));
  }
}
