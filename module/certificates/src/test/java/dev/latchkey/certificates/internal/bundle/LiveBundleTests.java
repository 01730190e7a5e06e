package dev.latchkey.certificates.internal.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.certificates.internal.issuing.CertificateRequest;
import dev.latchkey.certificates.internal.issuing.CertificateRequest.Names;
import dev.latchkey.certificates.internal.issuing.DevelopmentCa;
import dev.latchkey.certificates.internal.issuing.Identity;
import dev.latchkey.certificates.internal.issuing.KeyType;
import dev.latchkey.certificates.internal.issuing.SigningRequest;
import java.security.PrivateKey;
import java.time.Clock;
import java.util.List;
import javax.net.ssl.X509ExtendedKeyManager;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.SslOptions;

class LiveBundleTests {

  private final DevelopmentCa ca = DevelopmentCa.create("Test");

  private Identity identity() {
    CertificateRequest request =
        new CertificateRequest(
            "web",
            "pki",
            null,
            new Names("localhost", List.of(), List.of(), List.of()),
            null,
            null);
    return new SigningRequest(request, KeyType.EC_256).submitTo(ca, Clock.systemUTC());
  }

  @Test
  void keyAndChainOfAHandshakeMatchAcrossARenewal() {
    Identity first = identity();
    Identity second = identity();
    LiveBundle bundle = new LiveBundle("web", SslOptions.NONE, first, List.of(ca.certificate()));
    X509ExtendedKeyManager keys = (X509ExtendedKeyManager) bundle.getManagers().getKeyManagers()[0];
    String alias = keys.chooseEngineServerAlias("EC", null, null);
    PrivateKey key = keys.getPrivateKey(alias);

    bundle.update(second, List.of(ca.certificate()));

    assertThat(key).isEqualTo(first.key());
    assertThat(keys.getCertificateChain(alias)).containsExactly(first.certificate());
    assertThat(keys.getCertificateChain(keys.chooseEngineServerAlias("EC", null, null)))
        .containsExactly(second.certificate());
  }
}
