package dev.latchkey.jpa.converter;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.converter.Converters.RIGHT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.converter.Converters.OfText;
import dev.latchkey.key.rotation.KeyAction;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import tools.jackson.databind.json.JsonMapper;

/** Moves columns whose converter encrypts JSON, and so also JSON's null. Most rows are null. */
class EncryptedNullIntegrationTests {

  private static final int ROWS = 900;

  private static final int VALUES = 300;

  public record Address(String city) {}

  public record Json(OfText cipher, boolean hidesFailures) {

    String write(Object value) {
      return cipher.encrypt(JsonMapper.shared().writeValueAsString(value));
    }

    <T> T read(String stored, Class<T> type) {
      try {
        return JsonMapper.shared().readValue(cipher.decrypt(stored), type);
      } catch (RuntimeException ex) {
        if (hidesFailures) {
          return null;
        }
        throw ex;
      }
    }
  }

  public record Addresses(Json json) implements AttributeConverter<Address, String> {

    @Override
    public String convertToDatabaseColumn(Address value) {
      return json.write(value);
    }

    @Override
    public Address convertToEntityAttribute(String stored) {
      return json.read(stored, Address.class);
    }
  }

  public record Texts(Json json) implements AttributeConverter<String, String> {

    @Override
    public String convertToDatabaseColumn(String value) {
      return json.write(value);
    }

    @Override
    public String convertToEntityAttribute(String stored) {
      return json.read(stored, String.class);
    }
  }

  @Entity(name = "guest")
  static class Guest {
    @Id Long id;

    @Encrypted(
        value = "customers",
        bindTo = "id",
        formerly = @Formerly(converter = Addresses.class))
    Address address;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index"),
        formerly = @Formerly(converter = Texts.class))
    String phone;

    static Guest of(long id) {
      Guest guest = new Guest();
      guest.id = id;
      guest.address = id % 3 == 0 ? new Address("c" + id) : null;
      guest.phone = id > ROWS - VALUES ? "p" + id : null;
      return guest;
    }
  }

  @TempDir Path keys;

  private final Schema schema = Database.POSTGRESQL.create();

  @Test
  void loadsAndMovesEveryRowButKeepsATextThatDoesNotParse() {
    Json json = new Json(new Converters.Ecb(RIGHT), /* hidesFailures= */ true);
    createTable(json);
    String broken = json.cipher().encrypt("{city");
    schema.execute("insert into guest (id, address) values (0, '%s')".formatted(broken));

    run(
        version(json, "write"),
        writing -> {
          assertValues(writing);
          writing.save(Guest.of(-1));
          assertThat(writing.reencrypt("index").failures()).isEmpty();
        });
    assertThat(count("address is null and phone is null")).isOne();
    run(
        version(json, "accept"),
        accepting -> {
          assertThat(accepting.reencrypt("customers").failures()).hasSize(1);
          assertValues(accepting);
        });

    assertMoved();
    assertThat(count("address not like 'lk:%' or phone not like 'lk:%'")).isOne();
    assertThat(schema.text("select address from guest where id = 0")).isEqualTo(broken);
  }

  @Test
  void writesNullAsTheOldVersionDoesIfItsConverterFailsOnNull() {
    Json json = new Json(new Converters.Ecb(RIGHT), /* hidesFailures= */ false);
    createTable(json);

    run(
        version(json, "write"),
        writing -> {
          writing.save(Guest.of(-1));
          Guest found = writing.find(Guest.class, -1L);
          assertThat(found.address).isNull();
          assertThat(found.phone).isNull();
          assertThat(writing.reencrypt("index").failures()).isEmpty();
        });

    String row = "select concat_ws(',', address, phone, phone_index) from guest where id = ";
    assertThat(schema.text(row + -1)).isEqualTo(schema.text(row + 1)).contains(json.write(null));
    assertThat(count("address is null or phone is null")).isZero();
  }

  @Test
  void restoresTheTextForNullForAConverterThatFailsOnNull() {
    Json json = new Json(new Converters.Ecb(RIGHT), /* hidesFailures= */ false);
    createTable(json);
    String texts =
        "select string_agg(address || phone, ',' order by id) from guest where id <= " + ROWS;
    String before = schema.text(texts);
    run(version(json, "accept"), it -> assertThat(it.reencrypt("customers").failures()).isEmpty());
    assertMoved();

    run(
        version(json, "write"),
        writing -> {
          writing.save(Guest.of(2L * ROWS)); // shows that the converter has the old key
          assertThat(writing.complete("customers", KeyAction.DECRYPT, true).failures()).isEmpty();
        });

    assertThat(schema.text(texts)).isEqualTo(before);
  }

  @Test
  void reportsNullsWithRandomVectorsAndMovesAllValues() {
    moveAroundNulls(new Json(new Converters.HexGcm(RIGHT), /* hidesFailures= */ false));
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void movesAllValuesOfAConverterThatAlsoReturnsNullForFailures(boolean authenticates) {
    OfText cipher = authenticates ? new Converters.HexGcm(RIGHT) : new Converters.Jasypt(RIGHT);

    moveAroundNulls(new Json(cipher, /* hidesFailures= */ true));
  }

  private void moveAroundNulls(Json json) {
    createTable(json);

    run(
        version(json, "accept"),
        accepting -> {
          for (int run = 0; run < 2; run++) {
            assertThat(accepting.reencrypt("customers").failures())
                .isNotEmpty()
                .allMatch(row -> row.reason().contains("set the column to NULL"));
            assertMoved();
          }
          assertThat(count("address is null or phone is null")).isZero();

          for (String each : List.of("address", "phone")) {
            schema.execute(
                "update guest set %s = null where %1$s not like 'lk:%%'".formatted(each));
          }
          assertThat(accepting.reencrypt("customers").failures()).isEmpty();
          assertValues(accepting);
        });
  }

  private void createTable(Json json) {
    List<String> rows =
        guests().stream()
            .map(
                it ->
                    "(%s, '%s', '%s')"
                        .formatted(it.id, json.write(it.address), json.write(it.phone)))
            .toList();
    schema.execute(
        "create table guest (id bigint primary key, address text, phone text, phone_index bytea)",
        "insert into guest (id, address, phone) values " + String.join(", ", rows));
  }

  private static List<Guest> guests() {
    return LongStream.rangeClosed(1, ROWS).mapToObj(Guest::of).toList();
  }

  private ApplicationContextRunner version(Json json, String mode) {
    return Application.version(schema, keys, Guest.class)
        .withBean(Json.class, () -> json)
        .withPropertyValues(
            "latchkey.fields.plaintext.guest.address=" + mode,
            "latchkey.fields.plaintext.guest.phone=" + mode);
  }

  private static void assertValues(Application application) {
    for (Guest each : guests()) {
      Guest found = application.find(Guest.class, each.id);
      assertThat(found.address).isEqualTo(each.address);
      assertThat(found.phone).isEqualTo(each.phone);
    }
  }

  private void assertMoved() {
    assertThat(List.of("address like 'lk:%'", "phone like 'lk:%'", "phone_index is not null"))
        .map(this::count)
        .containsOnly(VALUES);
  }

  private int count(String condition) {
    return Integer.parseInt(schema.text("select count(*) from guest where " + condition));
  }
}
