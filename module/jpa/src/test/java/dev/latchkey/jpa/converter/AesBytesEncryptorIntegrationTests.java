package dev.latchkey.jpa.converter;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.converter.ConverterTwinIntegrationTests.assertComplete;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.rotation.KeyAction;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.security.crypto.encrypt.AesBytesEncryptor;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import org.springframework.security.crypto.encrypt.Encryptors;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/** All instances of the converter share one bean, and with it the encryptor's two ciphers. */
@SuppressWarnings("deprecation") // existing rows were written with it
class AesBytesEncryptorIntegrationTests {

  private static final String SALT = "5c0744940b5c369b";

  private static final List<String> VALUES =
      Stream.concat(
              Stream.of("Grüße 😀", "", " ", "x", "16 bytes exactly", "long ".repeat(50)),
              IntStream.range(0, 600).mapToObj("DE0212030000000020%s"::formatted))
          .toList();

  enum Variant {
    CBC_WITHOUT_IV,
    CBC_WITHOUT_IV_AS_NUMBERS,
    CBC,
    GCM,
    CBC_AS_HEX,
    GCM_AS_HEX;

    TextEncryptor with(String password) {
      return switch (this) {
        case CBC_WITHOUT_IV -> Encoded.base64(new AesBytesEncryptor(password, SALT));
        case CBC_WITHOUT_IV_AS_NUMBERS -> Encoded.numbers(new AesBytesEncryptor(password, SALT));
        case CBC -> Encoded.base64(Encryptors.standard(password, SALT));
        case GCM -> Encoded.base64(Encryptors.stronger(password, SALT));
        case CBC_AS_HEX -> Encryptors.text(password, SALT);
        case GCM_AS_HEX -> Encryptors.delux(password, SALT);
      };
    }
  }

  record Encoded(
      BytesEncryptor cipher, Function<byte[], String> encode, Function<String, byte[]> decode)
      implements TextEncryptor {

    static Encoded base64(BytesEncryptor cipher) {
      return new Encoded(cipher, Base64.getEncoder()::encodeToString, Base64.getDecoder()::decode);
    }

    /** Writes a text such as {@code "-12 7 101 "}. */
    static Encoded numbers(BytesEncryptor cipher) {
      return new Encoded(
          cipher,
          bytes ->
              IntStream.range(0, bytes.length)
                  .mapToObj(i -> bytes[i] + " ")
                  .collect(Collectors.joining()),
          text -> {
            List<String> numbers = List.of(text.strip().split(" ", -1));
            byte[] bytes = new byte[numbers.size()];
            numbers.stream().map(Byte::valueOf).forEach(ByteBuffer.wrap(bytes)::put);
            return bytes;
          });
    }

    @Override
    public String encrypt(String value) {
      return encode.apply(cipher.encrypt(value.getBytes(UTF_8)));
    }

    @Override
    public String decrypt(String stored) {
      return new String(cipher.decrypt(decode.apply(stored)), UTF_8);
    }
  }

  record AesConverter(TextEncryptor encryptor) implements AttributeConverter<String, String> {

    @Override
    public String convertToDatabaseColumn(String value) {
      return value == null ? null : encryptor.encrypt(value);
    }

    @Override
    public String convertToEntityAttribute(String stored) {
      return stored == null ? null : encryptor.decrypt(stored);
    }
  }

  @Entity(name = "payee")
  static class Payee {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index"),
        formerly = @Formerly(converter = AesConverter.class))
    String iban;
  }

  @TempDir Path keys;

  private final Schema schema =
      Database.POSTGRESQL
          .create()
          .execute("create table payee (id bigint primary key, iban text, iban_index bytea)");

  @Test
  void movesEveryValueAndReturnsIt() {
    moveAndReturn(Variant.CBC_WITHOUT_IV.with("right"));
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(names = "CBC_WITHOUT_IV", mode = EnumSource.Mode.EXCLUDE)
  void movesEveryValueInTheOtherVariants(Variant variant) {
    moveAndReturn(variant.with("right"));
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource
  void changesNoRowWhenThePasswordIsWrong(Variant variant) {
    seed(variant.with("right"));
    List<String> before = stored();

    run(
        version("accept", variant.with("wrong")),
        it -> assertThat(it.reencrypt("customers").problem()).contains("Nothing was written"));

    assertThat(stored()).isEqualTo(before);
  }

  private void moveAndReturn(TextEncryptor encryptor) {
    seed(encryptor);

    run(
        version("accept", encryptor),
        it -> {
          assertThat(values(it, "order by id")).isEqualTo(VALUES);
          assertComplete(it.reencrypt("customers"));
        });
    assertThat(stored()).allMatch(each -> each.startsWith("lk:"));

    run(
        version("refuse", Encryptors.noOpText()),
        it -> {
          assertThat(values(it, "order by id")).isEqualTo(VALUES);
          assertThat(values(it, "where iban = 'x'")).containsExactly("x");
        });

    run(
        version("write", encryptor),
        it -> {
          String saveOne = "update payee set iban = 'x' where id = " + VALUES.indexOf("x");
          it.inTransaction(session -> session.createMutationQuery(saveOne).executeUpdate());
          assertComplete(it.complete("customers", KeyAction.DECRYPT, true));
        });
    assertThat(stored()).map(encryptor::decrypt).isEqualTo(VALUES);
  }

  private void seed(TextEncryptor encryptor) {
    schema.execute(
        IntStream.range(0, VALUES.size())
            .mapToObj(id -> "(%s, '%s')".formatted(id, encryptor.encrypt(VALUES.get(id))))
            .collect(Collectors.joining(", ", "insert into payee (id, iban) values ", "")));
  }

  private List<String> stored() {
    return schema.text("select string_agg(iban, chr(10) order by id) from payee").lines().toList();
  }

  private static List<String> values(Application application, String clause) {
    String query = "select iban from payee " + clause;
    return application.factory().fromTransaction(it -> it.createQuery(query, String.class).list());
  }

  private ApplicationContextRunner version(String mode, TextEncryptor encryptor) {
    return Application.version(schema, keys, Payee.class)
        .withBean(TextEncryptor.class, () -> encryptor)
        .withPropertyValues("latchkey.fields.plaintext.payee.iban=" + mode);
  }
}
