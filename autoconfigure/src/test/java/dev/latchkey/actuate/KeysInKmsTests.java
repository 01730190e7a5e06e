package dev.latchkey.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import com.google.crypto.tink.PublicKeySign;
import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.internal.RotationHealthIndicator;
import dev.latchkey.actuate.internal.RotationMetrics;
import dev.latchkey.actuate.internal.page.RotationPage;
import dev.latchkey.actuate.internal.text.CurlCommands;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.json.JsonMapper;

/** What an application with {@code private-keys=kms} refuses and shows. */
@ExtendWith(OutputCaptureExtension.class)
class KeysInKmsTests {

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class))
          .withPropertyValues(
              "latchkey.store.type=memory",
              "latchkey.keysets.tokens.template=ED25519",
              "latchkey.keysets.tokens.private-keys=kms");

  @ParameterizedTest
  @CsvSource({
    "template=AES256_GCM, do not create public-key signatures, would stop every read",
    "template=HMAC_SHA256_256BITTAG, do not create public-key signatures, would stop every read",
    "template=JWT_HS256, do not create public-key signatures, JWT_ES256",
    "template=JWT_ML_DSA_65, can only be local, JWT_ES256",
    "access=read, only the owner signs, latchkey.keysets.tokens.access=public",
    "access=public, its access is 'public', Remove latchkey.keysets.tokens.private-keys"
  })
  void refusesAKeysetThatCannotSignInAKms(String property, String problem, String fix) {
    application
        .withPropertyValues("latchkey.keysets.tokens." + property)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .rootCause()
                    .hasMessageContainingAll(
                        "latchkey.keysets.tokens.private-keys is 'kms'", problem)
                    .isInstanceOfSatisfying(
                        LatchkeyException.class, ex -> assertThat(ex.action()).contains(fix)));
  }

  @Test
  void refusesAKmsThatOnlyEncrypts() {
    KeyEncryptionKeys encrypting = mock(KeyEncryptionKeys.class);
    application
        .withPropertyValues("latchkey.kms.type=bean")
        .withBean(KeyEncryptionKeys.class, () -> encrypting)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .rootCause()
                    .hasMessageContaining("this KMS only encrypts keysets"));
  }

  @Test
  void showsWhereEachKeyIsAndThatSigningFails(CapturedOutput output) {
    application.run(
        context -> {
          RotationService rotation = context.getBean(RotationService.class);
          PublicKeySign signer = rotation.registry().primitive("tokens", PublicKeySign.class);
          MeterRegistry meters = new SimpleMeterRegistry();
          new RotationMetrics(rotation, Clock.systemUTC()).bindTo(meters);
          KeysetId id = rotation.keyset("tokens").orElseThrow().id();
          SigningKeys kms =
              context.getBean(Backend.class).keyEncryptionKeys().signingKeys().orElseThrow();
          SigningKey unused = kms.create(id, SigningAlgorithm.ED25519);
          signer.sign(new byte[1]);
          rotation.refresh();

          KeysetSnapshot keys = rotation.registry().snapshot("tokens");
          SigningKey active = keys.remoteKeys().get(keys.metadata().active().id()).inKms();
          RotationDescriptor.Keyset shown = describe(rotation).keysets().get("tokens");
          assertThat(output).contains("Signing with a substitute for a KMS");
          assertThat(
                  JsonMapper.shared()
                      .readTree(JsonMapper.shared().writeValueAsString(shown))
                      .at("/signing/privateKeys/" + keys.metadata().active().id())
                      .asString())
              .isEqualTo(active.reference());
          assertThat(
                  RotationPage.of(
                      describe(rotation),
                      List.of(),
                      name -> KeysetNotes.NONE,
                      new PageText(Instant.now(), new CurlCommands("https://shop.example"))))
              .contains("Private key: " + active, "Unused keys in the KMS: " + unused);
          assertThat(meters.get("latchkey.signing.unused").gauge().value()).isOne();

          kms.discard(id, active);
          rotation.registry().onUnknownKey(name -> false); // the test refreshes
          assertThatThrownBy(() -> signer.sign(new byte[1]))
              .isInstanceOf(GeneralSecurityException.class);
          assertThat(describe(rotation).attention())
              .singleElement()
              .asString()
              .contains("Signing failed");
          assertThat(meters.get("latchkey.signing.failing").gauge().value()).isOne();
          assertThat(meters.get("latchkey.signatures").functionCounters())
              .hasSize(2)
              .allMatch(each -> each.count() == 1);
          assertThat(health(rotation)).contains("signing=failing", "Signing failed");

          rotation.refresh();
          rotation.refresh();
          assertThat(signer.sign(new byte[1])).isNotEmpty();
          assertThat(health(rotation)).contains("signing=ok").doesNotContain("problem");
        });
  }

  private static RotationDescriptor describe(RotationService rotation) {
    return RotationDescriptor.describing(
        rotation,
        Map.of(),
        List.of(),
        Map.of(),
        new ProblemList(List.of(rotation), UnaryOperator.identity()).current(),
        null,
        null,
        List.of());
  }

  private static String health(RotationService rotation) {
    return new RotationHealthIndicator(
            rotation,
            mock(RotatingSecrets.class),
            mock(RotatingCertificates.class),
            Optional::empty,
            new ProblemList(List.of(rotation), UnaryOperator.identity()))
        .health()
        .getDetails()
        .toString();
  }
}
