package dev.latchkey.releases;

import static dev.latchkey.releases.tokens.TokenKeysApplication.sign;
import static dev.latchkey.releases.tokens.TokenKeysApplication.verify;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.keysets.KeysetApplication;
import dev.latchkey.releases.stores.Store;
import dev.latchkey.releases.tokens.TokenKeysApplication;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Opens the imported token keys of each release, and its keysets whose keys stay in a KMS. */
class StoredTokenKeysIntegrationTests {

  static List<Recording> recordings() throws IOException {
    return Recording.of("tokens-embedded|tokens-vault|tokens-aws");
  }

  static List<Recording> compromises() throws IOException {
    return Recording.of("no-next-key");
  }

  @ParameterizedTest
  @MethodSource("compromises")
  void replacesACompromisedKeyThatHadNoNextKey(Recording recording, @TempDir Path work)
      throws Exception {
    try (Store store = recording.load(work);
        ConfigurableApplicationContext application =
            TokenKeysApplication.start(Recording.RESUME_JOBS_SOON, store.arguments())) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(KeysetApplication.status(application, "remote").get("keys"))
                      .extracting(key -> key.path("compromised").asBoolean(false))
                      .contains(true, false));
      String before = sign(application, "remote");
      assertThat(verify(application, "remote", before)).isEqualTo("remote");

      application.getBean(RotationEndpoint.class).perform("remote", "rotate", null, true);

      String after = sign(application, "remote");
      assertThat(after).doesNotStartWith(before.substring(0, before.indexOf('.')));
      assertThat(verify(application, "remote", after)).isEqualTo("remote");
    }
  }

  /** RS256 is deterministic, so the same header gives the same token. */
  @Test
  void signsAsTheImportingReleaseDidOnceTheTemplateIsRaw(@TempDir Path work) throws Exception {
    Recording recording = new Recording("858679b6", "tokens-embedded");
    String recorded =
        JsonMapper.shared().readTree(recording.file("tokens.json")).get("unnamed").asString();
    try (Store store = recording.load(work)) {
      String meanwhile;
      try (ConfigurableApplicationContext application =
          TokenKeysApplication.start(Map.of(), store.arguments())) {
        meanwhile = sign(application, "unnamed");
      }
      String[] raw =
          StringUtils.addStringToArray(
              store.arguments(), "--latchkey.keysets.unnamed.template=JWT_RS256_2048_F4_RAW");

      try (ConfigurableApplicationContext application = TokenKeysApplication.start(Map.of(), raw)) {
        assertThat(sign(application, "unnamed")).isEqualTo(recorded).isNotEqualTo(meanwhile);
        assertThat(verify(application, "unnamed", meanwhile)).isEqualTo("unnamed");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void signsWithTheStoredKeysAndAcceptsTheirTokensAfterARotation(
      Recording recording, @TempDir Path work) throws Exception {
    signAndRotate(recording, work, Set.of("secret", "named", "remote"));
  }

  /** Generating an RSA key takes seconds. */
  @Test
  void acceptsTheTokensOfTheFirstImportedRsaKeyAfterARotation(@TempDir Path work) throws Exception {
    signAndRotate(new Recording("858679b6", "tokens-embedded"), work, Set.of("unnamed"));
  }

  @Test
  void acceptsTheTokensOfAnRsaKeyInVaultAfterARotation(@TempDir Path work) throws Exception {
    signAndRotate(new Recording("37138dcb", "tokens-vault"), work, Set.of("unnamed"));
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("recordings")
  void acceptsTheTokensOfEachStoredRsaKeyAfterARotation(Recording recording, @TempDir Path work)
      throws Exception {
    signAndRotate(recording, work, Set.of("unnamed"));
  }

  /** Signs and verifies with every keyset, also with those that it does not rotate. */
  private static void signAndRotate(Recording recording, Path work, Set<String> rotating)
      throws Exception {
    JsonNode tokens = JsonMapper.shared().readTree(recording.file("tokens.json"));
    try (Store store = recording.load(work);
        ConfigurableApplicationContext application =
            TokenKeysApplication.start(Map.of(), store.arguments())) {
      assertThat(KeysetApplication.status(application, "remote").at("/signing/privateKeys"))
          .hasSize(2);
      for (String keyset : TokenKeysApplication.KEYSETS) {
        String before = sign(application, keyset);
        if (rotating.contains(keyset)) {
          application.getBean(RotationEndpoint.class).perform(keyset, "rotate", null, true);
        }

        for (String token :
            List.of(tokens.get(keyset).asString(), before, sign(application, keyset))) {
          assertThat(verify(application, keyset, token)).isEqualTo(keyset);
        }
      }
    }
  }
}
