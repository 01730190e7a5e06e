package dev.latchkey.jpa.column;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.FieldCiphers;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.sql.Time;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.UpdateTimestamp;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;

/** An encrypted attribute keeps the scale and the precision that its column had. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class DeclaredLimitsTests {

  private static final Instant NOW = Instant.parse("2026-05-04T10:00:00.123456789Z");

  private final ApplicationContextRunner shop =
      Entities.with(Plain.class, Sealed.class, Loose.class)
          .withPropertyValues("latchkey.keysets.index.template=HMAC_SHA256_PRF")
          .withBean(
              HibernatePropertiesCustomizer.class,
              () ->
                  settings ->
                      settings.put("hibernate.testing.clock", Clock.fixed(NOW, ZoneOffset.UTC)));

  @Embeddable
  record PlainFee(@Column(precision = 10, scale = 1) BigDecimal fee) {}

  @Embeddable
  record SealedFee(@Encrypted("customers") @Column(precision = 10, scale = 1) BigDecimal fee) {}

  @Entity(name = "Plain")
  static class Plain {
    @Id Long id;

    @Column(precision = 10, scale = 2)
    BigDecimal price;

    @Column(precision = 10, scale = 0)
    BigDecimal yen;

    @Column(precision = 10, scale = 2)
    @JdbcTypeCode(SqlTypes.NUMERIC)
    Double rate;

    @Embedded PlainFee part;

    @Column(secondPrecision = 3)
    Instant paid;

    @CreationTimestamp Instant created;

    @UpdateTimestamp
    @Column(secondPrecision = 2)
    LocalDateTime changed;

    List<Object> values() {
      return List.of(price, yen, rate, part.fee(), paid, created, changed);
    }
  }

  @Entity(name = "Sealed")
  static class Sealed {
    @Id Long id;

    @Column(precision = 10, scale = 2)
    @Encrypted(
        value = "customers",
        index =
            @BlindIndex(
                attribute = "priceIndex",
                keyset = "index",
                normalization = Normalization.NUMERIC))
    BigDecimal price;

    byte[] priceIndex;

    @Column(precision = 10, scale = 0)
    @Encrypted(value = "customers", bindTo = "id")
    BigDecimal yen;

    @Column(precision = 10, scale = 2)
    @JdbcTypeCode(SqlTypes.NUMERIC)
    @Encrypted("customers")
    Double rate;

    @Embedded SealedFee part;

    @Column(secondPrecision = 3)
    @Encrypted("customers")
    Instant paid;

    @CreationTimestamp
    @Encrypted("customers")
    Instant created;

    @UpdateTimestamp
    @Column(secondPrecision = 2)
    @Encrypted(value = "customers", bindTo = "id")
    LocalDateTime changed;

    List<Object> values() {
      return List.of(price, yen, rate, part.fee(), paid, created, changed);
    }
  }

  @Entity(name = "Loose")
  static class Loose {
    @Id Long id;

    @Encrypted("customers")
    BigDecimal undeclared;

    @Column(precision = 10)
    @Encrypted("customers")
    BigDecimal withoutScale;

    @Column(precision = 4, scale = 2)
    @Encrypted("customers")
    BigDecimal small;

    @Column(length = 3)
    @Encrypted("customers")
    String code;

    @Encrypted("customers")
    Time opens;
  }

  @Test
  void readsWhatAPlainColumnReads() {
    Application.run(
        shop,
        application -> {
          long id = 0;
          for (String text : List.of("1277.76960", "7.5", "-0.125", "2.50", "1E+3", "0.004")) {
            BigDecimal number = new BigDecimal(text);
            Plain plain = new Plain();
            Sealed sealed = new Sealed();
            plain.id = sealed.id = ++id;
            plain.price = plain.yen = sealed.price = sealed.yen = number;
            plain.rate = sealed.rate = number.doubleValue();
            plain.part = new PlainFee(number);
            sealed.part = new SealedFee(number);
            plain.paid = sealed.paid = NOW.plusNanos(id * 200_000);
            application.save(plain);
            application.save(sealed);

            Plain expected = application.find(Plain.class, id);
            assertThat(application.find(Sealed.class, id).values()).isEqualTo(expected.values());
            assertThat(pricedAt(expected.price, application)).contains(id);
          }
        });
  }

  private static List<Long> pricedAt(BigDecimal price, Application application) {
    return jdbc(application)
        .sql("select id from sealed where price_index = ?")
        .param(
            application
                .context()
                .getBean(BlindIndexes.class)
                .of("index", Normalization.NUMERIC, List.of())
                .toStore(price))
        .query(Long.class)
        .list();
  }

  private static JdbcClient jdbc(Application application) {
    return application.context().getBean(JdbcClient.class);
  }

  @Test
  void keepsAStoredValueUntilTheApplicationChangesIt() {
    Application.run(
        shop,
        application -> {
          BigDecimal stored = new BigDecimal("1277.76960");
          Sealed row = new Sealed();
          row.id = 1L;
          application.save(row);
          jdbc(application)
              .sql("update sealed set price = ?")
              .param(
                  application
                      .context()
                      .getBean(FieldCiphers.class)
                      .of("customers")
                      .column("sealed", "price", BigDecimal.class)
                      .toText(stored))
              .update();

          application.inTransaction(session -> session.find(Sealed.class, 1L).rate = 1.0);
          assertThat(application.find(Sealed.class, 1L).price).isEqualTo(stored);
          assertThat(pricedAt(stored, application)).containsExactly(1L);

          application.inTransaction(
              session -> session.find(Sealed.class, 1L).price = stored.add(BigDecimal.ONE));
          assertThat(application.find(Sealed.class, 1L).price).isEqualTo("1278.77");
        });
  }

  @Test
  void savesOtherValuesAsTheyAreAndWarnsOnceOfALimit(CapturedOutput output) {
    Application.run(
        shop,
        application -> {
          BigDecimal exact = new BigDecimal("1277.76960");
          Time now = new Time(NOW.toEpochMilli());
          for (long id = 1; id <= 3; id++) {
            Loose row = new Loose();
            row.id = id;
            row.undeclared = row.withoutScale = exact;
            row.small = new BigDecimal(id == 1 ? "99.99" : "123.45");
            row.code = id == 1 ? "😀😀😀" : "canary";
            row.opens = now;
            application.save(row);

            Loose read = application.find(Loose.class, id);
            assertThat(read).usingRecursiveComparison().ignoringFields("opens").isEqualTo(row);
            assertThat(read.opens.toLocalTime()).isEqualTo(now.toLocalTime());
            assertThat(output.getAll().contains("beyond its declared")).isEqualTo(id > 1);
          }
        });

    assertThat(output.getAll())
        .containsOnlyOnce("Loose.small was saved with a value beyond its declared precision")
        .containsOnlyOnce("Loose.code was saved with a value beyond its declared length of 3")
        .doesNotContain("canary");
  }
}
