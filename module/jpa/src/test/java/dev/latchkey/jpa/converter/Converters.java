package dev.latchkey.jpa.converter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.test.BaoServer;
import jakarta.persistence.AttributeConverter;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jasypt.util.text.BasicTextEncryptor;
import org.springframework.beans.factory.annotation.Value;

/** Converters as applications write them, with their faults. */
final class Converters {

  static final OldKey RIGHT = new OldKey("the old password");
  static final OldKey WRONG = new OldKey("the password of another environment");

  private static final SecureRandom RANDOM = new SecureRandom();

  private Converters() {}

  /** The bean from which converters get their key. */
  public record OldKey(String password) {

    byte[] apply(int mode, String cipher, AlgorithmParameterSpec parameters, byte[] input) {
      try {
        byte[] key = MessageDigest.getInstance("SHA-256").digest(password.getBytes(UTF_8));
        Cipher aes = Cipher.getInstance(cipher);
        aes.init(mode, new SecretKeySpec(key, "AES"), parameters);
        return aes.doFinal(input);
      } catch (GeneralSecurityException ex) {
        throw new IllegalStateException(ex);
      }
    }

    byte[] cbc(int mode, byte[] input) {
      return apply(mode, "AES/CBC/PKCS5Padding", new IvParameterSpec(new byte[16]), input);
    }

    byte[] seal(byte[] value) {
      byte[] iv = new byte[16];
      RANDOM.nextBytes(iv);
      byte[] sealed =
          apply(Cipher.ENCRYPT_MODE, "AES/GCM/NoPadding", new GCMParameterSpec(128, iv), value);
      return ByteBuffer.allocate(16 + sealed.length).put(iv).put(sealed).array();
    }

    byte[] open(byte[] stored) {
      return apply(
          Cipher.DECRYPT_MODE,
          "AES/GCM/NoPadding",
          new GCMParameterSpec(128, stored, 0, 16),
          Arrays.copyOfRange(stored, 16, stored.length));
    }
  }

