package dev.latchkey.fields;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Progress;
import dev.latchkey.test.internal.RotatingKeyset;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.test.context.support.TestPropertySourceUtils;

/** What is taken for plaintext, and what a job makes of it. */
@ExtendWith(OutputCaptureExtension.class)
class PlaintextTests {

  private final RotatingKeyset keys = new RotatingKeyset("AES256_GCM");
  private final FieldCipher cipher = cipher(keys);
  private final DataSource database =
      new EmbeddedDatabaseBuilder()
          .setType(EmbeddedDatabaseType.H2)
          .generateUniqueName(true)
          .build();
  private final JdbcClient jdbc = JdbcClient.create(database);
  private final JdbcColumn<Long> data =
      JdbcColumn.of(database, "customer", "id", Long.class, "data");

  private static FieldCipher cipher(RotatingKeyset keys) {
    return new FieldCiphers(keys.registry()).of(RotatingKeyset.ID.name());
  }

  private <T> EncryptedColumn<T> accepting(Class<T> type) {
    return cipher.column("customer", "data", type).with(Plaintext.ACCEPT);
  }

  private void store(String type, List<?> values) {
    jdbc.sql("create table customer (id identity primary key, data %s)".formatted(type)).update();
    values.forEach(each -> jdbc.sql("insert into customer (data) values (?)").param(each).update());
  }

  private <T> List<T> stored(Class<T> type) {
    return jdbc.sql("select data from customer order by id").query(type).list();
  }

  @Test
  void neverTakesTextWithAMarkerForPlaintext() {
    EncryptedColumn<String> column = accepting(String.class);
    String whole = column.toText("DE02");
    List<String> texts =
        List.of(
            "lk:",
            "lk:?",
            "lk:DE02",
            whole.substring(0, 30),
            whole.substring(0, 43),
            "lk2:" + whole.substring(3),
            Base64.getEncoder().encodeToString(column.toBytes("DE02")),
            cipher(new RotatingKeyset("AES256_GCM"))
                .column("customer", "data", String.class)
                .toText("DE02"));
    store("varchar", texts);

    for (String each : texts) {
      assertThatRuntimeException()
          .isThrownBy(() -> column.fromText(each))
          .withMessageContaining("customer.data");
    }
    assertThatRuntimeException()
        .isThrownBy(() -> column.fromText("lk2:AAAA"))
        .withMessageContaining("upgrade");
    assertThat(column.reencryptText(data).run().failed()).isEqualTo(texts.size());
    assertThat(stored(String.class)).isEqualTo(texts);
  }

  @Test
  void neverTakesBytesWithTheShapeOfACiphertextForPlaintext() {
    EncryptedColumn<byte[]> column = accepting(byte[].class);
    byte[] value = {1, 2, 3};
    List<byte[]> ciphertexts =
        List.of(
            cipher(new RotatingKeyset("AES256_GCM"))
                .column("customer", "data", byte[].class)
                .toBytes(value),
            Arrays.copyOf(column.toBytes(value), 20),
            column.toText(value).getBytes(UTF_8));
    store("varbinary", ciphertexts);

    ciphertexts.forEach(
        each -> assertThatIllegalStateException().isThrownBy(() -> column.fromBytes(each)));
    assertThat(column.reencryptBytes(data).run().failed()).isEqualTo(3);
    assertThat(stored(byte[].class)).containsExactlyElementsOf(ciphertexts);
    assertThat(column.fromBytes(value)).isEqualTo(value);
  }

  record Card(String number) {}

  record NewerCard(String number, String holder) {}

  @Test
  void keepsComponentsThatTheVersionOfTheJobDoesNotKnow() {
    EncryptedColumn<NewerCard> newer = accepting(NewerCard.class);
    store(
        "varchar",
        List.of(
            newer.toText(new NewerCard("4111", "Alice")),
            "{\"number\": \"4222\", \"holder\": \"Bob\"}"));
    keys.rotate();

    Progress<Long> done = accepting(Card.class).reencryptText(data).run();

    assertThat(done.reencrypted()).isEqualTo(2);
    assertThat(stored(String.class))
        .map(newer.with(Plaintext.REFUSE)::fromText)
        .containsExactly(new NewerCard("4111", "Alice"), new NewerCard("4222", "Bob"));
  }

