package dev.latchkey.jpa.twin;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The kinds of values that an attribute can have. Text contains {@link #SECRET}. */
@SuppressWarnings("JavaUtilDate") // the type of an attribute
enum Kind {
  TEXT("String", false),
  BYTES("byte[]", false),
  INTEGER("Integer", false),
  LONG("Long", false),
  DECIMAL("java.math.BigDecimal", false),
  BOOLEAN("Boolean", false),
  ENUM("java.time.DayOfWeek", false),
  UUID("java.util.UUID", false),
  DAY("java.time.LocalDate", false),
  INSTANT("java.time.Instant", false),
  PRIMITIVE("Integer", false),
  CHARACTER("Character", false),
  BYTE("Byte", false),
  SHORT("Short", false),
  BIG_INTEGER("java.math.BigInteger", false),
  FLOAT("Float", false),
  DOUBLE("Double", false),
  LOCAL_TIME("java.time.LocalTime", false),
  LOCAL_DATE_TIME("java.time.LocalDateTime", false),
  OFFSET_TIME("java.time.OffsetTime", false),
  OFFSET_DATE_TIME("java.time.OffsetDateTime", false),
  ZONED_DATE_TIME("java.time.ZonedDateTime", false),
  DURATION("java.time.Duration", false),
  YEAR("java.time.Year", false),
  ZONE("java.time.ZoneId", false),
  LOCALE("java.util.Locale", false),
  CURRENCY("java.util.Currency", false),
  DATE("java.util.Date", false),
  SQL_DATE("java.sql.Date", false),
  SQL_TIME("java.sql.Time", false),
  TIMESTAMP("java.sql.Timestamp", false),
  CALENDAR("java.util.Calendar", false),
  CHARACTERS("char[]", false),
  NUMBERS("int[]", false),
  DAYS("java.time.LocalDate[]", false),
  LIST("java.util.List<String>", true),
  SET("java.util.Set<String>", true),
  COLLECTION("java.util.Collection<String>", true),
  MAP("java.util.Map<String, Object>", true),
  RECORD("Card", true),
  RECORD_WITH_A_LIST("Deck", true),
  BEAN("Profile", true);

  static final String SECRET = "secret";

  /** The application's own types, which only its class loader knows. */
  static final List<String> SOURCES =
      List.of(
          "public record Card(String number, int attempts) {}",
          """
          public record Deck(java.util.List<Card> cards) {
            public static Deck of(String number) {
              return new Deck(new java.util.ArrayList<>(java.util.List.of(new Card(number, 0))));
            }
            public void add(int attempts) { cards.add(new Card("secret", attempts)); }
            public static class Copies extends org.hibernate.type.descriptor.java.MutableMutabilityPlan<Deck> {
              protected Deck deepCopyNotNull(Deck deck) { return new Deck(new java.util.ArrayList<>(deck.cards)); }
            }
          }""",
          """
          public class Profile {
            private String name;
            private String note;
            @com.fasterxml.jackson.annotation.JsonIgnore private transient String upper;
            public String getName() { return name; }
            public void setName(String name) { this.name = name; upper = null; }
            public String getNote() { return note == null ? "" : note; }
            public String toString() {
              upper = upper == null ? name.toUpperCase() : upper;
              return upper + getNote();
            }
            public boolean equals(Object other) {
              return other instanceof Profile profile && name.equals(profile.name);
            }
          }""");

  final String type;

  /** Whether Hibernate stores it as JSON if it is not encrypted. */
  final boolean isJson;

  Kind(String type, boolean isJson) {
    this.type = type;
    this.isJson = isJson;
  }

  /** Prefers the kinds from {@link #DATE} on, most of which can change in place. */
  static Kind random(Random random) {
    int first = random.nextInt(3) == 0 ? List.of(values()).indexOf(DATE) : 0;
    return values()[random.nextInt(first, values().length)];
  }

  /** The type of its field. Its accessors have {@link #type}. */
  String declared() {
    return this == PRIMITIVE ? "int" : type;
  }

  /** Whether equal values are written alike, which a search needs. */
  boolean isSearchable() {
    return this != SET && this != COLLECTION && this != MAP;
  }

  /**
   * A new object for the value with this number.
   *
   * @param isExact whether it has the classes with which JSON is read back. Otherwise Hibernate
   *     takes a plain attribute for changed at every flush.
   */
  Object value(int n, Class<?> declared, boolean isExact) throws ReflectiveOperationException {
    String text = SECRET + " ü'" + n;
    ZonedDateTime time = ZonedDateTime.of(2024, 2, 29, 12, 30, n, 0, ZoneOffset.UTC);
    return switch (this) {
      case TEXT -> n == 0 ? "" : text;
      case BYTES -> new byte[] {(byte) n, 0, -1};
      case INTEGER, PRIMITIVE -> n - 1;
      case LONG -> n * 3_000_000_000L;
      case DECIMAL -> BigDecimal.valueOf(1995L * n, 2);
      case BOOLEAN -> n % 2 == 0;
      case ENUM -> DayOfWeek.of(n + 1);
      case UUID -> new java.util.UUID(7, n);
      case DAY -> LocalDate.ofEpochDay(n);
      case INSTANT -> Instant.ofEpochSecond(1_700_000_000, 1000L * n);
      case CHARACTER -> (char) ('α' + n); // letters that differ in every collation
      case BYTE -> (byte) (n - 1);
      case SHORT -> (short) (n * 10_000);
      case BIG_INTEGER -> BigInteger.TEN.pow(10 * n);
      case FLOAT -> n / 4f;
      case DOUBLE -> n / 3d;
      case LOCAL_TIME -> time.toLocalTime();
      case LOCAL_DATE_TIME -> time.toLocalDateTime();
      case OFFSET_TIME -> time.toOffsetDateTime().toOffsetTime();
      case OFFSET_DATE_TIME -> time.toOffsetDateTime();
      case ZONED_DATE_TIME -> time;
      case DURATION -> Duration.ofMillis(1500L * n);
      case YEAR -> Year.of(2000 + n);
      case ZONE -> n == 0 ? ZoneId.of("Europe/Rome") : ZoneOffset.ofHours(n);
      case LOCALE -> List.of(Locale.US, Locale.GERMAN, Locale.TAIWAN, Locale.UK).get(n);
      case CURRENCY -> Currency.getInstance(List.of("EUR", "USD", "JPY", "CHF").get(n));
      case DATE -> new Date(1_700_000_000_000L + n);
      case SQL_DATE -> java.sql.Date.valueOf(LocalDate.ofEpochDay(n));
      case SQL_TIME -> Time.valueOf(time.toLocalTime());
      case TIMESTAMP -> Timestamp.from(time.toInstant().plusNanos(1000L * n));
      case CALENDAR -> new Calendar.Builder().setInstant(1_700_000_000_000L + n).build();
      case CHARACTERS -> text.toCharArray();
      case NUMBERS -> new int[] {n, 7};
      case RECORD_WITH_A_LIST -> declared.getMethod("of", String.class).invoke(null, text);
      case DAYS -> new LocalDate[] {LocalDate.ofEpochDay(n), LocalDate.EPOCH};
      case LIST -> new ArrayList<>(List.of(text, "a"));
      case SET -> new HashSet<>(Set.of(text, "a"));
      case COLLECTION ->
          n % 2 == 0 || isExact
              ? new ArrayList<>(List.of(text))
              : new LinkedHashSet<>(List.of(text));
      case MAP ->
          new HashMap<>(Map.of("text", text, "number", isExact ? (Object) n : (Object) (long) n));
      case RECORD -> declared.getConstructor(String.class, int.class).newInstance(text, n);
      case BEAN -> {
        Object bean = declared.getConstructor().newInstance();
        changeInPlace(bean, n);
        yield bean;
      }
    };
  }

  /** Changes the object itself, if it can be changed. */
  @SuppressWarnings("unchecked") // as declared
  void changeInPlace(Object value, int n) throws ReflectiveOperationException {
    switch (this) {
      case BYTES -> ((byte[]) value)[1]++;
      case CALENDAR -> ((Calendar) value).add(Calendar.SECOND, 1);
      case CHARACTERS -> ((char[]) value)[0]++;
      case NUMBERS -> ((int[]) value)[1]++;
      case RECORD_WITH_A_LIST -> value.getClass().getMethod("add", int.class).invoke(value, n);
      case DATE, SQL_TIME, TIMESTAMP -> ((Date) value).setTime(((Date) value).getTime() + 1000);
      case DAYS -> ((LocalDate[]) value)[0] = LocalDate.ofEpochDay(100 + n);
      case LIST, SET, COLLECTION -> {
        Collection<String> values = (Collection<String>) value;
        values.add("x" + values.size());
      }
      case MAP -> ((Map<String, Object>) value).put("text", SECRET + n);
      case BEAN -> value.getClass().getMethod("setName", String.class).invoke(value, SECRET + n);
      default -> {}
    }
  }

  /** What an application sees in a value, without the classes of numbers and collections. */
  static String show(Object value) {
    if (value instanceof Object[] values) {
      return Arrays.stream(values).map(Kind::show).toList().toString();
    }
    if (value != null && value.getClass().isArray()) {
      return show(
          IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList());
    }
    if (value instanceof Set<?> values) {
      return values.stream().map(Kind::show).sorted().toList().toString();
    }
    if (value instanceof Collection<?> values) {
      return show(values.toArray());
    }
    if (value instanceof Map<?, ?> values) {
      return new TreeMap<>(values).toString();
    }
    if (value instanceof Calendar calendar) {
      return show(calendar.getTime()) + " " + calendar.getTimeZone().getID();
    }
    if (value instanceof Timestamp time && time.getNanos() % 1_000_000 != 0) {
      return time.toInstant().toString();
    }
    return value instanceof Date date ? "@" + date.getTime() : String.valueOf(value);
  }
}
