package dev.latchkey.releases.fields;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.releases.fields.Values.Address;
import dev.latchkey.releases.fields.Values.Tier;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.SecondaryTable;
import jakarta.persistence.Table;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/** The JPA entities of the recordings. Each one starts with the values that were recorded. */
public final class Entities {

  private static final String KEYSET = "customers";

  private Entities() {}

  public static List<Object> all() {
    return List.of(
        new Typed(),
        new Bound(),
        new Card(),
        new Voucher(),
        new Manager(),
        new Invoice(),
        new Quoted(),
        new Indexed());
  }

  @Entity(name = "Typed")
  @SecondaryTable(name = "typed_details")
  static class Typed {
    @Id Long id = 1L;

    @Encrypted(KEYSET)
    String text = Values.TEXT;

    @Encrypted(KEYSET)
    @Nullable String absent;

    @Encrypted(KEYSET)
    byte[] bytes = {0, 1, -1, 127};

    @Encrypted(KEYSET)
    boolean flag = true;

    @Encrypted(KEYSET)
    int amount = -42;

    @Encrypted(KEYSET)
    Long large = Long.MAX_VALUE;

    @Encrypted(KEYSET)
    Double ratio = 1.0e-7;

    @Encrypted(KEYSET)
    BigDecimal price = new BigDecimal("1234.500");

    @Encrypted(KEYSET)
    UUID reference = Values.ID;

    @Encrypted(KEYSET)
    Instant seenAt = Values.INSTANT;

    @Encrypted(KEYSET)
    LocalDate born = LocalDate.of(1999, 12, 31);

    @Encrypted(KEYSET)
    LocalTime opens = LocalTime.of(7, 5);

    @Encrypted(KEYSET)
    LocalDateTime meets = LocalDateTime.of(2024, 2, 29, 12, 0);

    @Encrypted(KEYSET)
    OffsetDateTime paidAt = OffsetDateTime.parse("2024-02-29T12:00:01.5+05:30");

    @Encrypted(KEYSET)
    ZonedDateTime departs = ZonedDateTime.parse("2024-07-01T12:00:00+02:00[Europe/Berlin]");

    @Encrypted(KEYSET)
    Date legacyDate = Date.from(Values.INSTANT);

    @Encrypted(KEYSET)
    Duration lasts = Duration.ofMillis(90_061_001);

    @Encrypted(KEYSET)
    Tier tier = Tier.GOLD;

    @Encrypted(KEYSET)
    Address address = Values.ADDRESS;

    @Encrypted(KEYSET)
    List<String> tags = new ArrayList<>(List.of("b", "a"));

    @Encrypted(KEYSET)
    Map<String, BigDecimal> limits = Values.map();

    @Encrypted(KEYSET)
    @JdbcTypeCode(SqlTypes.VARBINARY)
    String binaryText = Values.TEXT;

    @Encrypted(KEYSET)
    @JdbcTypeCode(SqlTypes.VARBINARY)
    BigDecimal binaryPrice = new BigDecimal("0.10");

    @Encrypted(KEYSET)
    @JdbcTypeCode(SqlTypes.VARBINARY)
    Address binaryAddress = Values.ADDRESS;

    @Encrypted(KEYSET)
    @Column(table = "typed_details")
    String detail = "in a secondary table";

    @Embedded Contact contact = new Contact();
  }

  @Embeddable
  static class Contact {
    @Encrypted(KEYSET)
    String phone = "+1 555 0100";
  }

  @Entity(name = "Bound")
  static class Bound {
    @Id UUID id = Values.ID;

    @Column(updatable = false)
    String code = "Row-1";

    @Column(updatable = false)
    Long serial = 42L;

    @Encrypted(value = KEYSET, bindTo = "id")
    String byUuid = "bound to a UUID";

    @Encrypted(value = KEYSET, bindTo = "code")
    String byText = "bound to text";

    @Encrypted(value = KEYSET, bindTo = "serial")
    byte[] byLong = {4, 2};
  }

  @Entity(name = "Payment")
  @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
  abstract static class Payment {
    @Id Long id;

    @Encrypted(KEYSET)
    String payer = "declared by the parent";

    @Encrypted(value = KEYSET, bindTo = "id")
    String purpose = "bound by the parent";

    Payment(long id) {
      this.id = id;
    }
  }

  @Entity(name = "Card")
  static class Card extends Payment {
    @Encrypted(KEYSET)
    String pan = "4111111111111111";

    Card() {
      super(1);
    }
  }

  @Entity(name = "Voucher")
  static class Voucher extends Payment {
    @Encrypted(KEYSET)
    String secret = "XMAS";

    Voucher() {
      super(2);
    }
  }

  @Entity(name = "Employee")
  @Inheritance(strategy = InheritanceType.JOINED)
  static class Employee {
    @Id Long id = 1L;

    @Encrypted(KEYSET)
    BigDecimal salary = new BigDecimal("5000.00");
  }

  @Entity(name = "Manager")
  static class Manager extends Employee {
    @Encrypted(KEYSET)
    BigDecimal bonus = new BigDecimal("0.5");
  }

  @Entity(name = "Invoice")
  @Table(schema = "billing", name = "invoice")
  static class Invoice {
    @Id String id = "2026/1";

    @Encrypted(value = KEYSET, bindTo = "id")
    String iban = "DE02120300000000202051";
  }

  @Entity(name = "Quoted")
  @Table(name = "\"Order\"")
  static class Quoted {
    @Id Long id = 1L;

    @Encrypted(KEYSET)
    @Column(name = "\"Card Holder\"")
    String holder = "Alice";
  }

  @Entity(name = "Indexed")
  static class Indexed {
    @Id Long id = 1L;

    @Encrypted(
        value = KEYSET,
        index =
            @BlindIndex(
                attribute = "exactIndex",
                keyset = "exact",
                normalization = Normalization.NONE))
    String exact = Values.TEXT;

    @Encrypted(value = KEYSET, index = @BlindIndex(attribute = "unicodeIndex", keyset = "unicode"))
    String unicode = Values.TEXT;

    @Encrypted(
        value = KEYSET,
        index =
            @BlindIndex(
                attribute = "foldedIndex",
                keyset = "folded",
                normalization = Normalization.IGNORE_CASE))
    String folded = Values.TEXT;

    @Encrypted(value = KEYSET, index = @BlindIndex(attribute = "bornIndex", keyset = "unicode"))
    LocalDate born = LocalDate.of(1999, 12, 31);

    @Encrypted(value = KEYSET, index = @BlindIndex(attribute = "priceIndex", keyset = "unicode"))
    BigDecimal price = new BigDecimal("1234.500");

    byte @Nullable [] exactIndex;
    byte @Nullable [] unicodeIndex;
    byte @Nullable [] foldedIndex;
    byte @Nullable [] bornIndex;
    byte @Nullable [] priceIndex;
  }
}
