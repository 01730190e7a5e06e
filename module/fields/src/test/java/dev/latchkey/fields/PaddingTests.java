package dev.latchkey.fields;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.test.internal.RotatingKeyset;
import java.time.DayOfWeek;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
  void leavesTheInputOfAnIndexAndOtherTypesAlone() {
    assertThat(
            Stream.of(true, DayOfWeek.MONDAY).map(it -> new String(FieldCodec.toIndex(it), UTF_8)))
        .containsExactly("true", "\"MONDAY\"");
    assertThat(cipher.column("patient", "age", Integer.class).toBytes(7)).hasSize(1 + 33);
  }
}
