package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.prf.PrfSet;
import dev.latchkey.action.internal.Shop.Result;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.actuate.internal.digest.ProblemDigest;
import dev.latchkey.actuate.internal.text.DigestEntry;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.ProblemText;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.rotation.KeyReferences;
import jakarta.annotation.Resource;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.context.annotation.Lazy;
import tools.jackson.databind.JsonNode;

/** The actions for all keysets, and for all compromised keys. */
@Tag("slow")
class AllKeysetsActionTests {

  private static final String ALL = "all-keysets=true";
  private static final String COMPROMISED = "key=compromised";

  private final Shop shop = new Shop();

  /** Counts all data of the keyset {@code orders}. */
  static class CountedOrders implements KeyReferences {

    @Value("${needed-key:-1}")
    long neededKey;

    @Override
    public long count(KeysetId keyset, long keyId) {
      return keyId == neededKey ? 7 : 0;
    }

    @Override
    public boolean covers(KeysetId keyset) {
      return keyset.name().equals("orders");
    }
  }

  /** Counts the data of all keysets, and finds none. */
  static class CountedKeysets implements KeyReferences {

    @Override
    public long count(KeysetId keyset, long keyId) {
      return 0;
    }

    @Override
    public boolean covers(KeysetId keyset) {
      return true;
    }
  }

  static class ByBeanName {
    @Resource(name = "ordersAead")
    Aead orders;
  }

  static class ByProvider {
    @RotatingKey("orders")
    ObjectProvider<Aead> orders;
  }

  static class BySetter {
    void setOrders(@RotatingKey("orders") Aead orders) {}
  }

  @Lazy
  record ByLazyBean(@Qualifier("orders") Aead orders) {}

  @Lazy
  record OtherUses(
      @Qualifier("orders") Runnable job, @Value("${vault@secret/late#key}") String key) {}

