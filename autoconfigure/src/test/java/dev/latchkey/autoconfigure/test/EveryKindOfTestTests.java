package dev.latchkey.autoconfigure.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.test.LatchkeyTest;
import dev.latchkey.test.LatchkeyTester;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** {@code @LatchkeyTest} in contexts without auto-configuration. */
final class EveryKindOfTestTests {

  private static final String APPLICATION =
      "spring.config.location=classpath:dev/latchkey/env/slice.properties";

  @LatchkeyTest(
      secrets = {
        "vault@secret/db#password=test",
        "vault@secret/db#user=shop",
        "vault@secret/mail#password=mailed"
      })
  abstract static class AnyKind {

    @Test
    void rotatesTheKeysetOfABean(@Autowired Cards cards, @Autowired LatchkeyTester latchkey)
        throws GeneralSecurityException {
      byte[] before = cards.aead.encrypt(new byte[] {1}, new byte[0]);

      latchkey.rotate("orders");

      assertThat(cards.aead.decrypt(before, new byte[0])).containsExactly(1);
      assertThat(cards.aead.encrypt(new byte[] {1}, new byte[0]))
          .matches(after -> Arrays.mismatch(after, before) < 5, "has another key ID");
      assertThat(cards.password).isEqualTo("test");
    }
  }

  @Nested
  @SpringBootTest(
      classes = Cards.class,
      webEnvironment = WebEnvironment.NONE,
      properties = APPLICATION)
  class WithSelectedClasses extends AnyKind {}

  @Nested
  @SpringJUnitConfig(Cards.class)
  @TestPropertySource(properties = APPLICATION)
  class WithoutSpringBoot extends AnyKind {

    @Test
    void getsNoOtherPropertyOfTheApplication(@Autowired Environment environment) {
      assertThat(environment.containsProperty("app.maybe")).isFalse();
    }
  }

  @Nested
  @ExtendWith(SpringExtension.class)
  @ContextHierarchy({
    @ContextConfiguration(classes = Cards.class),
    @ContextConfiguration(classes = Child.class)
  })
  @TestPropertySource(properties = "latchkey.keysets.orders.template=AES128_GCM")
  class InAHierarchy extends AnyKind {}

  @Configuration(proxyBeanMethods = false)
  static class Child {}

  static class Cards {

    private final Aead aead;
    private final String password;

    Cards(@RotatingKey("orders") Aead aead, @Value("${vault@secret/db#password}") String password) {
      this.aead = aead;
      this.password = password;
    }
  }
}
