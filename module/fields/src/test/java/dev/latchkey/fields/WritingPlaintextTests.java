package dev.latchkey.fields;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.test.internal.RotatingKeyset;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** What a column stores in {@link Plaintext#WRITE}, and the property that sets its mode. */
class WritingPlaintextTests {

  private final FieldCipher cipher =
      new FieldCiphers(new RotatingKeyset("AES256_GCM").registry()).of(RotatingKeyset.ID.name());

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class, FieldCipherAutoConfiguration.class))
          .withUserConfiguration(Shop.class)
          .withPropertyValues(
              "latchkey.store.type=memory", "latchkey.keysets.customers.template=AES256_GCM");

  record Address(String street) {}

  record Columns(EncryptedColumn<String> name, EncryptedColumn<String> iban) {}

  @Configuration(proxyBeanMethods = false)
  static class Shop {

    @Bean
    Columns columns(FieldCiphers ciphers) {
      FieldCipher cipher = ciphers.of("customers");
      return new Columns(
          cipher.column("SHOP_CUSTOMER", "first_name", String.class),
          cipher.column("shop_customer", "iban", String.class).with(Plaintext.ACCEPT));
    }
  }

  static Stream<Arguments> values() {
    return Stream.of(
        arguments(" Zoë \"", " Zoë \""),
        arguments("", ""),
        arguments('"', "\""),
        arguments(true, "true"),
        arguments(-7L, "-7"),
        arguments(new BigDecimal("0.00000070"), "0.00000070"),
        arguments(Locale.GERMANY, "de_DE"),
        arguments(DayOfWeek.FRIDAY, "FRIDAY"),
        arguments(new UUID(1, 2), "00000000-0000-0001-0000-000000000002"),
        arguments(LocalDate.of(2000, 2, 29), "2000-02-29"),
        arguments(LocalDateTime.parse("2026-05-04T10:00"), "2026-05-04 10:00:00"),
        arguments(Instant.parse("2026-05-04T10:00:00.5Z"), "2026-05-04 10:00:00.5+00"),
        arguments(OffsetDateTime.parse("2026-05-04T10:00+05:30"), "2026-05-04 10:00:00+05:30"),
        arguments(Duration.ofSeconds(90), "PT1M30S"),
        arguments(URI.create("https://example.org"), "https://example.org"),
        arguments(new Address("Main"), "{\"street\":\"Main\"}"));
  }

  @ParameterizedTest
  @MethodSource("values")
  @SuppressWarnings("unchecked") // the class of the value
  void writesTheTextOfSqlAndReadsBothForms(Object value, String text) {
    EncryptedColumn<Object> column =
        cipher.column("customer", "data", (Class<Object>) value.getClass()).boundTo(1);
    EncryptedColumn<Object> writing = column.with(Plaintext.WRITE);

    assertThat(writing.toText(value)).isEqualTo(text);
    assertThat(writing.fromText(text)).isEqualTo(value);
    assertThat(writing.fromBytes(writing.toBytes(value))).isEqualTo(value);
    assertThat(writing.fromText(column.toText(value))).isEqualTo(value);
    assertThat(writing.with(Plaintext.ACCEPT).toText(value)).startsWith("lk:");
  }

  @Test
  void neverWritesPlaintextThatWouldBeReadAsACiphertext() {
    EncryptedColumn<String> column = cipher.column("customer", "data", String.class);
    EncryptedColumn<String> writing = column.with(Plaintext.WRITE);
    String unmarked = Base64.getEncoder().encodeToString(column.toBytes("secret"));

    for (String each : List.of("lk:canary", "lk2:canary", column.toText("secret"), unmarked)) {
      assertThatIllegalStateException()
          .isThrownBy(() -> writing.toText(each))
          .withMessageContainingAll("customer.data", "begins like a ciphertext")
          .withMessageNotContaining(each);
    }
    for (String each : List.of("lk", "LK:a", " lk:a", "Alice")) {
      assertThat(writing.toText(each)).isEqualTo(each);
      assertThat(writing.toBytes(each)).isEqualTo(each.getBytes(UTF_8));
    }
  }

  @Test
  void letsAPropertyOverrideTheModeOfOneColumn() {
    application
        .withPropertyValues(
            "latchkey.fields.plaintext.shop_customer.first_name=write",
            "latchkey.fields.plaintext.shop_customer.iban=refuse")
        .run(
            context -> {
              Columns columns = context.getBean(Columns.class);
              assertThat(columns.name().toText("Ann")).isEqualTo("Ann");
              assertThat(columns.iban().toText("DE02")).startsWith("lk:");
              assertThatIllegalArgumentException()
                  .isThrownBy(() -> columns.iban().fromText("DE02"));
            });
  }

  @Test
  void letsAnEnvironmentVariableOverrideTheProperty() {
    application
        .withPropertyValues("latchkey.fields.plaintext.shop_customer.first_name=accept")
        .withInitializer(
            context ->
                context
                    .getEnvironment()
                    .getPropertySources()
                    .addFirst(
                        new SystemEnvironmentPropertySource(
                            "test-systemEnvironment",
                            Map.of("LATCHKEY_FIELDS_PLAINTEXT_SHOP_CUSTOMER_FIRST_NAME", "WRITE"))))
        .run(
            context ->
                assertThat(context.getBean(Columns.class).name().toText("Ann")).isEqualTo("Ann"));
  }

  /** With the check of all properties against the configuration metadata. */
  @Test
  void startsAnApplicationWhosePropertyNamesAColumn() {
    for (String column : List.of(".shop_customer.first_name", "[shop_customer.first_name]")) {
      try (ConfigurableApplicationContext context =
          start("--latchkey.fields.plaintext" + column + "=write")) {
        assertThat(context.getBean(Columns.class).name().toText("Ann")).isEqualTo("Ann");
      }
    }
    assertThatException()
        .isThrownBy(() -> start("--latchkey.fields.plaintxt.shop_customer.first_name=write"))
        .withMessageContaining("There is no property latchkey.fields.plaintxt");
  }

  private static ConfigurableApplicationContext start(String argument) {
    return new SpringApplicationBuilder(Shop.class, Latchkey.class)
        .web(WebApplicationType.NONE)
        .properties("latchkey.store.type=memory", "latchkey.keysets.customers.template=AES256_GCM")
        .run(argument);
  }

  @ImportAutoConfiguration({
    LookupAutoConfiguration.class,
    KeysetAutoConfiguration.class,
    FieldCipherAutoConfiguration.class
  })
  static class Latchkey {}

  @Test
  void failsStartupWhenThePropertyHasATypo() {
    application
        .withPropertyValues("latchkey.fields.plaintext.shop_customer.frist_name=write")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .rootCause()
                    .hasMessageContaining("shop_customer.frist_name does not name an encrypted"));
    application
        .withPropertyValues("latchkey.fields.plaintext.shop_customer.first_name=wirte")
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining("wirte"));
  }
}
