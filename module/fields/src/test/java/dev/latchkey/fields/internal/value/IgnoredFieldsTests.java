package dev.latchkey.fields.internal.value;

import static dev.latchkey.fields.internal.value.StoredForm.TEXT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.test.internal.RotatingKeyset;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;
import tools.jackson.databind.json.JsonMapper;

/** A field that is hidden from responses is in the ciphertext, and nowhere else. */
@ExtendWith(OutputCaptureExtension.class)
class IgnoredFieldsTests {

  private static final String SECRET = "hunter2";
  private static final byte[] OLD_TEXT = "b2xkIGNpcGhlcnRleHQ=".getBytes(UTF_8);

  private final RotatingKeyset keys = new RotatingKeyset("AES256_GCM");

  record Login(String user, @JsonIgnore String password) {}

  static class OnField {
    public String user = "ann";
    @JsonIgnore String password;

    public String getPassword() {
      return "****";
    }

    public void setPassword(String raw) {
      password = "hash of " + raw;
    }

    @JsonIgnore
    public boolean isValid() {
      throw new IllegalStateException("not a field");
    }
  }

  static class OnGetter {
    public String user = "ann";
    String password;

    @JsonIgnore
    public Optional<String> getPassword() {
      return Optional.ofNullable(password);
    }

    public void setPassword(String raw) {
      password = "hash of " + raw;
    }
  }

  static class Open {
    public String user = "ann";
    String password;

    public String getPassword() {
      return password;
    }
  }

  static class Overriding extends Open {
    @JsonIgnore
    @Override
    public String getPassword() {
      return password;
    }
  }

  @JsonIgnoreProperties(value = "password", allowSetters = true)
  static class ByName extends Open {}

  @JsonIncludeProperties("user")
  static class NotIncluded extends Open {}

  record ByParent(@JsonIgnoreProperties("password") List<Open> logins) {}

  @JsonIgnoreType
  record Token(String text) {}

  record ByType(String user, Token token) {}

  static class Immutable {
    public final String user;
    @JsonIgnore final String password;

    @JsonCreator
    Immutable(@JsonProperty("user") String user) {
      this(user, null);
    }

    Immutable(String user, String password) {
      this.user = user;
      this.password = password;
    }
  }

  @JsonDeserialize(builder = Built.Builder.class)
  record Built(String user, @JsonIgnore String password) {

    @JsonPOJOBuilder(withPrefix = "")
    static class Builder {
      private String user;
      private String password;

      public Builder user(String user) {
        this.user = user;
        return this;
      }

      @JsonIgnore
      public Builder password(String password) {
        this.password = password;
        return this;
      }

      public Built build() {
        return new Built(user, password);
      }
    }
  }

  static class Extensible {
    @JsonIgnore String password = "";
    @JsonAnyGetter @JsonAnySetter Map<String, Object> more = new HashMap<>(Map.of("a", 1));
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  static class Rich {
    public String user = "ann";
    @JsonIgnore int attempts;
    @JsonIgnore String cleared = "default";
    @JsonIgnore char[] pin;
    @JsonIgnore LocalDate expires;
    @JsonIgnore Map<String, List<BigDecimal>> limits;
    @JsonIgnore Map<String, Object> settings;
    @JsonIgnore Login nested;
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(Basic.class))
  interface Method {}

  record Basic(@JsonIgnore String password, String user) implements Method {}

  record Box<T>(String label, @JsonIgnore T content) {}

  record Account(Method method, Set<Login> logins, Map<String, Login> byHost, Box<Login> box) {}

  static Stream<Object> hiding() {
    OnField onField = new OnField();
    onField.password = SECRET;
    OnGetter onGetter = new OnGetter();
    onGetter.password = SECRET;
    Login login = new Login("ann", SECRET);
    Rich rich = new Rich();
    rich.attempts = 3;
    rich.cleared = null;
    rich.pin = SECRET.toCharArray();
    rich.expires = LocalDate.EPOCH;
    rich.limits = Map.of("day", List.of(new BigDecimal("7.50")));
    rich.settings = Map.of("key", SECRET);
    rich.nested = login;
    return Stream.of(
        login,
        onField,
        onGetter,
        withPassword(new Overriding()),
        withPassword(new ByName()),
        withPassword(new NotIncluded()),
        new ByParent(List.of(withPassword(new Open()))),
        new ByType("ann", new Token(SECRET)),
        new Immutable("ann", SECRET),
        new Built("ann", SECRET),
        rich,
        new Account(
            new Basic(SECRET, "ann"), Set.of(login), Map.of("db", login), new Box<>("a", login)));
  }

