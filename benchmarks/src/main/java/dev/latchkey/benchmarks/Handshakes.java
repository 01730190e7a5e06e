package dev.latchkey.benchmarks;

import dev.latchkey.certificates.autoconfigure.CertificateAutoConfiguration;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Compares full handshakes with mutual TLS between a bundle of Latchkey and a static PEM bundle
 * with the same key and certificates, in turns. Both peers are in one thread, without a network
 * that would hide a difference. The argument is the number of rounds (default: 100).
 */
public final class Handshakes {

  private static final int PER_TURN = 4;

  private final ByteBuffer toServer = ByteBuffer.allocate(65536);
  private final ByteBuffer toClient = ByteBuffer.allocate(65536);
  private final ByteBuffer received = ByteBuffer.allocate(65536);
  private final ByteBuffer nothing = ByteBuffer.allocate(0);

  private Handshakes() {}

  public static void main(String[] arguments) throws Exception {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 100;
    try (ConfigurableApplicationContext application =
        new SpringApplicationBuilder(Bundles.class)
            .web(WebApplicationType.NONE)
            .run(
                "--spring.main.banner-mode=off",
                "--logging.level.root=error",
                "--spring.cloud.vault.enabled=false",
                "--latchkey.store.type=memory",
                "--latchkey.certificates.web.common-name=localhost")) {
      SslBundle live = application.getBean(SslBundles.class).getBundle("web");
      List<SSLContext> variants =
          List.of(
              SslBundle.of(live.getStores()).createSslContext(),
              live.createSslContext(),
              fromManagers(live));
      System.out.println(
          "| Protocol | Relative time, context | Relative time, managers | Static, handshakes/s |\n|---|---|---|---|");
      for (String protocol : List.of("TLSv1.2", "TLSv1.3")) {
        new Handshakes().compare(protocol, variants, rounds);
      }
    }
  }

  /** Creates a context from a bundle's managers, as Netty and Lettuce do. */
  private static SSLContext fromManagers(SslBundle bundle) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        bundle.getManagers().getKeyManagers(), bundle.getManagers().getTrustManagers(), null);
    return context;
  }

  private void compare(String protocol, List<SSLContext> variants, int rounds) throws SSLException {
    double[][] rates = new double[rounds][variants.size()];
    for (int round = 0; round < 2 * rounds; round++) { // the second half replaces the warm-up
      for (int turn = 0; turn < variants.size(); turn++) {
        int variant = (round + turn) % variants.size();
        long start = System.nanoTime();
        for (int i = 0; i < PER_TURN; i++) {
          handshake(variants.get(variant), protocol);
        }
        rates[round % rounds][variant] = PER_TURN * 1e9 / (System.nanoTime() - start);
      }
    }
    System.out.printf(
        Locale.ROOT,
        "| %s | %.3f | %.3f | %,.0f |%n",
        protocol,
        median(rates, each -> each[0] / each[1]),
        median(rates, each -> each[0] / each[2]),
        median(rates, each -> each[0]));
  }

  private static double median(double[][] rates, ToDoubleFunction<double[]> figure) {
    return Arrays.stream(rates).mapToDouble(figure).sorted().toArray()[rates.length / 2];
  }

  /** An engine without a host and a port resumes no session. */
  private void handshake(SSLContext context, String protocol) throws SSLException {
    SSLEngine client = context.createSSLEngine();
    client.setUseClientMode(true);
    client.setEnabledProtocols(new String[] {protocol});
    SSLEngine server = context.createSSLEngine();
    server.setUseClientMode(false);
    server.setNeedClientAuth(true);
    toServer.clear();
    toClient.clear();
    client.beginHandshake();
    server.beginHandshake();
    while (isHandshaking(client) || isHandshaking(server)) {
      step(client, toClient, toServer);
      step(server, toServer, toClient);
    }
    server.getSession().getPeerCertificates(); // fails unless the client is authenticated
  }

  private static boolean isHandshaking(SSLEngine engine) {
    return engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
  }

  private void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
    switch (engine.getHandshakeStatus()) {
      case NEED_TASK -> engine.getDelegatedTask().run();
      case NEED_WRAP -> engine.wrap(nothing, out);
      default -> {
        engine.unwrap(in.flip(), received);
        in.compact();
      }
    }
  }

  @ImportAutoConfiguration(CertificateAutoConfiguration.class)
  static class Bundles {}
}
