package dev.latchkey.jpa.column;

import static dev.latchkey.jpa.Application.follow;
import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Values are rounded by the mapping that is in effect, and as the database rounds them. */
@ExtendWith(OutputCaptureExtension.class)
class RoundingIntegrationTests {

  private static final BigDecimal EXACT = new BigDecimal("1.2345");

  @TempDir Path keys;

  @Embeddable
  record Money(@Encrypted("customers") @Column(scale = 2) BigDecimal amount) {}

  @MappedSuperclass
  static class Priced {
    @Id Long id = 1L;

    @Encrypted("customers")
    @Column(precision = 19, scale = 2)
    BigDecimal price = EXACT;
  }

  @Entity(name = "invoice")
  @AttributeOverride(name = "price", column = @Column(name = "price", precision = 19))
  static class Invoice extends Priced {
    Money own = new Money(EXACT);

    @AttributeOverride(name = "amount", column = @Column(name = "renamed"))
    Money renamed = new Money(EXACT);

    @AttributeOverride(name = "amount", column = @Column(name = "finer", scale = 3))
    Money finer = new Money(EXACT);

    @Encrypted("customers")
    @Column(scale = 2, columnDefinition = "numeric(19,4)")
    BigDecimal defined = EXACT;

    @Encrypted("customers")
    @Column(scale = 6)
    BigDecimal padded = EXACT;

    @Encrypted("customers")
    @Column(secondPrecision = 0)
    LocalDateTime paid = LocalDateTime.parse("2026-12-31T23:59:59.9");

    @Column(secondPrecision = 0)
    LocalDateTime paidPlain = paid;

    @Encrypted("customers")
    @Column(secondPrecision = 0)
    LocalTime closes = LocalTime.MAX;
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void dropsOnlyTheDeclaredDigitsAndWarnsOnce(Database database, CapturedOutput output) {
    Schema schema =
        database
            .create()
            .execute(
                """
    create table invoice (id bigint primary key, price text, amount text, renamed text,
      finer text, defined text, padded text, paid text, paid_plain timestamp(0), closes text)""");
    run(
        version(schema, keys, Invoice.class),
        application -> {
          Invoice second = new Invoice();
          second.id = 2L;
          application.save(new Invoice());
          application.save(second);

          Invoice read = application.find(Invoice.class, 1L);

          assertThat(List.of(read.price, read.renamed.amount(), read.defined)).containsOnly(EXACT);
          assertThat(read.own.amount()).isEqualTo("1.23");
          assertThat(read.finer.amount()).isEqualTo("1.235");
          assertThat(read.paid).isEqualTo(read.paidPlain);
          assertThat(read.closes).isEqualTo("23:59:59");
        });
    assertThat(output.getAll())
        .containsOnlyOnce(
            "amount was saved with fewer digits than it had, because its mapping declares scale = 2")
        .doesNotContain("padded was saved", "1.2345");
  }

  @Entity(name = "rate")
  static class StaleRate {
    @Id Long id;

    @Encrypted("customers")
    @Column(precision = 12, scale = 2)
    BigDecimal interest;

    @Encrypted("customers")
    Double factor;

    @Encrypted("customers")
    LocalDateTime agreed;
  }

  @Entity(name = "rate")
  static class Rate {
    @Id Long id = 1L;

    @Encrypted("customers")
    @Column(precision = 12, scale = 4)
    BigDecimal interest = new BigDecimal("0.04251");

    @Encrypted("customers")
    @Column(precision = 7, scale = 2)
    @JdbcTypeCode(SqlTypes.NUMERIC)
    Double factor = 1.239;

    @Encrypted("customers")
    @Column(secondPrecision = 3)
    LocalDateTime agreed = LocalDateTime.parse("2026-05-04T10:00:00.1231");
  }

  @Test
  void namesTheDigitsThatTheStatementsOfStartupWouldErase() {
    Schema schema =
        Database.POSTGRESQL
            .create()
            .execute(
                "create table rate (id bigint primary key, interest numeric(12,4),"
                    + " factor numeric(7,2), agreed timestamp(3))");

    assertThat(refusal(version(schema, keys, StaleRate.class)))
        .hasMessageContainingAll(
            "Before step 1: column rate.interest has the scale 4",
            "@Column(precision = 12, scale = 4)",
            "@Column(precision = 7, scale = 2) and @JdbcTypeCode(SqlTypes.NUMERIC)",
            "@Column(secondPrecision = 3)");

    LatchkeyException corrected = refusal(version(schema, keys, Rate.class));
    assertThat(corrected).hasMessageNotContaining("Before step");
    follow(corrected, schema);
    run(
        version(schema, keys, Rate.class),
        application -> {
          application.save(new Rate());

          assertThat(application.find(Rate.class, 1L))
              .extracting("interest", "factor", "agreed")
              .map(String::valueOf)
              .containsExactly("0.0425", "1.24", "2026-05-04T10:00:00.123");
        });
  }
}
