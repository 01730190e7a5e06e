package dev.latchkey.jpa.rollout;

import static dev.latchkey.fields.annotation.Plaintext.ACCEPT;

import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.EnumeratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;

/** An entity with every supported type, before and after its attributes are encrypted. */
@SuppressWarnings("JavaUtilDate") // applications have such attributes
final class AllTypes {

  private static final List<String> PIECES =
      List.of("a", "Z", "7", " ", "é", "漢", "😀", "\"", "'", "\\", ",", "{", "null", "1.0");

  private AllTypes() {}

  enum Plan {
    FREE,
    MONTHLY,
    YEARLY
  }

  enum Grade {
    LOW(2),
    HIGH(0),
    TOP(1);

    @EnumeratedValue final int code;

    Grade(int code) {
      this.code = code;
    }
  }

  record Address(String street, int floor, BigDecimal rent) {}

  @Entity
  @Table(name = "all_types")
  static class Before {
    @Id Long id;
    String text;
    @Lob String document;
    byte[] bytes;
    @Lob byte[] scan;
    Character letter;
    char[] letters;
    Boolean flag;
    Byte tiny;
    Short small;
    int amount;
    Long big;
    BigInteger huge;
    BigDecimal price;
    Float ratio;
    Double measure;
    UUID token;
    Plan ordinal;

    @Enumerated(EnumType.STRING)
    Plan named;

    Grade coded;
    LocalDate localDay;
    LocalTime localClock;
    LocalDateTime localMoment;
    Instant instant;
    OffsetDateTime offsetMoment;
    ZonedDateTime zonedMoment;
    OffsetTime offsetClock;
    Date utilDate;
    java.sql.Date sqlDate;
    Time sqlTime;
    Timestamp sqlTimestamp;
    Calendar calendar;
    Duration duration;
    Year vintage;
    ZoneId zoneId;
    Locale locale;
    Currency currency;

    @JdbcTypeCode(SqlTypes.JSON)
    Address address;

    List<String> tags;
  }

  @Entity
  @Table(name = "all_types")
  static class After {
    @Id Long id;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    String text;

    @Lob
    @Encrypted(value = "customers", plaintext = ACCEPT)
    String document;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    byte[] bytes;

    @Lob
    @Encrypted(value = "customers", plaintext = ACCEPT)
    byte[] scan;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Character letter;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    char[] letters;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Boolean flag;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Byte tiny;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Short small;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    int amount;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Long big;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    BigInteger huge;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    BigDecimal price;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Float ratio;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Double measure;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    UUID token;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Plan ordinal;

    @Enumerated(EnumType.STRING)
    @Encrypted(value = "customers", plaintext = ACCEPT)
    Plan named;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Grade coded;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    LocalDate localDay;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    LocalTime localClock;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    LocalDateTime localMoment;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Instant instant;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    OffsetDateTime offsetMoment;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    ZonedDateTime zonedMoment;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    OffsetTime offsetClock;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Date utilDate;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    java.sql.Date sqlDate;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Time sqlTime;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Timestamp sqlTimestamp;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Calendar calendar;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Duration duration;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Year vintage;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    ZoneId zoneId;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Locale locale;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    Currency currency;

    @JdbcTypeCode(SqlTypes.JSON)
    @Encrypted(value = "customers", plaintext = ACCEPT)
    Address address;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    List<String> tags;
  }

  static Before row(long id, Random random) {
    Instant instant =
        Instant.ofEpochSecond(
            random.nextLong(-300_000_000L, 2_100_000_000L), random.nextInt(1_000_000) * 1_000L);
    ZonedDateTime here = instant.atZone(ZoneId.systemDefault());
    ZoneOffset offset = ZoneOffset.ofTotalSeconds(random.nextInt(-20, 20) * 1_800);
    Before row = new Before();
    row.id = id;
    row.text = text(random);
    row.document = id == 1 ? "12345" : text(random).repeat(100);
    row.bytes = bytes(random);
    row.scan = bytes(random);
    row.letter = "a7é\"".charAt(random.nextInt(4));
    row.letters = text(random).toCharArray();
    row.flag = random.nextBoolean();
    row.tiny = (byte) random.nextInt();
    row.small = (short) random.nextInt();
    row.amount = random.nextInt();
    row.big = random.nextLong();
    row.huge = new BigInteger(100, random);
    row.price = BigDecimal.valueOf(random.nextLong(), 2);
    row.ratio = random.nextInt(100_000) / 100f;
    row.measure = random.nextGaussian() * Math.pow(10, random.nextInt(-20, 20));
    row.token = UUID.nameUUIDFromBytes(bytes(random));
    row.ordinal = Plan.values()[random.nextInt(3)];
    row.named = Plan.values()[random.nextInt(3)];
    row.coded = Grade.values()[random.nextInt(3)];
    row.localDay = here.toLocalDate();
    row.localClock = here.toLocalTime().withNano(0);
    row.localMoment = here.toLocalDateTime();
    row.instant = instant;
    row.offsetMoment = instant.atOffset(offset);
    row.zonedMoment = instant.atZone(offset);
    row.offsetClock = row.localClock.atOffset(offset);
    row.utilDate = Date.from(instant);
    row.sqlDate = java.sql.Date.valueOf(row.localDay);
    row.sqlTime = Time.valueOf(row.localClock);
    row.sqlTimestamp = Timestamp.from(instant);
    row.calendar = GregorianCalendar.from(here);
    row.duration = id == 1 ? Duration.ofSeconds(90) : Duration.ofNanos(random.nextLong());
    row.vintage = Year.from(here);
    row.zoneId = random.nextBoolean() ? offset : ZoneId.of("Asia/Tokyo");
    row.locale = random.nextBoolean() ? Locale.GERMANY : Locale.FRENCH;
    row.currency = Currency.getInstance(random.nextBoolean() ? "EUR" : "JPY");
    row.address = new Address(text(random), random.nextInt(), row.price);
    row.tags = List.of(text(random), "1, 2", text(random));
    return row;
  }

  private static String text(Random random) {
    return Stream.generate(() -> PIECES.get(random.nextInt(PIECES.size())))
        .limit(random.nextInt(1, 12))
        .collect(Collectors.joining());
  }

  /** They never begin like a ciphertext, which would be refused. */
  private static byte[] bytes(Random random) {
    byte[] bytes = new byte[random.nextInt(1, 100)];
    random.nextBytes(bytes);
    bytes[0] &= (byte) 0xFE;
    return bytes;
  }
}