  private static String encode(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static byte[] decode(String text) {
    return Base64.getDecoder().decode(text);
  }

  public abstract static class OfText implements AttributeConverter<String, String> {

    abstract String encrypt(String value);

    abstract String decrypt(String stored);

    @Override
    public String convertToDatabaseColumn(String value) {
      return value == null || value.isEmpty() ? value : encrypt(value);
    }

    @Override
    public String convertToEntityAttribute(String stored) {
      return stored == null || stored.isEmpty() ? stored : decrypt(stored);
    }
  }

  public static class Ecb extends OfText {
    private final OldKey key;

    public Ecb(OldKey key) {
      this.key = key;
    }

    @Override
    String encrypt(String value) {
      return encode(key.apply(Cipher.ENCRYPT_MODE, "AES", null, value.getBytes(UTF_8)));
    }

    @Override
    String decrypt(String stored) {
      return new String(key.apply(Cipher.DECRYPT_MODE, "AES", null, decode(stored)), UTF_8);
    }
  }

  /** What a converter does when it cannot decrypt. */
  public enum Habit {
    THROWS,
    THROWS_THE_VALUE,
    RETURNS_NULL,
    RETURNS_ITS_INPUT,
    RETURNS_ITS_INPUT_AND_READS_LATIN_1,
    RETURNS_A_PLACEHOLDER,
    RETURNS_AN_EMPTY_TEXT
  }

  /** CBC with a fixed vector. */
  public static class Cbc extends OfText {
    private final OldKey key;
    private final Habit habit;

    public Cbc(OldKey key, Habit habit) {
      this.key = key;
      this.habit = habit;
    }

    @Override
    String encrypt(String value) {
      if (habit == Habit.THROWS_THE_VALUE && value.contains("rejected")) {
        throw new IllegalArgumentException("Cannot encrypt " + value);
      }
      return encode(key.cbc(Cipher.ENCRYPT_MODE, value.getBytes(UTF_8)));
    }

    @Override
    String decrypt(String stored) {
      try {
        return new String(
            key.cbc(Cipher.DECRYPT_MODE, decode(stored)),
            habit == Habit.RETURNS_ITS_INPUT_AND_READS_LATIN_1 ? ISO_8859_1 : UTF_8);
      } catch (RuntimeException ex) {
        return switch (habit) {
          case THROWS -> throw ex;
          case THROWS_THE_VALUE -> throw new IllegalArgumentException("secret " + stored, ex);
          case RETURNS_NULL -> null;
          case RETURNS_ITS_INPUT, RETURNS_ITS_INPUT_AND_READS_LATIN_1 -> stored;
          case RETURNS_A_PLACEHOLDER -> "***";
          case RETURNS_AN_EMPTY_TEXT -> "";
        };
      }
    }
  }

  /** Takes text without its prefix for plaintext. */
  public static class PrefixedGcm extends OfText {
    private final OldKey key;

    public PrefixedGcm(OldKey key) {
      this.key = key;
    }

    @Override
    String encrypt(String value) {
      return "enc:" + encode(key.seal(value.getBytes(UTF_8)));
    }

    @Override
    String decrypt(String stored) {
      return stored.startsWith("enc:")
          ? new String(key.open(decode(stored.substring(4))), UTF_8)
          : stored;
    }
  }

  /** GCM in hexadecimal, as Spring Security's {@code Encryptors.delux} lays it out. */
  public static class HexGcm extends OfText {
    private final OldKey key;

    public HexGcm(OldKey key) {
      this.key = key;
    }

    @Override
    String encrypt(String value) {
      return HexFormat.of().formatHex(key.seal(value.getBytes(UTF_8)));
    }

    @Override
    String decrypt(String stored) {
      return new String(key.open(HexFormat.of().parseHex(stored)), UTF_8);
    }
  }

  public static class Jasypt extends OfText {
    private final BasicTextEncryptor encryptor = new BasicTextEncryptor();

    public Jasypt(OldKey key) {
      encryptor.setPassword(key.password);
    }

    @Override
    String encrypt(String value) {
      return encryptor.encrypt(value);
    }

    @Override
    String decrypt(String stored) {
      return encryptor.decrypt(stored);
    }
  }

  public static class Transit extends OfText {
    private static final BaoServer SERVER = BaoServer.shared();
    private static final String MOUNT = SERVER.mountTransit();

    private static String call(String operation, String input, String value, String output) {
      return SERVER
          .post("%s/%s/cards".formatted(MOUNT, operation), Map.of(input, value))
          .at("/data/" + output)
          .asString();
    }

    @Override
    String encrypt(String value) {
      return call("encrypt", "plaintext", encode(value.getBytes(UTF_8)), "ciphertext");
    }

    @Override
    String decrypt(String stored) {
      return new String(decode(call("decrypt", "ciphertext", stored, "plaintext")), UTF_8);
    }
  }

  /** Decrypts any text, with any key. */
  public static class Ctr extends OfText {
    private final OldKey key;

    public Ctr(OldKey key) {
      this.key = key;
    }

    private byte[] apply(byte[] vector, byte[] input) {
      return key.apply(
          Cipher.ENCRYPT_MODE, "AES/CTR/NoPadding", new IvParameterSpec(vector), input);
    }

    @Override
    String encrypt(String value) {
      byte[] vector = Arrays.copyOf(value.getBytes(UTF_8), 16); // keeps the tests repeatable
      return encode(vector) + ":" + encode(apply(vector, value.getBytes(UTF_8)));
    }

    @Override
    String decrypt(String stored) {
      String[] parts = stored.split(":", 2);
      return new String(apply(decode(parts[0]), decode(parts[1])), UTF_8);
    }
  }

  /** Stores null as an empty text, and fails for NULL. */
  public static class EmptyForNull extends Ecb {
    public EmptyForNull(OldKey key) {
      super(key);
    }

    @Override
    public String convertToDatabaseColumn(String value) {
      return value == null || value.isEmpty() ? "" : encrypt(value);
    }

    @Override
    public String convertToEntityAttribute(String stored) {
      return stored.isEmpty() ? null : decrypt(stored);
    }
  }

  /** Reads NULL as an empty text. */
  public static class NeverNull extends Ecb {
    public NeverNull(OldKey key) {
      super(key);
    }

    @Override
    public String convertToEntityAttribute(String stored) {
      return stored == null ? "" : super.convertToEntityAttribute(stored);
    }
  }

  /** Gets its key from a property, and returns what it cannot decrypt. */
  public static class Configured extends Cbc {
    public Configured(@Value("${old.key}") String key) {
      super(new OldKey(key), Habit.RETURNS_ITS_INPUT);
    }
  }

  /** Uses the key of the thread's tenant. */
  public static class OfTenant extends OfText {
    static final ThreadLocal<OldKey> KEY = new ThreadLocal<>();

    @Override
    String encrypt(String value) {
      return new Ecb(KEY.get()).encrypt(value);
    }

    @Override
    String decrypt(String stored) {
      return new Ecb(KEY.get()).decrypt(stored);
    }
  }

  public enum Level {
    SECRET_LOW,
    SECRET_HIGH
  }

  public static class Levels implements AttributeConverter<Level, String> {
    private final Ecb text;

    public Levels(OldKey key) {
      this.text = new Ecb(key);
    }

    @Override
    public String convertToDatabaseColumn(Level value) {
      return value == null ? null : text.encrypt(value.name());
    }

    @Override
    public Level convertToEntityAttribute(String stored) {
      return stored == null ? null : Level.valueOf(text.decrypt(stored));
    }
  }

  /** Converts bytes, with a key that a bean has put into a static field. */
  public static class StaticHolder implements AttributeConverter<byte[], String> {
    static volatile OldKey key;

    @Override
    public String convertToDatabaseColumn(byte[] value) {
      return value == null ? null : encode(key.seal(value));
    }

    @Override
    public byte[] convertToEntityAttribute(String stored) {
      return stored == null ? null : key.open(decode(stored));
    }
  }
}
