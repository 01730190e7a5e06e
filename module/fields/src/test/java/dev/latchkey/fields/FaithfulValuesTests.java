package dev.latchkey.fields;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.latchkey.test.internal.RotatingKeyset;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.ParameterizedTypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** What is read means the same as what was saved, or it is refused. */
class FaithfulValuesTests {

  private final RotatingKeyset keys = new RotatingKeyset("AES256_GCM");
  private final FieldCipher cipher = new FieldCiphers(keys.registry()).of(RotatingKeyset.ID.name());

  record Card(String number) {}

  record NewerCard(String number, boolean blocked, int attempts) {}

  record Ignoring(String number, @JsonIgnore String pin) {}

  record WriteOnly(@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String pin) {}

  record Wallet(List<Ignoring> cards, List<Masked> masked) {}

  record Mixed(Set<Card> cards, Map<UUID, byte[]> scans, Optional<String> note) {}

  static class Pet {
    String name = "secret";
    transient int visits;
  }

  static class Dog extends Pet {
    String breed = "secret";
  }

  static class Masked {
    String number = "secret";

    public String getNumber() {
      return "****";
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  static class Defaulting {
    String country = "DE";

    static Defaulting without() {
      Defaulting value = new Defaulting();
      value.country = null;
      return value;
    }
  }

  static class Page extends ArrayList<String> {
    String next = "";

    static Page before(String next) {
      Page page = new Page();
      page.next = next;
      return page;
    }
  }

  record Counted(OptionalInt times) {}

  static class Shortening {
    private List<String> codes = List.of("secret", "secret", "a");

    public List<String> getCodes() {
      return codes.stream().limit(2).toList();
    }
  }

  private static JsonNode tree(BigDecimal number) {
    return JsonNodeFactory.instance.objectNode().put("secret", number);
  }

  private static JsonNode nested(int levels) {
    return levels == 0
        ? JsonNodeFactory.instance.stringNode("secret")
        : JsonNodeFactory.instance.arrayNode().add(nested(levels - 1));
  }

  private static Object lists(int levels) {
    return levels == 0 ? "secret" : List.of(lists(levels - 1));
  }

  static Stream<Arguments> lossy() {
    return Stream.of(
        arguments(Page.class, Page.before("secret"), "Page.next"),
        arguments(CharSequence.class, "secret", "cannot write and read this String"),
        arguments(WriteOnly.class, new WriteOnly("secret"), "WriteOnly"),
        arguments(
            Wallet.class,
            new Wallet(List.of(new Ignoring("4111", "secret")), List.of(new Masked())),
            "Wallet.masked[Masked].number"),
        arguments(Defaulting.class, Defaulting.without(), "Defaulting.country"),
        arguments(JsonNode.class, nested(501), "more than 500 levels of nesting"),
        arguments(List.class, lists(501), "more than 500 levels of nesting"),
        arguments(Pet.class, new Dog(), "Dog would not read back"),
        arguments(JsonNode.class, tree(new BigDecimal("12345678901234567.89")), "ObjectNode"),
        arguments(Shortening.class, new Shortening(), "Shortening.codes"),
        arguments(Map.class, Map.of("secret", new Masked()), "[Masked].number"),
        arguments(
            Map.class, Map.of("secret", Timestamp.from(Instant.EPOCH.plusNanos(1))), "[Timestamp]"),
        arguments(Map.class, Map.of(1, "secret", "1", "other"), "would not read back"),
        arguments(String.class, "secret\ud83d", "half of a surrogate pair"));
  }

  @JsonIgnoreProperties("cache")
  static class Lenient {
    private String note;
    private String country;
    private List<String> tags;
    private String code = " de02 ";
    String cache = "secret";
    private String other = "secret";

    Lenient cached() {
      cache = "secret too";
      other = "secret too";
      return this;
    }

    public String getNote() {
      return note == null ? "" : note;
    }

    public String getCountry() {
      return country == null ? "DE" : country;
    }

    public String getCode() {
      return code.strip().toUpperCase(Locale.ROOT);
    }

    public List<String> getTags() {
      return tags == null ? List.of() : tags;
    }

    @JsonIgnore
    public String getOther() {
      return other;
    }
  }

  static Stream<Arguments> inexact() {
    return Stream.of(
        arguments(Map.class, Map.of("secret", 42L), Map.of("secret", 42)),
        arguments(Map.class, Map.of("secret", 0.1f), Map.of("secret", 0.1)),
        arguments(Map.class, Map.of("secret", new BigDecimal("7.50")), Map.of("secret", 7.5)),
        arguments(Map.class, Map.of("secret", LocalDate.EPOCH), Map.of("secret", "1970-01-01")),
        arguments(Map.class, Map.of(1, "secret"), Map.of("1", "secret")),
        arguments(Map.class, Map.of(true, "secret"), Map.of("true", "secret")),
        arguments(List.class, List.of(StandardCharsets.UTF_8), List.of("UTF-8")),
        arguments(List.class, List.of(TimeZone.getTimeZone("Asia/Tokyo")), List.of("Asia/Tokyo")),
        arguments(
            JsonNode.class,
            tree(new BigDecimal("7.50")),
            JsonNodeFactory.instance.objectNode().put("secret", 7.5)),
        arguments(Counted.class, new Counted(null), new Counted(OptionalInt.empty())),
        arguments(List.class, List.of(new Card("secret")), List.of(Map.of("number", "secret"))),
        arguments(List.class, List.of(new int[] {1}), List.of(List.of(1))),
        arguments(Set.class, Set.of(1L, 2L), Set.of(1, 2)),
        arguments(Collection.class, Set.of("secret"), List.of("secret")));
  }

  @ParameterizedTest
  @MethodSource("inexact")
  @ExtendWith(OutputCaptureExtension.class)
  void savesWhatKeepsItsMeaningAndWarnsOnce(
      Class<Object> type, Object value, Object read, CapturedOutput log) {
    String stored = cipher.column("customer", "data", type).toText(value);
    cipher.column("customer", "data", type).toText(value);

    assertThat(cipher.column("customer", "data", type).fromText(stored)).isEqualTo(read);
    assertThat(log.getAll()).containsOnlyOnce("Column customer.data: ").doesNotContain("secret");
  }

  @Test
  void savesAnObjectWithCachesAndDefaults() {
    EncryptedColumn<Lenient> column = cipher.column("customer", "data", Lenient.class);

    assertThat(column.fromText(column.toText(new Lenient().cached())))
        .extracting(Lenient::getNote, Lenient::getCountry, Lenient::getTags, Lenient::getCode)
        .containsExactly("", "DE", List.of(), "DE02");
  }

  static class Tidy {
    private String title = "  ";
    private int size;
    private List<String> tags = List.of("b", "a");
    private String name = " Ada ";

    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    private String greeting;

    public String getTitle() {
      return title == null || title.isBlank() ? null : title;
    }

    public int getSize() {
      return size == 0 ? 10 : size;
    }

    public List<String> getTags() {
      return tags.stream().sorted().toList();
    }

    public void setName(String name) {
      this.name = name.strip();
    }

    public String getGreeting() {
      if (greeting == null) {
        greeting = "Dear " + name.strip();
      }
      return greeting;
    }
  }

  @Test
  void savesAnObjectWhoseAccessorsDropNoInformation() {
    EncryptedColumn<Tidy> column = cipher.column("customer", "data", Tidy.class);

    assertThat(column.fromText(column.toText(new Tidy())))
        .extracting(Tidy::getTitle, Tidy::getSize, Tidy::getTags, Tidy::getGreeting)
        .containsExactly(null, 10, List.of("a", "b"), "Dear Ada");
  }

  @ParameterizedTest(name = "{2}")
  @MethodSource("lossy")
  void refusesAValueThatWouldChange(Class<Object> type, Object value, String where) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> cipher.column("customer", "data", type).toText(value))
        .withMessageContainingAll("Cannot encrypt customer.data", where)
        .withMessageNotContaining("secret")
        .withNoCause();
  }

