package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.action.internal.Shop.Result;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PublicKeysActionTests {

  private final Shop shop = new Shop();

  @BeforeEach
  void declareTheKeyset() {
    shop.properties.add("latchkey.keysets.webhooks.template=ED25519_RAW");
  }

  @Test
  void printsOnlyTheActiveAndTheNextKeyInBothFormats() {
    shop.deploy();

    Result pem = shop.act("action=public-keys", "keyset=webhooks");
    Result json = shop.act("action=public-keys", "keyset=webhooks", "format=json");

    assertThat(pem.code()).isZero();
    assertThat(pem.out())
        .matches(
            "((#.*\\R)+-----BEGIN PUBLIC KEY-----\\R\\S{60}\\R-----END PUBLIC KEY-----\\R+){2}")
        .containsSubsequence(
            "(active), kid " + json.json().at("/keys/0/kid").stringValue(),
            "(next), kid " + json.json().at("/keys/1/kid").stringValue());
    assertThat(shop.written).isEmpty();
  }

  @Test
  void marksACompromisedKeyThatStillSigns() {
    shop.properties.add("latchkey.keysets.webhooks.rotation.propagation=1d");
    shop.properties.add("latchkey.keysets.webhooks.rotation.emergency-propagation=12m");
    shop.deploy();
    shop.act("action=compromise", "keyset=webhooks");

    assertThat(shop.act("action=public-keys", "keyset=webhooks").out())
        .containsOnlyOnce("COMPROMISED")
        .containsSubsequence("(active)", "COMPROMISED", "(next)");
  }

  @Test
  void refusesOtherKeysets() {
    shop.deploy();

    Result result = shop.act("action=public-keys", "keyset=tokens");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.out()).contains("'tokens' is not a keyset of PublicKeySign", "jwks.path");
  }

  @ParameterizedTest
  @ValueSource(strings = {"JWT_HS256", "AES256_GCM"})
  void advisesNoJwkSetThatStartupRefuses(String template) {
    shop.properties.add("latchkey.keysets.other.template=" + template);
    shop.deploy();

    Result result = shop.act("action=public-keys", "keyset=other");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.out()).contains("ED25519_RAW").doesNotContain("jwks");
  }

  @Test
  void createsNoKeysetForAPartner() {
    Result result = shop.act("action=public-keys", "keyset=webhooks");

    assertThat(result.code()).isNotZero();
    assertThat(shop.written).isEmpty();
  }
}
