package dev.latchkey.pkcs11;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.jwt.JwtPublicKeySign;
import com.google.crypto.tink.jwt.JwtPublicKeyVerify;
import com.google.crypto.tink.jwt.JwtValidator;
import com.google.crypto.tink.jwt.RawJwt;
import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.store.Backend;
import dev.latchkey.test.internal.software.SoftHsm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

class Pkcs11KmsProviderIntegrationTests {

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class, RotatingKeyAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=shop",
              "latchkey.store.type=memory",
              "latchkey.kms.type=pkcs11",
              "latchkey.keysets.orders.template=AES256_GCM",
              "latchkey.keysets.tokens.template=AES256_GCM");

  @Test
  void wrapsKeysets() {
    SoftHsm hsm = SoftHsm.shared();
    application
        .withPropertyValues(
            "latchkey.kms.pkcs11.library=" + hsm.library(),
            "latchkey.kms.pkcs11.pin-file=" + hsm.pinFile())
        .run(
            context -> {
              Aead aead = context.getBean("ordersAead", Aead.class);
              byte[] ciphertext = aead.encrypt("text".getBytes(UTF_8), null);
              assertThat(aead.decrypt(ciphertext, null)).asString(UTF_8).isEqualTo("text");
            });
  }

  @Test
  void signsTokensInTheHsmAndReplacesAKeyThatIsLost() {
    SoftHsm hsm = SoftHsm.shared();
    application
        .withPropertyValues(
            "latchkey.kms.pkcs11.library=" + hsm.library(),
            "latchkey.kms.pkcs11.pin-file=" + hsm.pinFile(),
            "latchkey.keysets.logins.template=JWT_ES256",
            "latchkey.keysets.logins.private-keys=kms")
        .run(
            context -> {
              KeysetRegistry registry = context.getBean(KeysetRegistry.class);
              JwtPublicKeySign signer = registry.primitive("logins", JwtPublicKeySign.class);
              RawJwt claims = RawJwt.newBuilder().setSubject("ada").withoutExpiration().build();
              String before = signer.signAndEncode(claims);
              SigningKeys keys =
                  context.getBean(Backend.class).keyEncryptionKeys().signingKeys().orElseThrow();
              List<SigningKeys.Listed> listed =
                  keys.list(new KeysetId("shop", "logins"), SigningAlgorithm.ECDSA_P256_SHA256);
              assertThat(listed).as("the active key and the next").hasSize(2);

              listed.forEach(each -> hsm.delete(each.reference()));

              assertThatExceptionOfType(GeneralSecurityException.class)
                  .isThrownBy(() -> signer.signAndEncode(claims))
                  .withMessageContaining("The HSM has no key");
              RotationService rotation = context.getBean(RotationService.class);
              rotation.refresh();
              rotation.find("logins").orElseThrow().perform(KeyAction.ROTATE, null, true, "a test");
              JwtValidator validator = JwtValidator.newBuilder().allowMissingExpiration().build();
              for (String token : List.of(before, signer.signAndEncode(claims))) {
                assertThat(
                        registry
                            .primitive("logins", JwtPublicKeyVerify.class)
                            .verifyAndDecode(token, validator)
                            .getSubject())
                    .isEqualTo("ada");
              }
            });
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void warnsWhenOthersCanReadThePin(@TempDir Path directory, CapturedOutput output)
      throws IOException {
    Path pin = Files.writeString(directory.resolve("pin"), SoftHsm.PIN);
    Files.setPosixFilePermissions(pin, PosixFilePermissions.fromString("rw-r--r--"));

    application
        .withPropertyValues(
            "latchkey.kms.pkcs11.library=" + SoftHsm.shared().library(),
            "latchkey.kms.pkcs11.pin-file=" + pin)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output).containsOnlyOnce("Other users of this machine can read the PIN file " + pin);
  }

  /**
   * As a token for Vault: the environment is fine, the command line and the project's files not.
   */
  @Test
  void acceptsThePinInAPropertyUnlessItIsExposed() {
    ApplicationContextRunner strict =
        application.withPropertyValues(
            "latchkey.kms.pkcs11.library=" + SoftHsm.shared().library(),
            "latchkey.kms.pkcs11.slot=" + SoftHsm.shared().slot(),
            "latchkey.vault.require-external-credentials=true");

    strict
        .withPropertyValues("latchkey.kms.pkcs11.pin=" + SoftHsm.PIN)
        .run(context -> assertThat(context).hasNotFailed());
    strict
        .withSystemProperties("latchkey.kms.pkcs11.pin=" + SoftHsm.PIN)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .rootCause()
                    .isInstanceOfSatisfying(
                        LatchkeyException.class,
                        ex -> assertThat(ex.action()).contains("latchkey.kms.pkcs11.pin-file"))
                    .hasMessageStartingWith(
                        "latchkey.kms.pkcs11.pin is exposed in the command line")
                    .hasMessageNotContaining(SoftHsm.PIN));
  }

  @Test
  void failsWithTheCommandForAnOperatorWhenAKeysetMayNotBeCreated() {
    SoftHsm hsm = SoftHsm.shared();
    application
        .withPropertyValues(
            "latchkey.kms.pkcs11.library=" + hsm.library(),
            "latchkey.kms.pkcs11.pin-file=" + hsm.pinFile(),
            "latchkey.keysets.invoices.template=AES256_GCM",
            "latchkey.keysets.invoices.create=never")
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .rootCause()
                    .hasMessage(
                        "Keyset invoices does not exist at memory/latchkey/shop/invoices, and its"
                            + " property 'create' is 'never' or its 'minimum-generation' is above 1")
                    .isInstanceOfSatisfying(
                        LatchkeyException.class,
                        ex ->
                            assertThat(ex.action())
                                .isEqualTo(
                                    LostKeys.ADVICE
                                        + "\n\n"
                                        + """
                                    Its key-encryption key does not exist either. If the keyset is \
                                    new, an operator runs:

                                        pkcs11-tool --module %s --slot-index 0 --login --keygen \
                                    --key-type AES:32 --sensitive --private \
                                    --label latchkey.shop.invoices.1.$(date +%%s)

                                    Then start the application once with create=if-absent and a \
                                    policy that allows it, or check mount, path and owner. \
                                    If you set 'minimum-generation', the keyset has existed \
                                    before: restore it instead of creating other keys.\
                                    """,
                                    hsm.library())));
  }

  @Test
  void failsWhenThereIsNoLibrary() {
    application
        .withPropertyValues(
            "latchkey.kms.pkcs11.library=/nowhere/hsm.so",
            "latchkey.kms.pkcs11.pin-file=/nowhere/pin")
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .rootCause()
                    .isInstanceOf(LatchkeyException.class)
                    .hasMessage("There is no PKCS#11 library at /nowhere/hsm.so"));
  }

  @ParameterizedTest
  @CsvSource({
    ", /run/pin, , latchkey.kms.pkcs11.library is not set",
    "hsm.so, /run/pin, , latchkey.kms.pkcs11.library is not an absolute path",
    "/hsm.so, , , latchkey.kms.pkcs11.pin-file is not set",
    "/hsm.so, /run/pin, 1234, Both latchkey.kms.pkcs11.pin and latchkey.kms.pkcs11.pin-file are set"
  })
  void refusesMissingPathsAndASecondPin(Path library, Path pinFile, String pin, String message) {
    Pkcs11Properties properties =
        new Pkcs11Properties(library, 0, null, pin, pinFile, "{owner}.{keyset}", 8);

    assertThatThrownBy(properties::settings)
        .isInstanceOf(LatchkeyException.class)
        .hasMessageStartingWith(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"latchkey.{keyset}", "latchkey.{owner}-{keyset}", "{keyset}{owner}."})
  void refusesALabelThatTwoKeysetsShare(String label) {
    assertThatThrownBy(() -> new Pkcs11Properties(null, 0, null, null, null, label, 8))
        .isInstanceOf(LatchkeyException.class)
        .hasMessageStartingWith("Invalid latchkey.kms.pkcs11.key-label '%s'", label);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"latchkey.{owner}.{keyset}", "{keyset}-of.{owner}", "a.{owner}_.b-{keyset}"})
  void acceptsALabelOfEachKeysetsOwn(String label) {
    assertThat(new Pkcs11Properties(null, 0, null, null, null, label, 8).keyLabel())
        .isEqualTo(label);
  }
}
