package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;

import dev.latchkey.LatchkeyException;
import dev.latchkey.action.internal.Shop.Result;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.SigningKeys;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The jar's {@code compromise} while the KMS creates no signing key. */
class CompromiseActionTests {

  private static final String REASON = "The quota is exhausted";

  private final Shop shop = new Shop();
  private final KeyEncryptionKeys working = shop.kms;

  @BeforeEach
  void deployAndRefuseNewKeys() {
    shop.properties.add("latchkey.keysets.tokens.private-keys=kms");
    shop.deploy();
    SigningKeys full = mock(SigningKeys.class, delegatesTo(working.signingKeys().orElseThrow()));
    doThrow(new LatchkeyException(REASON, "Raise it.")).when(full).create(any(), any());
    shop.kms = mock(KeyEncryptionKeys.class, delegatesTo(working));
    doReturn(Optional.of(full)).when(shop.kms).signingKeys();
  }

  @ParameterizedTest
  @ValueSource(strings = {"force=false", "force=true"})
  void needsAPersonUntilTheRepeatedRequestGetsANewKey(String force) {
    String leaked = activeKey();

    for (int attempt = 0; attempt < 2; attempt++) {
      Result waiting = shop.act("action=compromise", "keyset=tokens", force);

      assertThat(waiting.out()).contains("still active", "compromised-key-active", REASON);
      assertThat(waiting.code()).isEqualTo(4);
    }
    shop.kms = working;
    Result repeated = shop.act("action=compromise", "keyset=tokens", force);

    assertThat(repeated.code()).as(repeated.out()).isZero();
    assertThat(activeKey()).isNotEqualTo(leaked);
  }

  @ParameterizedTest
  @ValueSource(strings = {"force=false", "force=true"})
  void isDoneWhenTheNextKeyTakesOver(String force) {
    String leaked = activeKey();

    Result done = shop.act("action=compromise", "keyset=tokens", "key=" + leaked, force);

    assertThat(done.out()).contains(REASON).doesNotContain("compromised-key-active");
    assertThat(done.code()).isZero();
    assertThat(activeKey()).isNotEqualTo(leaked);
    Result status = shop.act("action=status");
    assertThat(status.out()).contains("no next key");
    assertThat(status.code()).isEqualTo(4);
  }

  private String activeKey() {
    return shop.act("action=status", "format=json")
        .json()
        .at("/keysets/tokens/keys")
        .valueStream()
        .filter(it -> it.path("state").asString().equals("ACTIVE"))
        .findFirst()
        .orElseThrow()
        .path("id")
        .asString();
  }
}
