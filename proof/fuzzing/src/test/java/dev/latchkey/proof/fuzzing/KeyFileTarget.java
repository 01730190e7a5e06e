package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.imports.internal.format.ExistingKeys;
import dev.latchkey.imports.internal.format.ImportedJwtKeys;
import dev.latchkey.imports.internal.format.KeyOptions;
import dev.latchkey.imports.internal.format.KeySource;
import dev.latchkey.imports.internal.format.SecretEncoding;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.internal.KeysetDraft;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The secrets and key files that a keyset for tokens imports, and the token that checks them. */
final class KeyFileTarget implements Target {

  private static final KeysetTemplate SECRETS = KeysetTemplate.of("JWT_HS256");
  private static final KeysetTemplate PRIVATE_KEYS = KeysetTemplate.of("JWT_ES256");

  @Override
  public Map<String, Parser> parsers() {
    return Map.of(
        "private", content -> start(content, PRIVATE_KEYS, withPassword("changeit")),
        "secret", content -> start(content, SECRETS, secret(null, null)),
        "base64", content -> start(content, SECRETS, secret(SecretEncoding.BASE64, null)),
        "legacy-base64",
            content -> start(content, SECRETS, secret(SecretEncoding.LEGACY_BASE64, null)),
        "hex", content -> start(content, SECRETS, secret(SecretEncoding.HEX, null)),
        "sample-token",
            token ->
                start(
                    Canary.bytes(),
                    SECRETS,
                    secret(SecretEncoding.TEXT, new String(token, UTF_8))));
  }

  private static KeyOptions secret(@Nullable SecretEncoding encoding, @Nullable String token) {
    return new KeyOptions(encoding, null, null, null, true, token);
  }

  private static boolean start(byte[] content, KeysetTemplate template, KeyOptions options) {
    if (Pattern.compile("\"kid\"[^\"]*+\"(?:\\\\.|[^\"])*+")
        .matcher(new String(content, UTF_8))
        .results()
        .anyMatch(kid -> Canary.isIn(kid.group()))) {
      return false; // a mutation has copied it into a name, which messages show
    }
    Optional<ExistingKeys> keys =
        ImportedJwtKeys.read(
            new KeySource("file", "tokens", options, false, doubt -> Canary.refuseIn(doubt.text())),
            content,
            template.family());
    if (keys.isEmpty()) {
      return false;
    }
    KeysetDraft draft;
    try {
      draft = keys.get().start(FixedKeyset.ID, template, Duration.ZERO).draft(true);
    } catch (LatchkeyException refusal) {
      if (String.valueOf(refusal.getMessage()).contains("contains a key for RS256")) {
        return true; // with a template for RSA, generating the spare would take most of the time
      }
      throw refusal;
    }
    assertThat(draft.contradiction(FixedKeyset.ID, 1)).isEmpty();
    return true;
  }

  private static KeyOptions withPassword(String password) {
    return new KeyOptions(
        /* encoding= */ null,
        password,
        /* alias= */ null,
        /* kid= */ null,
        /* shortSecret= */ false,
        /* sampleToken= */ null);
  }
}
