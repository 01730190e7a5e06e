package dev.latchkey.fields;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.crypto.tink.Aead;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.FieldCodec;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.function.Function;
import tools.jackson.core.JacksonException;

/**
 * Encrypts and decrypts the values of one column. A ciphertext that was copied from another table
 * or column does not decrypt, and with {@link #boundTo} neither does one of another row.
 *
 * @param <T> type of the values
 * @since 0.1
 */
public final class EncryptedColumn<T> {

  private static final String MARKER = "lk:";

  /** A key prefix of 5 bytes, the shortest nonce and a tag. */
  private static final int SHORTEST_CIPHERTEXT = 5 + 12 + 16;

  private final Aead aead;
  private final Aead reencrypting;
  private final Reencryptor keys;
  private final FieldCodec<T> codec;
  private final Plaintext plaintext;
  private final String name;
  private final byte[] associatedData;

  EncryptedColumn(
      Aead aead,
      Aead reencrypting,
      Reencryptor keys,
      FieldCodec<T> codec,
      Plaintext plaintext,
      String name,
      byte[] associatedData) {
    this.aead = aead;
    this.reencrypting = reencrypting;
    this.keys = keys;
    this.codec = codec;
    this.plaintext = plaintext;
    this.name = name;
    this.associatedData = associatedData;
  }

  /**
   * The same column in one row.
   *
   * @param id identifies the row and never changes; its text is part of the associated data,
   *     without trailing spaces, which a column of type {@code char} adds
   */
  public EncryptedColumn<T> boundTo(Object id) {
    ByteArrayOutputStream bound = new ByteArrayOutputStream();
    bound.writeBytes(associatedData);
    bound.writeBytes(("\0" + id).stripTrailing().getBytes(UTF_8));
    return withAssociatedData(bound.toByteArray());
  }

  private EncryptedColumn<T> withAssociatedData(byte[] data) {
    return new EncryptedColumn<>(aead, reencrypting, keys, codec, plaintext, name, data);
  }

  /**
   * The same column while it still contains values that are not encrypted: with {@link
   * Plaintext#ACCEPT}, what does not decrypt is read as it is, unless it is a ciphertext.
   */
  public EncryptedColumn<T> with(Plaintext accepted) {
    return new EncryptedColumn<>(aead, reencrypting, keys, codec, accepted, name, associatedData);
  }

  /**
   * The same column for a job that rewrites its rows, such as {@link BlindIndex#reindex}. What it
   * decrypts does not count as a use that prevents disabling a key.
   */
  public EncryptedColumn<T> forReencryption() {
    return new EncryptedColumn<>(
        reencrypting, reencrypting, keys, codec, plaintext, name, associatedData);
  }

  /** Encrypts a value for a column of bytes. There is no ciphertext of null: store null itself. */
  public byte[] toBytes(T value) {
    requireNonNull(value, "value"); // else it is read as the text "null"
    try {
      return aead.encrypt(codec.write(value), associatedData);
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException("Cannot encrypt %s".formatted(this), ex);
    }
  }

  /**
   * Decrypts a value from a column of bytes.
   *
   * @throws IllegalStateException if it was not encrypted for this column, and for this row if it
   *     is bound
   */
  public T fromBytes(byte[] stored) {
    try {
      return decrypt(stored);
    } catch (GeneralSecurityException ex) {
      // other bytes may begin like a ciphertext by chance, text does not
      boolean isEncrypted =
          codec.type().hasRawClass(byte[].class)
              ? keys.keyId(stored).isPresent()
              : isCiphertext(stored);
      return readPlaintext(stored, isEncrypted, ex);
    }
  }

  /** Encrypts a value for a column of text. */
  public String toText(T value) {
    return encode(toBytes(value));
  }