  private static Open withPassword(Open login) {
    login.password = SECRET;
    return login;
  }

  @ParameterizedTest
  @MethodSource("hiding")
  void keepsTheFieldInASaveAndInARun(Object value, CapturedOutput log) {
    ValueCipher<Object> column = column(value, Plaintext.REFUSE);

    assertThat(column.fromText(column.toText(value))).usingRecursiveComparison().isEqualTo(value);
    assertThat(column.copy(value)).usingRecursiveComparison().isEqualTo(value);
    assertThat(afterRun(value)).usingRecursiveComparison().isEqualTo(value);
    assertThat(log.getAll()).doesNotContain("Column account.login");
  }

  @ParameterizedTest
  @MethodSource("hiding")
  void leavesTheFieldOutOfPlaintextAndOfTheIndex(Object value) {
    ValueCipher<Object> writing = column(value, Plaintext.WRITE);
    JsonMapper twin = JsonMapper.shared();

    assertThat(List.of(writing.toText(value).getBytes(UTF_8), FieldCodec.toIndex(value)))
        .extracting(twin::readTree)
        .containsOnly(twin.readTree(twin.writeValueAsString(value)));
  }

  @ParameterizedTest
  @MethodSource("hiding")
  void decryptsARowOnlyIfTheFieldIsClear(Object value) {
    ValueCipher<Object> writing = column(value, Plaintext.WRITE);
    ValueCipher<Object> encrypting = column(value, Plaintext.REFUSE);
    String plain = writing.toText(value);
    byte[] filled = encrypting.toText(value).getBytes(UTF_8);
    byte[] cleared = encrypting.toText(writing.fromText(plain)).getBytes(UTF_8);

    assertThatIllegalStateException()
        .isThrownBy(() -> writing.decrypt(filled, TEXT))
        .withMessageContainingAll("would be lost", "Remove the annotation", "clear the field")
        .withMessageNotContaining(SECRET);
    assertThat(writing.decrypt(cleared, TEXT)).asString(UTF_8).isEqualTo(plain);
  }

  record Shown(String user, String password) {}

  @Test
  void decryptsTheFieldOnceItsAnnotationIsRemoved() {
    Login login = new Login("ann", SECRET);
    byte[] ciphertext = column(login, Plaintext.REFUSE).toText(login).getBytes(UTF_8);

    assertThat(column(new Shown("", ""), Plaintext.WRITE).decrypt(ciphertext, TEXT))
        .asString(UTF_8)
        .contains(SECRET);
  }

  @Test
  void namesEachStoredFieldOnce(CapturedOutput log) {
    ColumnCiphers ciphers = ColumnCiphers.of(keys.registry());
    for (Class<?> type : List.of(Login.class, Account.class, Login.class, Order.class)) {
      ciphers.cipher("account.login", type, List.of(), Conventions.JDBC, Plaintext.REFUSE);
    }

    assertThat(log.getAll())
        .containsOnlyOnce("Login.password")
        .containsOnlyOnce("Basic.password")
        .containsOnlyOnce("Order.password")
        .contains("declare it transient")
        .doesNotContain("Order.lock", "Order.cache", "Line.");
  }

  @ParameterizedTest
  @MethodSource("hiding")
  void sharesItsRowsWithAnInstanceThatIgnoresTheField(Object value) {
    FieldCodec<Object> codec = FieldCodec.of(value.getClass());
    FieldCodec<Object> ignoring = codec.withoutIgnored();
    Object without = ignoring.read(ignoring.write(value));

    assertThat(codec.read(ignoring.write(value))).usingRecursiveComparison().isEqualTo(without);
    assertThat(ignoring.write(ignoring.read(codec.write(value)))).isEqualTo(ignoring.write(value));
    assertThat(codec.isSame(without, value)).isFalse();
  }