  @Test
  void savesAValueWith500Levels() {
    EncryptedColumn<JsonNode> column = cipher.column("customer", "data", JsonNode.class);

    assertThat(column.fromText(column.toText(nested(500)))).hasToString(nested(500).toString());
  }

  static Stream<Object> faithful() {
    return Stream.of(
        new Ignoring("4111", null),
        new Ignoring("4111", "1234"),
        Timestamp.from(Instant.parse("2026-05-04T03:02:01.123456789Z")),
        Timestamp.from(Instant.parse("2026-05-04T03:02:01.123Z")),
        0.1 + 0.2,
        new Mixed(
            Set.of(new Card("1"), new Card("2"), new Card("3")),
            Map.of(new UUID(1, 2), new byte[] {1}),
            Optional.of("note")));
  }

  @ParameterizedTest
  @MethodSource("faithful")
  void savesAValueThatReadsBack(Object value) {
    EncryptedColumn<Object> column =
        cipher.column("customer", "data", ParameterizedTypeReference.forType(value.getClass()));

    assertThat(column.fromText(column.toText(value))).usingRecursiveComparison().isEqualTo(value);
  }

  @Test
  void readsACalendarInTheDefaultTimeZone() {
    EncryptedColumn<Calendar> column = cipher.column("customer", "visit", Calendar.class);
    TimeZone before = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    try {
      Calendar saved = new GregorianCalendar(2026, Calendar.MAY, 4, 3, 0);

      assertThat(column.fromText(column.toText(saved)).get(Calendar.HOUR_OF_DAY)).isEqualTo(3);
    } finally {
      TimeZone.setDefault(before);
    }
  }