  /**
   * Decrypts a value from a column of text.
   *
   * @throws IllegalStateException as {@link #fromBytes}
   */
  public T fromText(String stored) {
    byte[] ciphertext;
    try {
      ciphertext = decode(stored);
    } catch (IllegalArgumentException ex) {
      if (plaintext == Plaintext.ACCEPT) {
        return parse(codec::readPlaintext, stored.getBytes(UTF_8));
      }
      throw ex;
    }
    try {
      return decrypt(ciphertext);
    } catch (GeneralSecurityException ex) {
      return readPlaintext(stored.getBytes(UTF_8), isCiphertext(ciphertext), ex);
    }
  }

  private T decrypt(byte[] ciphertext) throws GeneralSecurityException {
    return parse(codec::read, aead.decrypt(ciphertext, associatedData));
  }

  /** Whether it is a ciphertext, perhaps of a key that this instance does not know yet. */
  private static boolean isCiphertext(byte[] bytes) {
    return bytes.length >= SHORTEST_CIPHERTEXT && bytes[0] == 1;
  }

  /**
   * Reads what does not decrypt.
   *
   * @param isEncrypted whether it is a ciphertext, such as one of another column
   */
  private T readPlaintext(byte[] stored, boolean isEncrypted, GeneralSecurityException reason) {
    if (plaintext == Plaintext.ACCEPT && !isEncrypted) {
      return parse(codec::readPlaintext, stored);
    }
    throw new IllegalStateException(
        "Cannot decrypt %s: encrypted for another column or row, with another keyset, or changed"
            .formatted(this),
        reason);
  }

  /** Jackson's messages contain the value. */
  private T parse(Function<byte[], T> reader, byte[] value) {
    try {
      return reader.apply(value);
    } catch (JacksonException | IllegalArgumentException ex) {
      throw new IllegalStateException(
          "The value of %s is not a %s"
              .formatted(this, codec.type().getRawClass().getSimpleName()));
    }
  }

  /** What ciphertexts are bound to, for their re-encryption. */
  public byte[] associatedData() {
    return associatedData.clone();
  }

  /**
   * Re-encrypts what the column stores, and encrypts plaintext if that is {@linkplain #with
   * accepted}. As a bean, it also keeps keys in use with which rows are encrypted.
   *
   * @param stored the column, with associated data if its rows are {@linkplain #boundTo bound}
   */
  public <I> Reencryption<I> reencryptBytes(JdbcColumn<I> stored) {
    return Reencryption.of(
        new StoredValues(keys, bytes -> bytes, forReencryption()::reencryptBytes), stored);
  }

  private byte[] reencryptBytes(byte[] stored, byte[] data) {
    EncryptedColumn<T> column = data.length == 0 ? this : withAssociatedData(data);
    return column.toBytes(column.fromBytes(stored));
  }

  /** The same for a column of text. */
  public <I> Reencryption<I> reencryptText(JdbcColumn<I> stored) {
    return Reencryption.of(
        new StoredValues(keys, EncryptedColumn::ciphertext, forReencryption()::reencryptText),
        stored.asText(text -> text.getBytes(UTF_8), bytes -> new String(bytes, UTF_8)));
  }

  private byte[] reencryptText(byte[] stored, byte[] data) {
    EncryptedColumn<T> column = data.length == 0 ? this : withAssociatedData(data);
    return column.toText(column.fromText(new String(stored, UTF_8))).getBytes(UTF_8);
  }

  /** The ciphertext in stored text; empty if there is none. */
  private static byte[] ciphertext(byte[] text) {
    try {
      return decode(new String(text, UTF_8));
    } catch (IllegalArgumentException ex) {
      return new byte[0];
    }
  }

  private static String encode(byte[] ciphertext) {
    return MARKER + Base64.getEncoder().encodeToString(ciphertext);
  }

  private static byte[] decode(String text) {
    if (!text.startsWith(MARKER)) {
      throw new IllegalArgumentException("The text is not encrypted: it does not start with lk:");
    }
    ByteBuffer encoded = ByteBuffer.wrap(text.stripTrailing().getBytes(ISO_8859_1)); // char(n)
    return Base64.getDecoder().decode(encoded.position(MARKER.length())).array();
  }

  /** The names of the table and column. */
  @Override
  public String toString() {
    return name;
  }
}
