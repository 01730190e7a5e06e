package dev.latchkey.jpa.converter;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.converter.Converters.RIGHT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.converter.Converters.Ecb;
import dev.latchkey.jpa.converter.Converters.OfText;
import dev.latchkey.jpa.converter.Converters.OldKey;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A run's own instances of a converter read what the instance of {@code @Convert} has written. */
class ConverterStateIntegrationTests {

  private static final int ROWS = 30;

  /** Initializes its ciphers once, so that a failure also spoils the following calls. */
  public static class KeptCiphers extends OfText {
    private final Cipher encrypting = Cipher.getInstance("AES/CBC/PKCS5Padding");
    private final Cipher decrypting = Cipher.getInstance("AES/CBC/PKCS5Padding");

    public KeptCiphers() throws GeneralSecurityException {
      SecretKeySpec key = new SecretKeySpec(new byte[16], "AES");
      encrypting.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(new byte[16]));
      decrypting.init(Cipher.DECRYPT_MODE, key, new IvParameterSpec(new byte[16]));
    }

    @Override
    String encrypt(String value) {
      return Base64.getEncoder().encodeToString(apply(encrypting, value.getBytes(UTF_8)));
    }

    @Override
    String decrypt(String stored) {
      return new String(apply(decrypting, Base64.getDecoder().decode(stored)), UTF_8);
    }

    private synchronized byte[] apply(Cipher cipher, byte[] input) {
      try {
        return cipher.doFinal(input);
      } catch (GeneralSecurityException ex) {
        throw new IllegalStateException(ex);
      }
    }
  }

  /** Its bean puts the ciphers, with their key, into a static field. */
  public static class StaticKey extends OfText {
    private static volatile KeptCiphers ciphers;

    static StaticKey bean() {
      ciphers = BeanUtils.instantiateClass(KeptCiphers.class);
      return new StaticKey();
    }

    @Override
    String encrypt(String value) {
      return ciphers.encrypt(value);
    }

    @Override
    String decrypt(String stored) {
      return ciphers.decrypt(stored);
    }
  }

  /** Its bean has another key than a new instance, so the rows show which of them is used. */
  public static class KeyOnBean extends OfText {
    private OldKey key = new OldKey("default");

    static KeyOnBean bean() {
      KeyOnBean bean = new KeyOnBean();
      bean.key = RIGHT;
      return bean;
    }

    @Override
    String encrypt(String value) {
      return new Ecb(key).encrypt(value);
    }

    @Override
    String decrypt(String stored) {
      return new Ecb(key).decrypt(stored);
    }
  }

  @Entity(name = "person")
  static class Before {
    @Id Long id;

    @Convert(converter = KeptCiphers.class)
    String name;

    @Convert(converter = StaticKey.class)
    String city;

    @Convert(converter = KeyOnBean.class)
    String note;
  }

  @Entity(name = "person")
  static class Moving {
    @Id Long id;

    @Encrypted(value = "customers", formerly = @Formerly(converter = KeptCiphers.class))
    String name;

    @Encrypted(value = "customers", formerly = @Formerly(converter = StaticKey.class))
    String city;

    @Encrypted(value = "customers", formerly = @Formerly(converter = KeyOnBean.class))
    String note;
  }

  @TempDir Path keys;

  private final Schema schema =
      Database.POSTGRESQL
          .create()
          .execute("create table person (id bigint primary key, name text, city text, note text)");

  private ApplicationContextRunner version(Class<?> entity) {
    return Application.version(schema, keys, entity)
        .withBean(StaticKey.class, StaticKey::bean)
        .withBean(KeyOnBean.class, KeyOnBean::bean);
  }

  @Test
  void movesAllRowsWhereverTheConverterKeepsItsState() {
    run(
        version(Before.class),
        twin -> {
          for (long id = 1; id <= ROWS; id++) {
            Before person = new Before();
            person.id = id;
            person.name = person.city = person.note = "value " + id;
            twin.save(person);
          }
        });

    run(
        version(Moving.class)
            .withPropertyValues(
                "latchkey.fields.plaintext.person.name=accept",
                "latchkey.fields.plaintext.person.city=accept",
                "latchkey.fields.plaintext.person.note=accept"),
        it -> {
          assertValues(it);
          ConverterTwinIntegrationTests.assertComplete(it.reencrypt("customers"));
          assertValues(it);
        });
  }

  private static void assertValues(Application application) {
    for (long id = 1; id <= ROWS; id++) {
      Moving person = application.find(Moving.class, id);
      assertThat(List.of(person.name, person.city, person.note)).containsOnly("value " + id);
    }
  }
}