  record Pseudonyms(@Qualifier("orders") PrfSet orders) {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        "action=compromise",
        "action=compromise all-keysets=false",
        "action=compromise all-keysets=yes",
        "action=compromise all-keysets=true force=true",
        "action=compromise all-keysets=true keyset=orders",
        "action=compromise all-keysets=true key=42",
        "action=compromise keyset=orders key=compromised",
        "action=reencrypt all-keysets=true key=compromised",
        "action=reencrypt all-keysets=true data=rows",
        "action=compromise all-keysets=true rate=5",
        "action=rotate all-keysets=true",
        "action=disable keyset=orders key=compromised",
        "action=schedule-destroy all-keysets=true",
        "action=schedule-destroy key=compromised",
        "action=schedule-destroy keyset=orders key=compromised force=true",
        "action=schedule-destroy secret=orders key=compromised",
        "action=destroy all-keysets=true key=42",
        "action=destroy all-keysets=true key=old"
      })
  void refusesOptionsThatCouldWidenAnAction(String options) {
    assertThat(shop.act(options.split(" ", -1)).code()).isEqualTo(2);
    assertThat(shop.written).isEmpty();
  }

  @Test
  void marksTheThirdKeysetWhenTheSecondFailsAndPrintsACommandForTheSecondAlone() {
    shop.properties.add("latchkey.keysets.files.template=AES256_GCM");
    shop.deploy();
    shop.denied = "orders";

    JsonNode result = act(4, "action=compromise", ALL, "format=json").json();

    assertThat(result.path("keysets").propertyNames()).containsExactly("files", "tokens");
    assertThat(shop.written)
        .extracting(KeysetId::name)
        .filteredOn(List.of("files", "tokens")::contains)
        .as("all marks precede the first promotion")
        .startsWith("files", "tokens");
    assertThat(result.at("/left/0/reason").asString()).contains("Permission denied");
    assertThat(keysetsOfKeys("COMPROMISED")).containsExactly("files", "files", "tokens", "tokens");
    shop.denied = "";
    follow(result.at("/left/0/command").asString());
    assertThat(keysetsOfKeys("COMPROMISED"))
        .containsExactly("files", "files", "orders", "orders", "tokens", "tokens");
  }

  @Test
  void namesSecretsWithoutTheirValues() {
    shop.secrets.write("secret/db", Map.of("password", "c4nary"), 0);
    shop.properties.add("db.password=${vault@secret/db#password}");
    shop.sources.add(OtherUses.class);
    shop.deploy();

    assertThat(act(0, "action=compromise", ALL, "force=false").out())
        .contains("vault@secret/db", "vault@secret/late", "further paths", "pepper", "Next: ")
        .doesNotContain("c4nary", "Left: ");
  }

  @Test
  void neverForcesARotationAndLeavesItsKeysetInEachStep() {
    shop.properties.add("latchkey.keysets.hashes.template=HMAC_SHA256_PRF");
    shop.deploy();

    assertThat(
            List.of(
                act(4, "action=compromise", ALL),
                act(4, "action=reencrypt", ALL),
                act(4, "action=schedule-destroy", ALL, COMPROMISED)))
        .allSatisfy(
            it ->
                assertThat(it.out())
                    .containsSubsequence(
                        "Left: keyset hashes: The active key",
                        "action=rotate --latchkey.keyset=hashes --latchkey.force=true")
                    .doesNotContain("Left: keyset tokens"));
  }

  @Test
  void schedulesUncountedKeysOnlyForANamedKeyset() {
    shop.deploy();
    act(0, "action=compromise", ALL);

    JsonNode left =
        act(4, "action=schedule-destroy", ALL, COMPROMISED, "format=json").json().at("/left/0");

    assertThat(keysetsOfKeys("DESTROY_SCHEDULED")).containsExactly("tokens", "tokens");
    act(2, "action=schedule-destroy", "keyset=ordres", COMPROMISED);
    follow(left.path("command").asString());
    assertThat(keysetsOfKeys("DESTROY_SCHEDULED")).hasSize(4);
    act(0, "action=schedule-destroy", ALL, COMPROMISED);
    assertThat(act(3, "action=destroy", ALL, COMPROMISED).out()).contains("can be destroyed from");
    act(0, "action=cancel-destroy", ALL, COMPROMISED);
    assertThat(keysetsOfKeys("COMPROMISED")).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(classes = {ByBeanName.class, ByProvider.class, BySetter.class, ByLazyBean.class})
  void leavesACountedKeysetThatABeanInjects(Class<?> bean) {
    shop.sources.addAll(List.of(CountedOrders.class, bean));
    shop.deploy();
    act(0, "action=compromise", ALL);

    assertThat(act(4, "action=schedule-destroy", ALL, COMPROMISED).out())
        .containsSubsequence("Left: keyset orders", bean.getSimpleName());
    assertThat(keysetsOfKeys("DESTROY_SCHEDULED")).containsExactly("tokens", "tokens");
  }

  @Test
  void leavesACountedKeysetWithWhichABeanComputesItsOwnHashes() {
    shop.properties.add("latchkey.keysets.orders.template=HMAC_SHA256_PRF");
    shop.sources.addAll(List.of(CountedOrders.class, Pseudonyms.class));
    shop.deploy();
    act(0, "action=compromise", "keyset=orders", "force=true");

    assertThat(act(4, "action=schedule-destroy", ALL, COMPROMISED).out()).contains("Pseudonyms");
    assertThat(keysetsOfKeys("DESTROY_SCHEDULED")).isEmpty();
  }

  @Test
  void schedulesACountedKeyOnceNoDataNeedsIt() {
    shop.sources.addAll(List.of(CountedOrders.class, OtherUses.class));
    long key = shop.deploy();
    act(0, "action=compromise", ALL);
    shop.properties.add("needed-key=" + key);

    assertThat(act(4, "action=schedule-destroy", ALL, COMPROMISED).out())
        .containsSubsequence("Left: keyset orders, key " + key, "7 references");
    assertThat(keysetsOfKeys("COMPROMISED")).containsExactly("orders");
    shop.properties.remove("needed-key=" + key);
    act(0, "action=schedule-destroy", ALL, COMPROMISED);
    assertThat(keysetsOfKeys("COMPROMISED")).isEmpty();
  }

  @Test
  void auditsEachKeyLikeASingleCommand() {
    shop.sources.add(CountedOrders.class);
    long needed = shop.deploy();
    act(0, "action=compromise", ALL);
    shop.properties.add("needed-key=" + needed);

    List<Map<String, Object>> single =
        audited("action=schedule-destroy", "keyset=orders", "key=" + needed);

    assertThat(single).hasSize(1);
    assertThat(audited("action=schedule-destroy", ALL, COMPROMISED))
        .hasSize(4)
        .doesNotHaveDuplicates()
        .filteredOn(it -> !"performed".equals(it.get("outcome")))
        .isEqualTo(single);
  }

  @Test
  void takesNoKeyThatIsNotCompromised() {
    long retired = shop.deploy();
    act(0, "action=rotate", "keyset=orders");
    act(0, "action=schedule-destroy", "keyset=orders", "key=" + retired);

    act(0, "action=destroy", ALL, COMPROMISED);
    act(0, "action=cancel-destroy", ALL, COMPROMISED);

    assertThat(keysetsOfKeys("DESTROY_SCHEDULED")).containsExactly("orders");
  }

  @Test
  void namesTheKeysetsWhoseStoredOutputsStopWorking() {
    shop.properties.addAll(
        List.of(
            "latchkey.keysets.audit.template=HMAC_SHA256_256BITTAG",
            "latchkey.keysets.receipts.template=ED25519",
            "latchkey.keysets.cookies.template=AES256_GCM",
            "latchkey.keysets.cookies.when-compromised=reject"));
    shop.deploy();
    String risk = "Risk: audit, receipts: Stored MACs and signatures";

    assertThat(act(4, "action=reencrypt", ALL).out()).doesNotContain("Risk");
    assertThat(act(0, "action=compromise", ALL).out())
        .contains(risk, "Risk: tokens: Tokens", "Risk: cookies: With when-compromised=reject")
        .containsOnlyOnce("trusted source")
        .containsOnlyOnce("If an older document is restored")
        .contains("audit.minimum-generation=", "tokens.minimum-generation=");
    assertThat(act(4, "action=reencrypt", ALL).out())
        .contains(
            "does not replace the MACs, signatures or tokens of these keysets: audit, receipts")
        .doesNotContain("needs no", risk);
    assertThat(act(0, "action=compromise", "keyset=audit").out()).contains("Stored MACs");
  }

  @Test
  void saysEachRiskAndCommandOnceAndKeepsEachKeyInTheJson() {
    shop.properties.add("latchkey.keysets.files.template=AES256_GCM");
    shop.deploy();
    act(0, "action=rotate", "keyset=orders");
    act(0, "action=compromise", ALL);

    assertThat(act(4, "action=status").out())
        .containsOnlyOnce("Risk: ")
        .containsPattern("orders +3 keys +compromised")
        .containsOnlyOnce("schedule-destroy --latchkey.keyset=files --latchkey.key=compromised")
        .containsOnlyOnce("schedule-destroy --latchkey.keyset=orders --latchkey.key=compromised")
        .doesNotContain("all-keysets");
    assertThat(act(4, "action=status", "keyset=orders").out())
        .contains("schedule-destroy --latchkey.keyset=orders --latchkey.key=compromised")
        .doesNotContain("3 keys");
    for (String each : List.of("files", "orders", "tokens")) {
      assertThat(act(0, "action=schedule-destroy", "keyset=" + each, COMPROMISED).out())
          .containsOnlyOnce("Risk: ")
          .doesNotContain("recently");
    }
    assertThat(act(3, "action=destroy", ALL, COMPROMISED).out()).containsOnlyOnce("Run: ");
    assertThat(act(3, "action=destroy", ALL, COMPROMISED, "format=json").json().path("left"))
        .hasSize(7)
        .allMatch(it -> it.path("command").asString().endsWith(it.path("key").asString()))
        .allSatisfy(
            it ->
                assertThat(it.propertyNames())
                    .containsExactly("keyset", "key", "reason", "command"));
    assertThat(audited("action=destroy", ALL, COMPROMISED))
        .hasSize(7)
        .doesNotHaveDuplicates()
        .allMatch(it -> "refused".equals(it.get("outcome")));
    assertThat(act(0, "action=cancel-destroy", ALL, COMPROMISED).out())
        .contains("no longer scheduled for destruction: 2 each in files, tokens; 3 in orders.");
  }

  /** The JSON has the single commands, one for each key, and is the oracle for the text. */
  @ParameterizedTest
  @CsvSource({
    "AES256_GCM, true, false, 1",
    "AES256_GCM, false, false, 2",
    "AES256_GCM, true, true, 2",
    "HMAC_SHA256_256BITTAG, true, false, 2"
  })
  void schedulesWithTheCommandsOfTheStatusWhatItsSingleCommandsName(
      String tokens, boolean isCounted, boolean isInjected, int count) {
    shop.properties.add("latchkey.keysets.tokens.template=" + tokens);
    if (tokens.startsWith("HMAC")) {
      shop.properties.add("latchkey.keysets.files.template=AES256_GCM");
    }
    if (isCounted) {
      shop.sources.add(CountedKeysets.class);
    }
    if (isInjected) {
      shop.sources.add(ByProvider.class);
    }
    shop.deploy();
    act(0, "action=compromise", ALL);
    List<String> single =
        Pattern.compile("schedule-destroy --latchkey.keyset=(\\w+) --latchkey.key=\\d+")
            .matcher(act(4, "action=status", "format=json").json().path("attention").toString())
            .results()
            .map(it -> it.group(1))
            .sorted()
            .toList();
    List<String> commands =
        act(4, "action=status")
            .out()
            .lines()
            .takeWhile(it -> !it.startsWith("OPTIONAL"))
            .filter(it -> it.contains("Run: "))
            .toList();

    commands.forEach(this::follow);

    assertThat(commands).hasSize(count);
    assertThat(keysetsOfKeys("DESTROY_SCHEDULED")).hasSize(4).isEqualTo(single);
  }

  @Test
  void advisesOneRunForTheCompromisedDataOfManyKeysets() {
    shop.properties.add("latchkey.keysets.files.template=AES256_GCM");
    shop.deploy();
    act(0, "action=compromise", ALL);
    JarCommands jar = new JarCommands("java");
    List<Problem> problems =
        Stream.of("files", "orders", "tokens")
            .map(
                it ->
                    ProblemKind.critical("compromised-data")
                        .of("data uses %s", Text.detail("a key of " + it, "old keys"))
                        .act(
                            "Move %s to the active keys.",
                            Text.detail("3 rows of " + it, "the data"))
                        .send(Request.reencrypt())
                        .about(Subject.keyset(it)))
            .map(jar::advise)
            .toList();

    try (var instance = shop.application().run()) {
      assertThat(ProblemText.lines(digest(instance, problems), "", Instant.EPOCH))
          .containsExactly(
              "CRITICAL  files, orders, tokens: data uses old keys (compromised-data)",
              "          Do: Move the data to the active keys.",
              "          Run: java --latchkey.action=reencrypt --latchkey.all-keysets=true");
    }
  }

  @Test
  void digestsTheProblemsOfALeakAlikeInOtherWords() {
    shop.properties.addAll(
        List.of(
            "latchkey.keysets.files.template=AES256_GCM",
            "latchkey.keysets.hashes.template=HMAC_SHA256_PRF",
            "latchkey.keysets.names.template=HMAC_SHA256_PRF"));
    shop.deploy();
    act(4, "action=compromise", ALL);

    try (var instance = shop.application().run()) {
      List<Problem> problems = instance.getBean(ProblemList.class).current();
      List<DigestEntry> entries = digest(instance, problems);
      List<Problem> reworded =
          problems.stream()
              .map(
                  it ->
                      it.withFinding(reworded(it.finding()))
                          .with(it.remedy().withText(AllKeysetsActionTests::reworded)))
              .toList();

      assertThat(entries)
          .extracting(DigestEntry::names)
          .containsExactly(List.of("hashes", "names"), List.of("files", "orders"));
      assertThat(digest(instance, reworded))
          .zipSatisfy(
              entries,
              (other, entry) -> {
                assertThat(other.finding()).isNotEqualTo(entry.finding());
                assertThat(other)
                    .usingRecursiveComparison()
                    .ignoringFields("finding", "remedy.text")
                    .isEqualTo(entry);
              });
    }
  }

  @Test
  void namesTheStepsOfTheGuideInTheirOrder() {
    shop.properties.add("latchkey.keysets.hashes.template=HMAC_SHA256_PRF");
    shop.deploy();

    assertThat(act(4, "action=compromise", ALL).out())
        .containsSubsequence(
            "Left: keyset hashes",
            "Only in step 7",
            "Next: Wait until the new keys are active",
            "in step 7, replace the active key of hashes",
            "See step 6")
        .doesNotContain("Finish the items");
    assertThat(List.of(act(4, "action=reencrypt", ALL), act(4, "action=status")))
        .allSatisfy(
            it ->
                assertThat(it.out())
                    .containsSubsequence(
                        "your own code", "ump the database", "drill", "action=schedule-destroy"));
  }

  /** Leaves no word of a text, and keeps only which of its parts are details. */
  private static Text reworded(Text text) {
    return text.replace(String.class, it -> Text.valueOf(scrambled(it)))
        .replace(
            Text.Detail.class, it -> Text.detail(scrambled(it.text()), scrambled(it.general())));
  }

  private static String scrambled(String words) {
    return HexFormat.of().formatHex(words.getBytes(StandardCharsets.UTF_8));
  }

  private static List<DigestEntry> digest(BeanFactory instance, List<Problem> problems) {
    RotationOperations operations = instance.getBean(RotationOperations.class);
    return new ProblemDigest(
            operations.status(List.of()).keysets(),
            new PageText(Instant.EPOCH, new JarCommands("java")))
        .entries(problems, Set.of(), operations::notes);
  }

  private Result act(int code, String... options) {
    Result result = shop.act(options);
    assertThat(result.code()).as(result.out()).isEqualTo(code);
    return result;
  }

  private List<Map<String, Object>> audited(String... options) {
    List<AuditEvent> actions = new ArrayList<>();
    Shop.run(
        shop.auditedIn(actions),
        "",
        Stream.of(options).map("--latchkey."::concat).toArray(String[]::new));
    return actions.stream().map(AuditEvent::getData).toList();
  }

  private void follow(String command) {
    act(0, Stream.of(command.split(" --latchkey\\.", -1)).skip(1).toArray(String[]::new));
  }

  /** The name of the keyset of each key in a state. */
  private List<String> keysetsOfKeys(String state) {
    return shop.act("action=status", "format=json")
        .json()
        .path("keysets")
        .propertyStream()
        .flatMap(
            keyset ->
                keyset
                    .getValue()
                    .path("keys")
                    .valueStream()
                    .filter(key -> key.path("state").asString().equals(state))
                    .map(key -> keyset.getKey()))
        .sorted()
        .toList();
  }
}
