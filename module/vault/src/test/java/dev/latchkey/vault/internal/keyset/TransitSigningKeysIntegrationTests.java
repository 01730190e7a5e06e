package dev.latchkey.vault.internal.keyset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.SigningKeysContract;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.client.ReadProofs;
import dev.latchkey.vault.internal.client.ResponseLimit;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultTestConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The application has only the rules that Latchkey prints, and so does its operator. */
final class TransitSigningKeysIntegrationTests extends SigningKeysContract {

  private static final KeysetId TOKENS = new KeysetId("shop", "tokens");
  private static final SigningAlgorithm ES256 = SigningAlgorithm.ECDSA_P256_SHA256;
  private static final String NAME = "latchkey.shop.tokens.ecdsa-p256";

  private final BaoServer server = BaoServer.shared();
  private final String mount = server.mountTransit();
  private final String policy = server.policy(ReadProofs.POLICY.toString());
  private final String token = server.token(policy);
  private final VaultConnection connection = VaultTestConnection.to(server.uri(), token);
  private final SigningKeys keys = new TransitSigningKeys(connection, mount);
  private final List<PolicyLine> rules = new ArrayList<>(List.of(ReadProofs.POLICY));

  @TempDir private Path directory;

  @AfterEach
  void close() {
    connection.close();
  }

  @Override
  protected SigningKeys keys() {
    return keys;
  }

  @Override
  protected Stream<SigningAlgorithm> algorithms() {
    return super.algorithms().filter(it -> it.keySize() <= 2048);
  }

  @Test
  void waitsLongerForEachNewRsaKey() {
    prepare(TOKENS);
    VaultConnection watched = spy(connection);
    SigningAlgorithm rsa =
        algorithms().filter(it -> it.keySize() == 2048).findFirst().orElseThrow();
    SigningKeys slow = new TransitSigningKeys(watched, mount);

    assertThat(slow.create(TOKENS, rsa)).isNotEqualTo(slow.create(TOKENS, rsa));

    verify(watched, times(2)).post(any(), any(), eq(ResponseLimit.NEW_RSA_KEY));
  }

  @Test
  @Tag("thorough") // creates large RSA keys
  void signsWithLargeRsaKeys() throws GeneralSecurityException {
    prepare(TOKENS);
    for (SigningAlgorithm each : super.algorithms().filter(it -> it.keySize() > 2048).toList()) {
      SigningKey key = keys.create(TOKENS, each);
      Signature verifier = each.newSignature();
      verifier.initVerify(key.publicKey());
      verifier.update(new byte[1]);

      assertThat(verifier.verify(keys.sign(TOKENS, key, new byte[1]))).as(each.name()).isTrue();
    }
  }

  @Override
  protected void prepare(KeysetId keyset) {
    allow(
        super.algorithms()
            .flatMap(it -> TransitSigningKeys.applicationRules(mount, keyset, it, true).stream())
            .toList());
  }

  private void allow(List<PolicyLine> more) {
    rules.addAll(more);
    server.post("sys/policies/acl/" + policy, Map.of("policy", text(PolicyLine.merged(rules))));
  }

  private static String text(List<PolicyLine> lines) {
    return String.join("\n", lines.stream().map(PolicyLine::toString).toList());
  }

  @Override
  protected void operate(KeysetId keyset, OperatorNeededException needed) {
    String operator =
        server.token(server.policy(text(TransitSigningKeys.operatorRules(mount, keyset, ES256))));
    try {
      new OperatorShell(server, Files.createTempDirectory(directory, "bin"), operator)
          .paste(needed.commands());
    } catch (IOException | InterruptedException ex) {
      throw new AssertionError(ex);
    }
  }

  @Test
  void grantsNothingThatLetsAKeyLeaveTheServer() {
    prepare(TOKENS);
    String key = mount + "/keys/" + NAME;

    assertThat(status("POST", key, Map.of("type", "ecdsa-p256", "exportable", true)))
        .isEqualTo(403);
    keys.create(TOKENS, ES256);

    assertThat(
            List.of(
                status("POST", key + "/config", Map.of("exportable", true)),
                status("POST", key + "/trim", Map.of("min_available_version", 1)),
                status("DELETE", key, null),
                status("GET", mount + "/export/signing-key/" + NAME, null),
                status("GET", mount + "/backup/" + NAME, null)))
        .containsOnly(403);
  }

  @Test
  void namesTheCommandThatCreatesTheKeyWhenTheApplicationMayNot() {
    allow(TransitSigningKeys.applicationRules(mount, TOKENS, ES256, false));

    assertThatThrownBy(() -> keys.create(TOKENS, ES256))
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex ->
                assertThat(ex.action())
                    .contains("vault write %s/keys/%s type=ecdsa-p256".formatted(mount, NAME)));

    server.post(mount + "/keys/" + NAME, Map.of("type", "ecdsa-p256"));
    assertThat(keys.create(TOKENS, ES256).reference()).isEqualTo(mount + "/" + NAME + ":2");
  }

  @Test
  void refusesAKeyOfAnotherType() {
    prepare(TOKENS);
    server.post(mount + "/keys/" + NAME, Map.of());

    assertThatThrownBy(() -> keys.list(TOKENS, ES256))
        .hasMessageContaining("is not a plain key of type ecdsa-p256");
  }

  @Test
  void doesNotReportKeysAsMissingWhenItCannotReadThem() {
    assertThatThrownBy(() -> keys.list(TOKENS, ES256)).hasMessageContaining("permission denied");
    try (VaultConnection root = VaultTestConnection.root(server)) {
      assertThatThrownBy(() -> new TransitSigningKeys(root, "nowhere").list(TOKENS, ES256))
          .hasMessageContaining("has no secrets engine");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"min_decryption_version", "min_encryption_version"})
  void doesNotReportARaisedMinimumAsAnOutage(String minimum) {
    prepare(TOKENS);
    SigningKey active = keys.create(TOKENS, ES256);
    keys.create(TOKENS, ES256);
    server.post("%s/keys/%s/config".formatted(mount, NAME), Map.of(minimum, 2));

    assertThatThrownBy(() -> keys.sign(TOKENS, active, new byte[1]))
        .isNotInstanceOf(StoreUnavailableException.class)
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> {
              String advice = ex.action();
              String command = advice.substring(advice.indexOf('`') + 1, advice.lastIndexOf('`'));
              operate(TOKENS, new OperatorNeededException("advice", List.of(command)));
            });
    assertThat(keys.sign(TOKENS, active, new byte[1])).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"exportable", "allow_plaintext_backup"})
  void statesInTheListAndTheReceiptThatAKeyCanLeaveTheServer(String setting) {
    prepare(TOKENS);
    SigningKey key = keys.create(TOKENS, ES256);
    server.post("%s/keys/%s/config".formatted(mount, NAME), Map.of(setting, true));
    assertThat(keys.list(TOKENS, ES256).get(0).exportable()).contains("can leave the server");

    try (VaultConnection root = VaultTestConnection.root(server)) {
      Erased erased = new TransitSigningKeys(root, mount).destroy(TOKENS, key, List.of());

      assertThat(erased.evidence()).anyMatch(line -> line.contains("is exportable, or allows"));
      assertThat(erased.beyondReach()).anyMatch(line -> line.startsWith("exports"));
    }
  }

  private int status(String method, String path, @Nullable Object body) {
    return server.exchange(token, method, path, body).statusCode();
  }
}
