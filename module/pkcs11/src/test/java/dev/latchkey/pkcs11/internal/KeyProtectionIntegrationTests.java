package dev.latchkey.pkcs11.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.test.internal.software.SoftHsm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.AuthProvider;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.time.Clock;
import javax.crypto.KeyGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class KeyProtectionIntegrationTests {

  private static final KeysetId OPEN = new KeysetId("shop", "open");
  private static final KeysetId CLOSED = new KeysetId("shop", "closed");
  private static final byte[] TEXT = {1, 2, 3};

  private final SoftHsm hsm = SoftHsm.create();

  @Test
  void warnsOnceOfAKeyThatWorksWithoutThePin(CapturedOutput output) throws Exception {
    TokenSettings settings = settings(hsm.library());
    generate(settings.generator("latchkey.shop.closed.1")).logout();
    generate(
            settings.generator("latchkey.shop.open.1").replace("PRIVATE = true", "PRIVATE = false"))
        .logout();
    KeyEncryptionKeys keys =
        new Pkcs11KeyEncryptionKeys(settings, "latchkey.{owner}.{keyset}", Clock.systemUTC());

    for (KeysetId keyset : new KeysetId[] {OPEN, CLOSED, OPEN}) {
      assertThat(keys.newestVersion(keyset)).isPresent();
      byte[] wrapped = keys.forKeyset(keyset).encrypt(TEXT, TEXT);
      assertThat(keys.forKeyset(keyset).decrypt(wrapped, TEXT)).isEqualTo(TEXT);
    }

    assertThat(output)
        .containsOnlyOnce("Key latchkey.shop.open.1 in the HSM is not private")
        .contains("--sensitive --private --label latchkey.shop.open.2.")
        .doesNotContain("latchkey.shop.closed");
  }

  @Test
  void endsNoLoginOfTheApplication() throws Exception {
    TokenSettings settings = settings(hsm.library());
    generate(settings.generator("latchkey.shop.closed.1"));

    assertThat(
            new Pkcs11KeyEncryptionKeys(settings, "latchkey.{owner}.{keyset}", Clock.systemUTC())
                .newestVersion(CLOSED))
        .isPresent();

    assertThat(hsm.logins()).isEqualTo(1);
  }

  @Test
  void loadsALibraryWhosePathHasBackslashes() throws IOException {
    Path beside = Files.copy(hsm.library(), hsm.library().resolveSibling("C:\\nfast\\1 \"x\".so"));

    assertThat(new Token(settings(beside), Clock.systemUTC()).<Integer>withKeys(KeyStore::size))
        .isZero();
  }

  private TokenSettings settings(Path library) {
    return new TokenSettings(library, "slotListIndex = 0", Pin.in(hsm.pinFile()), 8);
  }

  private static AuthProvider generate(String configuration)
      throws GeneralSecurityException, IOException {
    Provider provider = Security.getProvider("SunPKCS11").configure(configuration);
    KeyStore.getInstance("PKCS11", provider).load(null, SoftHsm.PIN.toCharArray());
    KeyGenerator generator = KeyGenerator.getInstance("AES", provider);
    generator.init(256);
    generator.generateKey();
    return (AuthProvider) provider;
  }
}