  record Logins(Set<OnField> all) {}

  @Test
  void tellsApartElementsThatDifferOnlyInTheField() {
    Set<OnField> all = new HashSet<>();
    for (int i = 0; i < 20; i++) {
      OnField login = new OnField();
      login.password = SECRET + i;
      all.add(login);
    }
    Logins value = new Logins(all);

    assertThat(((Logins) afterRun(value)).all())
        .extracting(each -> each.password)
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, 20).mapToObj(i -> SECRET + i).toList());
    assertThat(column(value, Plaintext.WRITE).toText(value)).doesNotContain(SECRET);
    assertThat(FieldCodec.of(Logins.class).isSame(afterRun(value), value)).isTrue();
  }

  @Test
  void decryptsWhatTheClassDoesNotKnow() {
    String json = "{\"user\":\"ann\",\"password\":null,\"limit\":7.50}";
    byte[] ciphertext = column("", Plaintext.REFUSE).toText(json).getBytes(UTF_8);

    assertThat(column(new Login("", ""), Plaintext.WRITE).decrypt(ciphertext, TEXT))
        .asString(UTF_8)
        .isEqualTo("{\"user\":\"ann\",\"limit\":7.50}");
  }

  static class Order {
    @JsonIgnore String password = "";
    @JsonIgnore final Object monitor = new Object();
    @JsonIgnore final Lock lock = new ReentrantLock();
    @JsonIgnore transient String cache;
    String total;
    @JsonManagedReference List<Line> lines = new ArrayList<>();

    @java.beans.Transient
    public String getTotal() {
      return total;
    }
  }

  static class Line {
    int number;
    @JsonBackReference Order order;
    @JsonIgnore Order parent;
    @JsonIgnore Object owner;
    @JsonIgnore Line previous;
    @JsonIgnore Line next;
  }

  @Test
  void leavesOutLocksBackReferencesAndTransientFields(CapturedOutput log) {
    Order order = new Order();
    order.password = SECRET;
    order.cache = "derived";
    order.total = "derived";
    for (int i = 0; i < 2; i++) {
      Line line = new Line();
      line.order = order;
      line.parent = order;
      line.owner = order;
      line.previous = i == 0 ? null : order.lines.get(0);
      order.lines.add(line);
    }
    order.lines.getFirst().next = order.lines.getLast();

    assertThat(((Order) afterRun(order)).password).isEqualTo(SECRET);
    assertThat(column(order, Plaintext.REFUSE).toText(order)).startsWith("lk:");
    assertThat(FieldCodec.of(Order.class).write(order))
        .asString(UTF_8)
        .isEqualTo("{\"lines\":[{\"number\":0},{\"number\":0}],\"password\":\"hunter2\"}");
    assertThat(log.getAll()).doesNotContain("Column account.login");
  }

  record WithBits(String user, @JsonIgnore String password, @JsonIgnore BitSet other) {}

  static class Unreadable {
    final String text;

    Unreadable(int one, int other) {
      text = SECRET + one + other;
    }
  }

  record WithUnreadable(String user, @JsonIgnore String password, @JsonIgnore Unreadable other) {}

  static class Untyped {
    public String user = "ann";
    @JsonIgnore Object other;

    static Untyped of(Object other) {
      Untyped value = new Untyped();
      value.other = other;
      return value;
    }
  }

  record Versioned(String user, @JsonIgnore Versioned other) {}

  interface Credentials {}

  record Password(String user, @JsonIgnore String other) implements Credentials {}

  record Narrowed(@JsonDeserialize(as = Password.class) Credentials credentials) {}

  static class Beside {
    public String user = "ann";
    @JsonIgnore String other = "";

    @JsonAnySetter
    void set(String name, Object value) {}
  }

  static Stream<Object> unstorable() {
    Beside beside = new Beside();
    beside.other = SECRET;
    return Stream.of(
        new WithBits("ann", SECRET, BitSet.valueOf(new long[] {5})),
        new WithUnreadable("ann", SECRET, new Unreadable(1, 2)),
        Untyped.of(SECRET),
        Untyped.of(new byte[] {1}),
        Untyped.of(new Login("bob", SECRET)),
        Untyped.of(Map.of("lock", new ReentrantLock(), "password", SECRET)),
        new Versioned("ann", new Versioned(SECRET, null)),
        new Narrowed(new Password("ann", SECRET)),
        beside);
  }

  @ParameterizedTest
  @MethodSource("unstorable")
  void refusesASaveAndARunThatWouldDropData(Object value) {
    ValueCipher<Object> column = column(value, Plaintext.REFUSE);
    FieldCodec<Object> ignoring = column.codec().withoutIgnored();

    assertThatIllegalArgumentException()
        .isThrownBy(() -> column.toText(value))
        .withMessageContainingAll(".other would be lost", "remove the annotation", "transient")
        .withMessageNotContaining(SECRET);
    assertThatIllegalStateException()
        .isThrownBy(() -> afterRun(value))
        .withMessageContaining(".other would be lost");
    assertThat(column.comparing().isSame(ignoring.copy(value), value))
        .as("a change that is missed is not refused")
        .isFalse();
  }

  @ParameterizedTest
  @MethodSource("unstorable")
  void dropsDataInTheModeWriteAsThePlainColumnDid(Object value) {
    ValueCipher<Object> writing = column(value, Plaintext.WRITE);
    JsonMapper twin = JsonMapper.shared();

    assertThat(twin.readTree(writing.toText(value))).isEqualTo(twin.valueToTree(value));
    assertThat(writing.comparing().isSame(writing.copy(value), value)).isTrue();
  }

  @Test
  void passesDataThatItCannotStoreToAConverter() {
    FormerCipher keeping =
        OldCipher.converter("Old", it -> (String) ((Untyped) it).other, Untyped::of);
    Untyped value = Untyped.of(SECRET);

    assertThat(column(value, Plaintext.WRITE).withFormer(keeping).toText(value)).isEqualTo(SECRET);
  }

  record Service(String url, Lock lock) {}

  record Parent(String name, List<Object> children) {}

  static Stream<UnaryOperator<Object>> withoutData() {
    return Stream.of(
        _ -> new ReentrantLock(),
        _ -> new Object(),
        _ -> LoggerFactory.getLogger("shop"),
        _ -> LogFactory.getLog("shop"),
        _ -> java.util.logging.Logger.getLogger("shop"),
        _ -> JsonMapper.shared(),
        _ -> Clock.systemUTC(),
        _ -> new Service("https://example.com", new ReentrantLock()),
        _ -> Map.of("ann", new ReentrantLock()),
        _ -> new ArrayList<>(),
        owner -> (Supplier<Object>) () -> owner,
        owner -> owner,
        List::of,
        owner -> new Parent("name", List.of(new Login("bob", ""), owner)));
  }

  @ParameterizedTest
  @MethodSource("withoutData")
  void dropsAnythingElseWithoutAWordOrAChange(UnaryOperator<Object> filling, CapturedOutput log) {
    Untyped value = new Untyped();
    ValueCipher<Object> column = column(value, Plaintext.REFUSE);
    Object snapshot = column.copy(value);
    value.other = filling.apply(value);

    assertThat(column.fromText(column.toText(value)))
        .usingRecursiveComparison()
        .isEqualTo(snapshot);
    assertThat(afterRun(value)).usingRecursiveComparison().isEqualTo(snapshot);
    assertThat(column.comparing().isSame(snapshot, value)).isTrue();
    assertThat(log.getAll()).doesNotContain("account.login");
  }

  static class WriteOnly {
    public String user = "ann";

    @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
    String password = "";
  }

  static class AsAdvised {
    public String user = "ann";
    private String password;

    @JsonIgnore
    public String getPassword() {
      return password;
    }

    @JsonProperty
    public void setPassword(String password) {
      this.password = password;
    }
  }

  @Test
  void advisesAnnotationsForAWriteOnlyFieldThatStillBindARequest() {
    JsonMapper web = JsonMapper.shared();
    String request = "{\"user\":\"bob\",\"password\":\"hunter2\"}";
    WriteOnly refused = web.readValue(request, WriteOnly.class);
    AsAdvised advised = web.readValue(request, AsAdvised.class);
    ValueCipher<Object> column = column(advised, Plaintext.REFUSE);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> column(refused, Plaintext.REFUSE).toText(refused))
        .withMessageContaining("@JsonIgnore on its getter and @JsonProperty on its setter")
        .withMessageNotContaining("transient");
    AsAdvised read = (AsAdvised) column.fromText(column.toText(advised));
    assertThat(read.getPassword()).isEqualTo(SECRET);
    assertThat(web.writeValueAsString(read)).isEqualTo("{\"user\":\"bob\"}");
  }

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  static class Positional {
    @JsonIgnore String password;
    String user;
  }

  record Retyped(String user, @JsonIgnore LocalDate since) {}

  @Test
  void readsRowsThatHaveSomethingElseInThePlaceOfTheField() {
    assertThat(FieldCodec.of(Positional.class).read("[\"ann\"]".getBytes(UTF_8)))
        .extracting("user", "password")
        .containsExactly("ann", null);
    assertThat(
            FieldCodec.of(Retyped.class).read("{\"user\":\"ann\",\"since\":\"?\"}".getBytes(UTF_8)))
        .isEqualTo(new Retyped("ann", null));
  }

  @Test
  void doesNotTurnTheFieldIntoAnEntryOfAMap() {
    assertThat(FieldCodec.of(Map.class).write(Map.of("a", new Login("ann", SECRET))))
        .asString(UTF_8)
        .doesNotContain(SECRET);
    Extensible extensible = new Extensible();
    extensible.password = SECRET;
    assertThat(FieldCodec.of(Extensible.class).write(extensible))
        .as("an instance that ignores the field would pass it to the setter")
        .asString(UTF_8)
        .isEqualTo("{\"a\":1}");
    assertThatIllegalStateException()
        .isThrownBy(() -> afterRun(extensible))
        .withMessageContaining("Extensible.password would be lost");
  }

  /** As jsonschema2pojo generates it. */
  static class Generated {
    public String user = "ann";
    @JsonIgnore String password;
    @JsonIgnore private final Map<String, Object> additionalProperties = new HashMap<>();

    @JsonAnyGetter
    public Map<String, Object> getAdditionalProperties() {
      return additionalProperties;
    }

    @JsonAnySetter
    public void setAdditionalProperty(String name, Object value) {
      additionalProperties.put(name, value);
    }
  }

  record Mixed(Generated generated, Login login) {}

  @Test
  void addsNoNameThatASetterForUnknownNamesWouldReceive() {
    Generated generated = new Generated();
    generated.setAdditionalProperty("a", 1);
    generated.password = SECRET;

    assertThat(FieldCodec.of(Mixed.class).write(new Mixed(generated, new Login("bob", "kept"))))
        .asString(UTF_8)
        .isEqualTo(
            "{\"generated\":{\"user\":\"ann\",\"a\":1},"
                + "\"login\":{\"user\":\"bob\",\"password\":\"kept\"}}");
  }

  static class Cached {
    public String user = "ann";
    String cache;

    @java.beans.Transient
    public String getCache() {
      return cache;
    }
  }

  record CachedRecord(
      @JsonIgnore String password, @JsonIgnore @java.beans.Transient String cache, Cached cached) {}

  @Test
  void leavesOutAFieldWithAGetterOrOfARecordAsAdvised() {
    Cached cached = new Cached();
    cached.cache = "derived";

    assertThat(
            FieldCodec.of(CachedRecord.class)
                .writeFaithfully(new CachedRecord(SECRET, "derived", cached)))
        .asString(UTF_8)
        .contains(SECRET)
        .doesNotContain("cache\"", "derived");
  }

  static class Stamped {
    public String user = "";
    @JsonIgnore UUID instance = UUID.randomUUID();
  }

  @Test
  void noticesTheDefaultOfAConverterAlthoughItsIgnoredFieldVaries() {
    String old = new String(OLD_TEXT, UTF_8);
    FormerCipher swallowing =
        OldCipher.converter(
            "Old",
            any -> old,
            text -> {
              Stamped read = new Stamped();
              read.user = old.equals(text) ? "ann" : "";
              return read;
            });
    ValueCipher<Object> column = column(new Stamped(), Plaintext.ACCEPT).withFormer(swallowing);

    assertThat(column.read(column.reencryption(OLD_TEXT, TEXT).get(), TEXT))
        .hasFieldOrPropertyWithValue("user", "ann");
    assertThatIllegalStateException()
        .isThrownBy(() -> column.reencryption("b2YgYW5vdGhlciBrZXk=".getBytes(UTF_8), TEXT))
        .withMessageContaining("also returns for damaged text");
  }

  static class SetOnly extends Open {
    @JsonIgnore
    @Override
    public String getPassword() {
      return password;
    }

    @JsonProperty
    public void setPassword(String password) {
      this.password = password;
    }
  }

  static class Flagged {
    @JsonIgnore boolean isAdmin;

    public boolean isAdmin() {
      return isAdmin;
    }

    public void setAdmin(boolean admin) {
      isAdmin = admin;
    }
  }

  static class Converted {
    @JsonIgnore List<String> tags = List.of();

    @JsonProperty
    public String getTags() {
      return String.join(",", tags);
    }

    @JsonProperty
    public void setTags(String text) {
      tags = List.of(text.split(",", -1));
    }
  }

  static Stream<Object> storedByAccessors() {
    Flagged flagged = new Flagged();
    flagged.isAdmin = true;
    Converted converted = new Converted();
    converted.tags = List.of("a", "b");
    return Stream.of(withPassword(new SetOnly()), flagged, converted);
  }

  @ParameterizedTest
  @MethodSource("storedByAccessors")
  void keepsWhatJacksonStoresDespiteTheAnnotation(Object value) {
    FieldCodec<Object> codec = FieldCodec.of(value.getClass());
    FieldCodec<Object> ignoring = codec.withoutIgnored();

    assertThat(
            List.of(
                codec.read(codec.writeFaithfully(value)),
                codec.read(ignoring.write(value)),
                ignoring.read(codec.write(value))))
        .allSatisfy(read -> assertThat(read).usingRecursiveComparison().isEqualTo(value));
  }

  @Test
  void writesThroughAConverterWhatThatConverterKeeps() {
    Login login = new Login("ann", SECRET);
    JsonMapper json = JsonMapper.shared();
    FormerCipher dropping =
        OldCipher.converter(
            "Json", json::writeValueAsString, text -> json.readValue(text, Login.class));
    FormerCipher keeping =
        OldCipher.converter(
            "Colon", value -> ((Login) value).password(), password -> new Login("ann", password));
    ValueCipher<Object> writing = column(login, Plaintext.WRITE);
    byte[] ciphertext = column(login, Plaintext.REFUSE).toText(login).getBytes(UTF_8);

    assertThat(writing.withFormer(dropping).toText(login)).isEqualTo("{\"user\":\"ann\"}");
    assertThatIllegalStateException()
        .isThrownBy(() -> writing.withFormer(dropping).decrypt(ciphertext, TEXT))
        .withMessageContaining("Login.password has a value that would be lost");
    assertThat(writing.withFormer(keeping).toText(login)).isEqualTo(SECRET);
    assertThat(writing.withFormer(keeping).decrypt(ciphertext, TEXT))
        .asString(UTF_8)
        .isEqualTo(SECRET);
  }

  /** Moves a row for which a converter returns this value. */
  private Object afterRun(Object value) {
    String old = new String(OLD_TEXT, UTF_8);
    FormerCipher converter =
        OldCipher.converter("Old", any -> old, text -> old.equals(text) ? value : null);
    byte[] moved =
        column(value, Plaintext.ACCEPT).withFormer(converter).reencryption(OLD_TEXT, TEXT).get();
    return column(value, Plaintext.REFUSE).read(moved, TEXT);
  }

  private ValueCipher<Object> column(Object example, Plaintext mode) {
    ColumnCiphers ciphers = ColumnCiphers.of(keys.registry());
    Context context = Context.of(ciphers.keys(RotatingKeyset.ID.name()), "account", "login");
    return ciphers.cipher(
        "account.login", example.getClass(), List.of(context), Conventions.JDBC, mode);
  }
}