  @Test
  void leavesOutWhatIsTransient() {
    EncryptedColumn<Pet> column = cipher.column("customer", "pet", Pet.class);
    Pet pet = new Pet();
    pet.name = "Rex";
    pet.visits = 3;

    assertThat(column.fromText(column.toText(pet)).name).isEqualTo("Rex");
  }

  @Test
  void keepsAllDigitsOfANumberWithoutADeclaredType() {
    EncryptedColumn<Map<String, Object>> column =
        cipher.column("customer", "data", new ParameterizedTypeReference<>() {});
    Map<String, Object> value =
        Map.of(
            "exact", new BigDecimal("12345678901234567.89"), "near", 0.1, "list", List.of(1, 2e30));

    assertThat(column.fromText(column.toText(value))).isEqualTo(value);
  }

  @Test
  void readsRowsFromBeforeARecordGainedPrimitives() {
    String stored = cipher.column("customer", "card", Card.class).toText(new Card("4111"));

    assertThat(cipher.column("customer", "card", NewerCard.class).fromText(stored))
        .isEqualTo(new NewerCard("4111", false, 0));
  }

  static class Nameless {}

  @SuppressWarnings("ArrayRecordComponent") // that is its flaw
  record Composite(String shop, byte[] number) {}

  static Stream<Arguments> unstableIds() {
    return Stream.of(
        arguments((Object) null),
        arguments(new Nameless()),
        arguments(new int[] {1}),
        arguments(List.of(new Nameless())),
        arguments(new Composite("shop", new byte[] {1})));
  }

  @ParameterizedTest
  @MethodSource("unstableIds")
  void refusesToBindToWhatIdentifiesNoRow(Object id) {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> cipher.column("customer", "iban", String.class).boundTo(id).toText("DE02"))
        .withMessageContaining("Cannot encrypt customer.iban: the ID of its row");
  }

  @Test
  void bindsToBytesAndToTextThatLooksLikeAnIdentity() {
    EncryptedColumn<String> iban = cipher.column("customer", "iban", String.class);

    String stored = iban.boundTo(new byte[] {1, 2}).toText("DE02");
    String ofEmail = iban.boundTo(new Card("bob@cafe.example")).toText("DE03");

    assertThat(iban.boundTo(new byte[] {1, 2}).fromText(stored)).isEqualTo("DE02");
    assertThat(iban.boundTo(new Card("bob@cafe.example")).fromText(ofEmail)).isEqualTo("DE03");
    assertThat(iban.boundTo(new byte[] {1, 3}).associatedData())
        .isNotEqualTo(iban.boundTo(new byte[] {1, 2}).associatedData());
  }

  /** Its associated data was the text {@code null}. */
  @Test
  void readsWhatAnEarlierReleaseBoundToNull() {
    EncryptedColumn<String> iban = cipher.column("customer", "iban", String.class);

    assertThat(iban.boundTo(null).fromText(iban.boundTo("null").toText("DE02"))).isEqualTo("DE02");
  }
}
