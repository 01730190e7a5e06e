package dev.latchkey.sealed.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.HybridEncrypt;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.PercentEncoding;
import dev.latchkey.internal.Printable;
import dev.latchkey.internal.Shell;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One field in a sealed file: {@code PATH#FIELD BASE64_CIPHERTEXT}. The name is the context of the
 * encryption, so a value does not open under another name.
 *
 * @param name path and field, both percent-encoded
 */
record SealedLine(String name, String ciphertext) {

  static final int MAX_VALUE_BYTES = 64 << 10;

  private static final Pattern NAME = Pattern.compile("([\\w./%-]++)#([\\w./%-]++)");

  /** The byte 1 and the ID of the key. */
  private static final int PREFIX = 5;

  /** The prefix, the encapsulated key and the tag. */
  private static final int OVERHEAD = PREFIX + 32 + 16;

  /** Values are padded to a multiple of this size, which hides the length of a password. */
  private static final int BLOCK = 32;

  private static final byte END_OF_VALUE = (byte) 0x80;

  /** Parses the words of a line; empty if it is damaged, as far as that shows without the key. */
  static Optional<SealedLine> parse(List<String> words) {
    if (words.size() != 2 || !isName(words.get(0))) {
      return Optional.empty();
    }
    return decode(words.get(1))
        .filter(it -> it.length > OVERHEAD && (it.length - OVERHEAD) % BLOCK == 0 && it[0] == 1)
        .map(it -> new SealedLine(words.get(0), words.get(1)));
  }

  /** Decodes canonical Base64. */
  static Optional<byte[]> decode(String base64) {
    try {
      return Optional.of(Base64.getDecoder().decode(base64))
          .filter(bytes -> Base64.getEncoder().encodeToString(bytes).equals(base64));
    } catch (IllegalArgumentException ex) {
      return Optional.empty();
    }
  }

  /** A name has one spelling, so that a repeated field cannot go unnoticed. */
  private static boolean isName(String name) {
    Matcher parts = NAME.matcher(name);
    try {
      return parts.matches()
          && Stream.of(parts.group(1), parts.group(2))
              .allMatch(it -> PercentEncoding.encode(PercentEncoding.decode(it)).equals(it));
    } catch (IllegalArgumentException ex) {
      return false;
    }
  }

  static SealedLine seal(String path, String field, String value, HybridEncrypt key)
      throws GeneralSecurityException {
    String name = path + "#" + PercentEncoding.encode(field);
    if (!isName(name)) {
      throw new LatchkeyException(
          "'%s' is not a name for a sealed secret".formatted(Printable.name(name)),
          "Name a path and a field, as in secret/shop#password.");
    }
    if (!UTF_8.newEncoder().canEncode(value)) {
      throw new LatchkeyException(
          "The value of %s is not Unicode text".formatted(name), "Encode binary data as Base64.");
    }
    byte[] text = value.getBytes(UTF_8);
    if (text.length > MAX_VALUE_BYTES) {
      throw new LatchkeyException(
          "The value of %s is larger than 64 KiB, the limit of a sealed secret".formatted(name),
          "Mount it as a file, and refer to it with dir@.");
    }
    byte[] padded = Arrays.copyOf(text, (text.length / BLOCK + 1) * BLOCK);
    padded[text.length] = END_OF_VALUE;
    return new SealedLine(
        name, Base64.getEncoder().encodeToString(key.encrypt(padded, name.getBytes(UTF_8))));
  }

  /** The value; empty if the name or the ciphertext was changed. */
  Optional<String> open(HybridDecrypt key) {
    try {
      byte[] padded = key.decrypt(Base64.getDecoder().decode(ciphertext), name.getBytes(UTF_8));
      int end = padded.length - 1;
      while (end > 0 && padded[end] == 0) {
        end--;
      }
      return padded[end] == END_OF_VALUE
          ? Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(padded, 0, end)).toString())
          : Optional.empty();
    } catch (GeneralSecurityException | CharacterCodingException ex) {
      return Optional.empty();
    }
  }

  /** The path, percent-encoded as in a reference. */
  String path() {
    return name.substring(0, name.indexOf('#'));
  }

  String field() {
    return PercentEncoding.decode(name.substring(name.indexOf('#') + 1));
  }

  String keyId() {
    return HexFormat.of().formatHex(Base64.getDecoder().decode(ciphertext), 1, PREFIX);
  }

  String putCommand() {
    return Shell.command("latchkey secret put %s %s", path(), field());
  }

  String text() {
    return name + " " + ciphertext;
  }
}
