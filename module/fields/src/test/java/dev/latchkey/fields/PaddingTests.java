package dev.latchkey.fields;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Progress;
import dev.latchkey.reencryption.Tenants;
import dev.latchkey.test.internal.RotatingKeyset;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The length of a ciphertext does not show which of a few values it contains. */
class PaddingTests {

  private final RotatingKeyset keys = new RotatingKeyset("AES256_GCM");
  private final FieldCipher cipher = new FieldCiphers(keys.registry()).of(RotatingKeyset.ID.name());

  enum Renamed {
    A,
    @JsonProperty("größer als alle")
    B {
      @Override
      public String toString() {
        return "b";
      }
    }
  }

  enum Coded {
    LOW(1),
    HIGH(1000);

    @JsonValue final int code;

    Coded(int code) {
      this.code = code;
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {boolean.class, Boolean.class, DayOfWeek.class, Renamed.class, Coded.class})
  void givesAllValuesTheLengthOfTheLongest(Class<Object> type) {
    EncryptedColumn<Object> column = cipher.column("patient", "state", type);
    List<Object> values = type.isEnum() ? List.of(type.getEnumConstants()) : List.of(true, false);
    int longest = values.stream().mapToInt(it -> FieldCodec.toIndex(it).length).max().orElseThrow();

    assertThat(values)
        .allSatisfy(
            value -> {
              assertThat(column.toBytes(value)).hasSize(longest + 33);
              assertThat(column.fromBytes(column.toBytes(value))).isEqualTo(value);
              assertThat(column.fromText(column.toText(value))).isEqualTo(value);
            });
  }

  @Test
  void padsTheRowsOfARunAsFarAsTheColumnOfTheirTenantAllows() {
    DataSource database =
        new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    JdbcTemplate jdbc = new JdbcTemplate(database);
    Map<String, Integer> rooms = Map.of("NARROW", 60, "WIDE", 255);
    rooms.forEach(
        (tenant, room) -> {
          jdbc.execute("create schema " + tenant);
          jdbc.execute(
              "create table %s.visit (id bigint primary key, weekday varchar(%s))"
                  .formatted(tenant, room));
          jdbc.execute("insert into %s.visit values (1, 'MONDAY')".formatted(tenant));
        });
    Tenants tenants =
        Tenants.perTransaction(rooms::keySet, (tenant, connection) -> connection.setSchema(tenant));
    JdbcColumn<Long> stored = JdbcColumn.of(database, "visit", "id", Long.class, "weekday");
    EncryptedColumn<DayOfWeek> column = cipher.column("visit", "weekday", DayOfWeek.class);

    Progress<Long> run =
        column.with(Plaintext.ACCEPT).reencryptText(stored.withTenants(tenants)).run();

    assertThat(run.failed()).isZero();
    String narrow = jdbc.queryForObject("select weekday from narrow.visit", String.class);
    String wide = jdbc.queryForObject("select weekday from wide.visit", String.class);
    assertThat(narrow).hasSize(59);
    assertThat(wide).hasSameSizeAs(column.toText(DayOfWeek.WEDNESDAY));
    assertThat(Stream.of(narrow, wide).map(column::fromText)).containsOnly(DayOfWeek.MONDAY);
  }

  @Test
  void leavesTheInputOfAnIndexAndOtherTypesAlone() {
    assertThat(
            Stream.of(true, DayOfWeek.MONDAY).map(it -> new String(FieldCodec.toIndex(it), UTF_8)))
        .containsExactly("true", "\"MONDAY\"");
    assertThat(cipher.column("patient", "age", Integer.class).toBytes(7)).hasSize(1 + 33);
  }
}
