package dev.latchkey.annotation.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.Mac;
import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

@Tag("slow")
class UnnamedMocksTests {

  @ParameterizedTest
  @ValueSource(classes = {Unnamed.class, UnnamedTestBean.class})
  void failsWithTheFixWhenAMockDoesNotNameAKeyset(Class<?> test) {
    assertThat(failureOf(test))
        .rootCause()
        .isInstanceOf(LatchkeyException.class)
        .hasMessage(
            ("Field 'aead' of %s does not replace the bean of a keyset, because it does"
                    + " not name a keyset")
                .formatted(test.getName()))
        .extracting(ex -> ((LatchkeyException) ex).action())
        .asString()
        .startsWith(
            "Add @RotatingKey(\"orders\") to the field, or another of the keysets orders, cards.")
        .endsWith("@MockitoBean(name = \"aead\").");
  }

  @ParameterizedTest
  @ValueSource(classes = {Named.class, OtherType.class, OwnBean.class})
  void acceptsAMockWhenItCannotBeMeantForAKey(Class<?> test) {
    assertThat(failureOf(test)).isNull();
  }

  private static Throwable failureOf(Class<?> test) {
    return org.assertj.core.api.Assertions.catchThrowable(
        () ->
            new TestContextManager(test)
                .prepareTestInstance(test.getDeclaredConstructor().newInstance()));
  }

  @SpringBootTest(
      classes = Application.class,
      webEnvironment = SpringBootTest.WebEnvironment.NONE,
      properties = {
        "latchkey.store.type=memory",
        "latchkey.keysets.orders.template=AES256_GCM",
        "latchkey.keysets.cards.template=AES256_GCM",
      })
  @SuppressWarnings("NullAway.Init")
  abstract static class Base {}

  static class Unnamed extends Base {
    @MockitoBean Aead aead;
  }

  static class UnnamedTestBean extends Base {
    @TestBean Aead aead;

    static Aead aead() {
      return Mockito.mock();
    }
  }

  static class Named extends Base {
    @MockitoBean(name = "aead")
    Aead aead;

    @MockitoBean
    @RotatingKey("orders")
    Aead orders;
  }

  static class OtherType extends Base {
    @MockitoBean Mac mac;
  }

  @SpringBootTest(
      classes = {Application.class, OwnAead.class},
      webEnvironment = SpringBootTest.WebEnvironment.NONE)
  static class OwnBean extends Base {
    @MockitoBean Aead aead;
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class})
  static class Application {}

  @Configuration(proxyBeanMethods = false)
  static class OwnAead {
    @Bean
    Aead own() {
      return Mockito.mock();
    }
  }
}
