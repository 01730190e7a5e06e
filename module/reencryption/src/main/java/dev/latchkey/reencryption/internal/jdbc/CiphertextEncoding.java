package dev.latchkey.reencryption.internal.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How a column stores bytes. A stored value is a {@code String} or a {@code byte[]}.
 *
 * @param text the encoding if the column stores text, else null
 * @param marker what precedes the Base64 of a ciphertext, if the bytes are those of the whole text
 */
public record CiphertextEncoding(@Nullable Text text, @Nullable String marker) {

  public static final CiphertextEncoding NONE =
      new CiphertextEncoding(/* text= */ null, /* marker= */ null);

  record Text(Function<String, byte[]> decode, Function<byte[], String> encode) {

    /**
     * Decodes stored text. Accepts everything that can be read as a ciphertext, since what is not
     * counted is lost with its key. A wrong guess does not decrypt. Text that cannot be decoded is
     * used as it is.
     */
    private byte[] decoded(String text) {
      return decoded(text, decode)
          .or(() -> decoded(text.replaceAll("\\s", ""), decode))
          .or(
              () ->
                  decoded(
                      text.replace('-', '+').replace('_', '/'), Base64.getMimeDecoder()::decode))
          .orElseGet(() -> text.getBytes(UTF_8));
    }

    private static Optional<byte[]> decoded(String text, Function<String, byte[]> decode) {
      try {
        return Optional.of(decode.apply(text));
      } catch (IllegalArgumentException ex) {
        return Optional.empty();
      }
    }
  }

  public static CiphertextEncoding text(
      Function<String, byte[]> decode, Function<byte[], String> encode) {
    return new CiphertextEncoding(new Text(decode, encode), null);
  }

  public static CiphertextEncoding marked(String marker) {
    return new CiphertextEncoding(
        new Text(text -> text.getBytes(UTF_8), bytes -> new String(bytes, UTF_8)), marker);
  }

  public boolean isText() {
    return text != null;
  }

  @Nullable Object read(ResultSet row, int index) throws SQLException {
    return text == null ? row.getBytes(index) : row.getString(index);
  }

  /** Returns the bytes of a stored value; empty for a value that is yet to be computed. */
  byte[] decode(@Nullable Object stored) {
    if (text != null && stored instanceof String string) {
      return text.decoded(string);
    }
    return stored instanceof byte[] bytes ? bytes : new byte[0];
  }

  /** The value to store. */
  public Object encode(byte[] bytes) {
    return text == null ? bytes : text.encode.apply(bytes);
  }
}
