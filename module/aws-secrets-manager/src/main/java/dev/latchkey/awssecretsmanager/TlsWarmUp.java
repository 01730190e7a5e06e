package dev.latchkey.awssecretsmanager;

import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.warmup.internal.WarmUp;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.springframework.core.env.Environment;

/**
 * Begins a TLS handshake in memory, while {@link AwsSecretsWarmUp} loads the SDK. The first lookup
 * would otherwise load ciphers and certificates before it can send its request.
 */
final class TlsWarmUp implements WarmUp {

  @Override
  public boolean isUseful(Environment environment) {
    return new AwsSecretsWarmUp().isUseful(environment)
        && EffectiveProperty.find(AwsSecretsProperties.PREFIX + ".endpoint", environment)
            .filter(endpoint -> endpoint.getValue().toString().startsWith("http://"))
            .isEmpty();
  }

  /** Leaves the default context alone: the application may still set its trust store. */
  @Override
  public void run() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, null, null);
      SSLEngine client = context.createSSLEngine("localhost", 443);
      client.setUseClientMode(true);
      client.wrap(
          ByteBuffer.allocate(0), ByteBuffer.allocate(client.getSession().getPacketBufferSize()));
    } catch (GeneralSecurityException | SSLException ex) {
      throw new IllegalStateException(ex);
    }
  }
}