  @Test
  void countsARowOfTheActiveKeyAsFailedWhenItDoesNotOpen() {
    store("varchar", List.of(cipher.column("client", "data", String.class).toText("DE02")));

    assertThat(accepting(String.class).reencryptText(data).run().failed()).isOne();
  }

  static Stream<Arguments> ambiguous() {
    return Stream.of(
        arguments(Duration.class, "90000000000"),
        arguments(Instant.class, "2026-05-04 10:00:00"),
        arguments(Instant.class, "1777888800000"),
        arguments(LocalDate.class, "2026-05-04 10:00:00"),
        arguments(LocalDate.class, "2026-02-30"),
        arguments(Integer.class, "7.5"),
        arguments(Integer.class, ""),
        arguments(Integer.class, "1e99999999"),
        arguments(Long.class, "1e-99999999"),
        arguments(Byte.class, "200"),
        arguments(Boolean.class, "2"),
        arguments(Character.class, "65"),
        arguments(DayOfWeek.class, "7"),
        arguments(List.class, "{a,b}"),
        arguments(Map.class, "{\"a\": 1} trailing"));
  }

  @ParameterizedTest
  @MethodSource("ambiguous")
  void leavesPlaintextThatItWouldHaveToGuess(Class<?> type, String text) {
    store("varchar", List.of(text));

    assertThatIllegalStateException()
        .isThrownBy(() -> accepting(type).fromText(text))
        .withMessageContaining("customer.data")
        .withNoCause();
    assertThat(accepting(type).reencryptText(data).run().failed()).isOne();
    assertThat(stored(String.class)).containsExactly(text);
  }

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class, FieldCipherAutoConfiguration.class))
          .withPropertyValues(
              "latchkey.store.type=memory", "latchkey.keysets.customers.template=AES256_GCM");

  @Test
  void warnsOfAndCountsThePlaintextThatAnApplicationReads(CapturedOutput output) {
    application.run(
        context -> {
          MeterRegistry meters = new SimpleMeterRegistry();
          context.getBean("latchkeyPlaintextReads", MeterBinder.class).bindTo(meters);
          EncryptedColumn<String> iban =
              context
                  .getBean(FieldCiphers.class)
                  .of("customers")
                  .column("customer", "iban", String.class)
                  .with(Plaintext.ACCEPT);

          for (String stored : List.of("DE01", iban.toText("DE02"), "DE03")) {
            assertThat(iban.boundTo(1).with(Plaintext.ACCEPT).toString())
                .isEqualTo("customer.iban");
            assertThat(iban.fromText(stored)).isEqualTo(iban.forReencryption().fromText(stored));
          }

          assertThat(
                  meters
                      .get("latchkey.plaintext.reads")
                      .tag("column", "customer.iban")
                      .functionCounter()
                      .count())
              .isEqualTo(2);
        });

    assertThat(output.getAll())
        .containsOnlyOnce("Column customer.iban accepts plaintext")
        .contains("until the rows are encrypted in every database that it applies to");
  }

  @Test
  void warnsOfAColumnInModeWriteThatNoProblemNames(CapturedOutput output) {
    application.run(
        context -> {
          var _ =
              context
                  .getBean(FieldCiphers.class)
                  .of("customers")
                  .column("customer", "note", String.class)
                  .with(Plaintext.WRITE);

          assertThat(output).containsOnlyOnce("Column customer.note is in Plaintext.WRITE");
        });
  }

  @Test
  void acceptsSeedDataInATestWithoutAWarning(CapturedOutput output) {
    application
        .withInitializer(
            context ->
                TestPropertySourceUtils.addInlinedPropertiesToEnvironment(
                    context, "latchkey.fields.accept-plaintext=true"))
        .run(
            context ->
                assertThat(
                        context
                            .getBean(FieldCiphers.class)
                            .of("customers")
                            .column("customer", "iban", String.class)
                            .fromText("DE01"))
                    .isEqualTo("DE01"));

    assertThat(output).doesNotContain("accepts plaintext");
  }
}
