package dev.latchkey.actuate.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.Descriptors;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Freshness;
import dev.latchkey.actuate.RotationDescriptor.HiddenReference;
import dev.latchkey.actuate.RotationDescriptor.Key;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Lookup;
import dev.latchkey.actuate.RotationDescriptor.Next;
import dev.latchkey.actuate.RotationDescriptor.Operations;
import dev.latchkey.actuate.RotationDescriptor.Store;
import dev.latchkey.actuate.SecretDescriptor;
import dev.latchkey.actuate.internal.text.CurlCommands;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import dev.latchkey.key.rotation.internal.column.ColumnStatus.Count;
import dev.latchkey.key.rotation.internal.column.ColumnStatus.Mode;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class RotationPageTests {

  private static final ProblemKind KIND = ProblemKind.warning("example");

  static final Instant NOW = Instant.parse("2026-11-24T22:58:32Z");
  static final PageText TEXT =
      new PageText(NOW, new CurlCommands("https://shop.example/actuator/rotation"));
  private static final Freshness FRESH = new Freshness(NOW, "4s", "proven");

  private static final List<Problem> PROBLEMS =
      List.of(
          KIND.of("Vault at vault:8200 is unavailable: sealed")
              .act("Unseal it: `vault operator unseal`.")
              .about(Subject.secret("payments")),
          KIND.of("the active key 3080677441 is compromised")
              .send(Request.rotate().forced("Reads may fail."))
              .about(Subject.keyset("receipts")));

  @Test
  void beginsWithProblemsAndTheCommandsThatHelp() {
    String page = page(example());

    assertThat(page)
        .containsSubsequence(
            "2 warnings",
            "What to do",
            "<code>vault operator unseal</code>",
            "<b>Risk:</b> Reads may fail.",
            "<code>curl <span>-H</span> &#39;Content-Type: application/json&#39; <span>-d</span>"
                + " &#39;{&quot;action&quot;: &quot;rotate&quot;, &quot;force&quot;: true}&#39;"
                + " https://shop.example/actuator/rotation/receipts</code>",
            "<h3>receipts</h3>",
            "<h3>orders</h3>")
        .containsSubsequence("<h3>payments</h3>", "<h3>orders-db</h3>", "Lookups at startup");
  }

  @Test
  void beginsWithABannerOnlyIfARestartCanLoseKeys() {
    assertThat(page(KIND.of("it is gone").act("DO NOT RESTART: restore it."), example()))
        .containsSubsequence("role=\"alert\"><strong>DO NOT RESTART", "What to do");
    assertThat(page(KIND.of("row 'DO NOT RESTART' failed").act("Repair it."), example()))
        .doesNotContain("role=\"alert\"");
  }

  @Test
  void showsCommandsWholeAndLeavesTheBackticksOfAUsersTextAlone() {
    Problem problem =
        KIND.of("rows of %s wait", "`a`")
            .run(List.of("drop `a`", "erase"))
            .about(Subject.keyset("orders"));

    assertThat(page(problem, example()))
        .containsSubsequence(
            "Keyset orders: rows of `a` wait</b>", "<code>drop `a`</code>", "<code>erase</code>");
  }

  @Test
  void showsWhatHappensNextWhenAndWhatBlocksIt() {
    assertThat(page(example()))
        .contains(
            "Next: key 1298982588 becomes active, <time datetime=\"2027-02-22T22:58:32Z\">22 Feb"
                + " 2027 22:58</time> (in 90 days). Blocked: the store is away");
  }

  @Test
  void showsProgressOfAReencryptionAndTheRestOfALease() {
    assertThat(page(example()))
        .contains("750 read, 700 changed, 1 failed, 250 remaining, 50 per second, about 5s left")
        .contains(
            "width=\"750\" height=\"10\"><animate attributeName=\"width\" to=\"1000\" dur=\"5s\"")
        .contains(
            "width=\"250\" height=\"10\"><animate attributeName=\"width\" to=\"0\" dur=\"900s\"");
  }

  @Test
  void advisesACommandOnlyIfSomethingIsToBeDone() {
    RotationDescriptor healthy =
        Descriptors.application(
            "ok",
            List.of(),
            null,
            null,
            example().keysets(),
            example().secrets(),
            List.of(),
            Map.of());

    assertThat(page(healthy)).contains("This page is read-only").doesNotContain("curl");
    assertThat(page(example())).containsOnlyOnce("Read it now").doesNotContain("schedule-destroy");
    assertThat(page(withoutKeysets(Map.of()))).doesNotContain("curl", "This page is read-only");
  }

  @Test
  void offersToReencryptWhileARetiredKeyHasRowsButNeverToDestroyIt() {
    assertThat(pageWithRetiredRows(1200))
        .contains("rows of customer.iban: <b>1,200</b>", "still accepts plaintext", "reencrypt")
        .contains("to key 1", "<b>outdated</b>")
        .doesNotContain("done", "schedule-destroy", "Rotate now", "can be destroyed");
    assertThat(pageWithRetiredRows(0))
        .contains("<b>No rows</b>")
        .doesNotContain("Suggested: Schedule", "schedule-destroy", "for destruction");
  }

  @Test
  void showsAPartialCountAsALowerBound() {
    assertThat(pageWithRetiredRows(1, /* isComplete= */ false)).contains("<b>1</b> or more");
    assertThat(pageWithRetiredRows(1)).doesNotContain("<b>1</b> or more");
  }

  private static String pageWithRetiredRows(long rows) {
    return pageWithRetiredRows(rows, /* isComplete= */ true);
  }

  private static String pageWithRetiredRows(long rows, boolean isComplete) {
    String column = "rows of customer.iban";
    Keyset like = keyset("AES256_GCM", null);
    Key retired =
        Descriptors.key(
            "1",
            null,
            KeyState.RETIRED,
            false,
            "AES256_GCM",
            "24h",
            Map.of("active", ago(90), "retired", ago(30)),
            new Operations(0, 0, null),
            null,
            new KeysetStatus.References(rows, ago(20), isComplete, Map.of(column, rows)));
    Keyset keyset =
        Descriptors.keyset(
            "shop",
            "own",
            "AES256_GCM",
            like.primitives(),
            2,
            FRESH,
            like.policy(),
            like.next(),
            0,
            List.of(
                retired,
                key("2", KeyState.ACTIVE, "active", 0),
                key("3", KeyState.PENDING, "pending", 0)),
            null,
            null,
            Descriptors.run(
                "ann", ago(60), null, null, false, 1200, 1200, 0, 0L, 0, null, "1", true),
            null,
            List.of(new KeysetStatus.Data(column, true, true, false)));
    return page(
        Descriptors.application(
            "ok",
            List.of(),
            new Store("vault"),
            FRESH,
            Map.of("customers", keyset),
            Map.of(),
            List.of(),
            Map.of()));
  }

  @Test
  void showsTheMostUrgentProblemFirst() {
    List<Problem> found =
        List.of(
            ProblemKind.info("step").reported("Continue."),
            ProblemKind.critical("loss").reported("Act now."));
    List<Problem> problems =
        new ProblemList(List.<ProblemSource>of(() -> found), UnaryOperator.identity()).current();

    assertThat(RotationPage.of(example(), problems, name -> KeysetNotes.NONE, TEXT))
        .containsSubsequence(
            "status attention critical", "Act now.", "critical: loss", "Continue.", "info: step");
  }

  @Test
  void showsTheModeThePlaintextRowsAndTheNextStepOfEachUnfinishedColumn() {
    List<ColumnStatus> columns =
        List.of(
            new ColumnStatus(
                "rows of a.<b>", Mode.WRITE, null, Text.of("Set `<accept>`."), null, null),
            new ColumnStatus(
                "rows of a.c",
                Mode.ACCEPT,
                new Count(12, NOW, false),
                Text.of("Encrypt them."),
                Request.reencrypt(),
                null),
            new ColumnStatus(
                "rows of a.d",
                Mode.REFUSE,
                new Count(3, NOW, true),
                Text.of("Repair them."),
                null,
                null),
            new ColumnStatus(
                "rows of a.e", Mode.REFUSE, new Count(0, NOW, true), Text.of("Done."), null, null));

    assertThat(pageWith(KeysetNotes.ofColumns(columns)))
        .containsSubsequence(
            "a.&lt;b&gt;", "WRITE", "not counted", "<code>&lt;accept&gt;</code>", "a.c")
        .containsSubsequence(
            "a.c", "ACCEPT", "<b>12</b> or more", "Encrypt them.", "rotation/orders", "a.d")
        .containsSubsequence("a.d", "REFUSE", "<b>3</b></div>", "Repair them.")
        .doesNotContain("by itself", "imported", "Done.");
  }

  private static String pageWith(KeysetNotes orders) {
    return RotationPage.of(
        example(), List.of(), name -> name.equals("orders") ? orders : KeysetNotes.NONE, TEXT);
  }

  @Test
  void explainsTheTimeLines() {
    assertThat(page(example()))
        .containsSubsequence(
            "<div class=\"axis soft\">",
            "29 Nov 2025",
            "22 Feb 2027",
            "retired: only decrypts and verifies");
  }

  private static RotationDescriptor withoutKeysets(Map<String, SecretDescriptor> secrets) {
    return Descriptors.application(
        "ok", List.of(), null, null, Map.of(), secrets, example().lookups(), Map.of());
  }

  @Test
  void allowsItsOwnStyleAndNothingElse() throws Exception {
    String page = page(example());

    String style = page.substring(page.indexOf("<style>") + 7, page.indexOf("</style>"));
    byte[] hash =
        MessageDigest.getInstance("SHA-256").digest(style.getBytes(StandardCharsets.UTF_8));
    assertThat(page)
        .contains(
            "content=\"default-src 'none'; style-src 'sha256-%s';"
                .formatted(Base64.getEncoder().encodeToString(hash)))
        .doesNotContain(
            "style=", "<script", "<form", "<button", "<img", "src=", "href=\"h", "url(");
  }

  @Test
  void showsTextThatIsHtmlAsText() {
    String html = "<img src=x onerror=alert(1)>\"'&";
    Keyset keyset = keyset(html, html);
    String page =
        page(
            KIND.of("`%s` %s", html, html)
                .act("%s", html)
                .run(List.of(html))
                .send(Request.forget(html))
                .risking(html)
                .about(Subject.keyset(html)),
            Descriptors.application(
                "attention",
                List.of(html),
                new Store(html),
                FRESH,
                Map.of(html, keyset),
                Map.of(html, secret(html, null)),
                List.of(new Lookup(html, html, 1L, null, NOW, false)),
                Map.of()));

    assertThat(page)
        .doesNotContain("<img")
        .contains("<h3>&lt;img src=x onerror=alert(1)&gt;&quot;&#39;&amp;</h3>");
  }

  @Test
  void showsAHiddenReferenceAsText() {
    HiddenReference hidden = new HiddenReference("KEY", "dir@a#b", "<img>", "differs", "Ask");

    assertThat(page(Descriptors.hiding(example(), hidden)))
        .contains(
            "Hidden references (1)",
            "<h3>KEY</h3>",
            "differs",
            "&lt;img&gt; competes with dir@a#b",
            "Ask");
  }

  @Test
  void showsAThousandKeysetsClosedAndThoseWithProblemsFirst() {
    Map<String, Keyset> keysets = new TreeMap<>();
    for (int i = 0; i < 1000; i++) {
      keysets.put("keyset-" + i, keyset("AES256_GCM", null));
    }
    String page =
        page(
            KIND.reported("it is frozen").about(Subject.keyset("keyset-500")),
            Descriptors.application(
                "attention",
                List.of("it is frozen"),
                new Store("vault"),
                FRESH,
                keysets,
                Map.of(),
                List.of(),
                Map.of()));

    assertThat(page.split("<details class=\"row\"")).hasSize(1001);
    assertThat(page).doesNotContain(" open>");
    assertThat(page.indexOf("<h3>keyset-500</h3>")).isLessThan(page.indexOf("<h3>keyset-0</h3>"));
    assertThat(page).hasSizeLessThan(4_000_000);
  }

  static String page(RotationDescriptor status) {
    return RotationPage.of(
        status,
        status.attention().isEmpty() ? List.of() : PROBLEMS,
        name -> KeysetNotes.NONE,
        TEXT);
  }

  private static String page(Problem problem, RotationDescriptor status) {
    return RotationPage.of(status, List.of(problem), name -> KeysetNotes.NONE, TEXT);
  }

  static RotationDescriptor example() {
    return Descriptors.application(
        "attention",
        PROBLEMS.stream().map(Problem::asText).toList(),
        new Store("vault"),
        FRESH,
        new TreeMap<>(
            Map.of(
                "orders",
                keyset("AES256_GCM", null),
                "receipts",
                keyset("ED25519", "the store is away"))),
        new TreeMap<>(
            Map.of(
                "orders-db",
                secret(
                    "vault@database/creds/orders",
                    new SecretDescriptor.Lease(
                        "database/creds/orders/2f6a614c",
                        true,
                        Map.of("taken", ago(5400), "renewed", ago(2700), "ends", ago(-900)),
                        "30s",
                        0)),
                "payments",
                secret("vault@secret/payments", null))),
        List.of(
            new Lookup(
                "spring.datasource.password",
                "vault@secret/orders-db#password",
                3L,
                null,
                ago(3600),
                false)),
        Map.of());
  }

  private static Keyset keyset(String template, String blockedBy) {
    Instant next = NOW.plus(Duration.ofDays(90));
    return Descriptors.keyset(
        "shop",
        "own",
        template,
        List.of("Aead"),
        12,
        FRESH,
        new RotationDescriptor.Policy("90d", "24h", "12m", false, 1L << 32, null, null),
        new Next("promote", "1298982588", next, blockedBy),
        51200,
        List.of(
            key(
                "811223344",
                KeyState.DESTROYED,
                "pending",
                400,
                "active",
                360,
                "retired",
                270,
                "destroy-scheduled",
                60,
                "destroyed",
                50),
            key("1953730054", KeyState.RETIRED, "pending", 360, "active", 270, "retired", 90),
            key("3080677441", KeyState.ACTIVE, "pending", 270, "active", 90),
            key("1298982588", KeyState.PENDING, "pending", 90)),
        null,
        null,
        blockedBy == null
            ? null
            : Descriptors.run(
                "ann",
                ago(60),
                "a",
                "rows of customer.iban",
                false,
                750,
                700,
                1,
                250L,
                50,
                null,
                null,
                false),
        null,
        List.of());
  }

  private static Key key(String id, KeyState state, Object... daysAgo) {
    Map<String, Instant> times = new TreeMap<>();
    for (int i = 0; i < daysAgo.length; i += 2) {
      times.put((String) daysAgo[i], NOW.minus(Duration.ofDays((Integer) daysAgo[i + 1])));
    }
    return Descriptors.key(
        id,
        null,
        state,
        false,
        "AES256_GCM",
        "24h",
        times,
        new Operations(1200, 340, null),
        null,
        null);
  }

  private static SecretDescriptor secret(String reference, SecretDescriptor.Lease lease) {
    return new SecretDescriptor(
        reference,
        "kv",
        3,
        Map.of("read", ago(3600), "confirmed", ago(20)),
        null,
        false,
        lease,
        null);
  }

  private static Instant ago(long seconds) {
    return NOW.minusSeconds(seconds);
  }
}
