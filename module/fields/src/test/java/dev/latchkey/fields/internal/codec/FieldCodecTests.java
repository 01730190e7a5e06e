package dev.latchkey.fields.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.net.HttpCookie;
import java.net.URI;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Calendar;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** If two values are taken for the same, a change is not saved, or a loss is not noticed. */
@SuppressWarnings("JavaUtilDate") // the types of attributes
class FieldCodecTests {

  record Card(String number, int attempts) {}

  record Wallet(List<Card> cards) {}

  record Hidden(int number, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String pin) {}

  /** Without {@code equals}, and it refers to itself. */
  static class Node {
    final Object value;
    final Node next = this;

    Node(Object value) {
      this.value = value;
    }
  }

  static final class Leaf extends Node {
    Leaf(Object value) {
      super(value);
    }
  }

  static Stream<IntFunction<Object>> values() {
    return Stream.of(
        Leaf::new,
        n -> List.of(0, new Node(n)),
        n -> Collections.nCopies(n, 0),
        n -> Set.of(0, n),
        n -> Set.of(new Node(0), new Node(n)),
        n -> Set.copyOf(List.of(1, n)),
        n -> Map.of(0, new Node(n)),
        n -> Map.of(new Node(n), 0),
        n -> Map.of(new Node(0), n),
        n -> Optional.of(new Node(n)),
        n -> new AtomicReference<>(new Node(n)),
        n -> new Object[] {new Node(n)},
        n -> new int[] {n},
        n -> new AtomicInteger(n),
        n -> Pattern.compile("a{" + n + "}"),
        n -> BigDecimal.ONE.setScale(n),
        n -> new Time(n),
        n -> new Date(n),
        n -> Timestamp.from(Instant.EPOCH.plusNanos(n)),
        n -> new Calendar.Builder().setInstant(n).build(),
        n -> JsonMapper.shared().readTree("[" + n + "]"));
  }

  @ParameterizedTest
  @MethodSource("values")
  void noticesEveryDifferenceAndNoOther(IntFunction<Object> value) {
    assertThat(difference(value.apply(1), value.apply(1))).isNull();
    assertThat(difference(value.apply(1), value.apply(2))).isNotNull();
    assertThat(difference(value.apply(2), value.apply(1))).isNotNull();
    assertThat(difference(value.apply(1), "1")).isNotNull();
    assertThat(difference(value.apply(1), null).changesMeaning()).isTrue();
  }

  private static Difference difference(Object saved, Object read) {
    return ValueComparison.of(saved, read, JsonMapper.shared());
  }

  record Name(String text) {

    @Override
    public boolean equals(Object other) {
      return other instanceof Name name && text.equalsIgnoreCase(name.text);
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  /** Its order in a set differs between copies. */
  static class Tag {
    int number;
  }

  record Tags(Set<Tag> all) {}

  private static Tags tags(int count) {
    Set<Tag> all = new HashSet<>();
    for (int n = 0; n < count; n++) {
      Tag tag = new Tag();
      tag.number = n;
      all.add(tag);
    }
    return new Tags(all);
  }

  @Test
  void comparesWhatWouldBeStored() {
    assertThat(FieldCodec.of(Name.class).isSame(new Name("a"), new Name("A"))).isFalse();
    assertThat(FieldCodec.of(Name.class).isSame(new Name("a"), new Name("a"))).isTrue();
    assertThat(FieldCodec.of(Tags.class).isSame(tags(20), tags(20))).isTrue();
    assertThat(FieldCodec.of(Tags.class).isSame(tags(20), tags(21))).isFalse();
    assertThat(
            FieldCodec.of(Map.class).isSame(Map.of("n", 7.5), Map.of("n", new BigDecimal("7.50"))))
        .isTrue();
    FieldCodec<Object> ordered = FieldCodec.of(LinkedHashSet.class);
    assertThat(
            ordered.isSame(new LinkedHashSet<>(List.of(1, 2)), new LinkedHashSet<>(List.of(2, 1))))
        .isFalse();
  }

  /** It is stored like the earlier one, but only a write can refuse it. */
  @Test
  void takesAValueThatWouldBeRefusedForChanged() {
    assertThat(FieldCodec.of(Hidden.class).isSame(new Hidden(1, null), new Hidden(1, "1234")))
        .isFalse();
  }

  @Test
  void copiesAValueOnlyIfTheCopyIsTheSame() {
    byte[] bytes = {1, 2};

    assertThat(FieldCodec.<byte[]>of(byte[].class).copy(bytes)).isEqualTo(bytes).isNotSameAs(bytes);
    assertThat(FieldCodec.of(Hidden.class).copy(new Hidden(1, "1234"))).isNull();
    assertThat(FieldCodec.of(Node.class).copy(new Node(1))).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        int.class,
        String.class,
        BigDecimal.class,
        Instant.class,
        URI.class,
        UUID.class,
        Locale.class,
        Currency.class,
        Thread.State.class,
        Card.class
      })
  void knowsTypesWhoseValuesCannotChange(Class<?> type) {
    assertThat(FieldCodec.of(type).isImmutable()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        byte[].class,
        String[].class,
        LocalDate[].class,
        DayOfWeek[].class,
        Number.class,
        CharSequence.class,
        HttpCookie.class,
        Object.class,
        StringBuilder.class,
        Date.class,
        List.class,
        Wallet.class,
        Node.class
      })
  void expectsOtherValuesToChange(Class<?> type) {
    assertThat(FieldCodec.of(type).isImmutable()).isFalse();
  }

  @Test
  void supportsOnlyTypesThatCanBeRead() {
    assertThat(FieldCodec.of(Card.class).isSupported()).isTrue();
    assertThat(FieldCodec.of(Instant.class).isSupported()).isTrue();
    assertThat(FieldCodec.of(Runnable.class).isSupported()).isFalse();
    assertThat(FieldCodec.of(Object.class).isSupported()).isFalse();
  }

  @Test
  void writesWholeSurrogatePairsAndTheMillisecondsOfReleasedTimestamps() {
    assertThat(FieldCodec.of(String.class).writeFaithfully("🔑")).asString(UTF_8).isEqualTo("🔑");
    assertThat(FieldCodec.of(Timestamp.class).write(new Timestamp(1000)))
        .asString(UTF_8)
        .isEqualTo("\"1970-01-01T00:00:01.000Z\"");
  }
}
