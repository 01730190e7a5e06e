package dev.latchkey.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.jwt.JwtEcdsaPrivateKey;
import com.sun.management.HotSpotDiagnosticMXBean;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.RecordingProxy;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;

/** An application signs with two keysets, one of which has its private keys in Transit. */
class HeapDumpIntegrationTests {

  private final BaoServer server = BaoServer.shared();
  private final String transit = server.mountTransit();

  @Test
  void containsOnlyThePrivateKeyOfTheLocalKeyset(@TempDir Path directory) throws Exception {
    try (RecordingProxy proxy = RecordingProxy.before(server);
        ConfigurableApplicationContext application = start(proxy)) {
      int before = signingRequests(proxy);
      for (String keyset : List.of("remote", "local", "remote", "remote")) {
        JwtEncoderParameters claims =
            JwtEncoderParameters.from(
                JwtClaimsSet.builder()
                    .subject("alice")
                    .expiresAt(Instant.now().plusSeconds(600))
                    .build());
        String token =
            application
                .getBean(keyset + "JwtEncoder", JwtEncoder.class)
                .encode(claims)
                .getTokenValue();
        assertThat(
                application
                    .getBean(keyset + "JwtDecoder", JwtDecoder.class)
                    .decode(token)
                    .getSubject())
            .isEqualTo("alice");
      }
      assertThat(signingRequests(proxy) - before).as("one request for each signature").isEqualTo(3);

      Path dump = directory.resolve("heap.hprof");
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
          .dumpHeap(dump.toString(), false); // with garbage

      // only now does the test obtain the private keys
      List<String> remote = exportedKeys();
      String local = text(localKey(application));
      assertThat(remote).hasSize(4);
      assertThat(foundIn(dump, Stream.concat(remote.stream(), Stream.of(local)).toList()))
          .containsExactly(local);
    }
  }

  private static int signingRequests(RecordingProxy proxy) {
    return (int) proxy.requests().stream().filter(request -> request.contains("/sign/")).count();
  }

  /** Each version as its number, and as the text that Transit exports. */
  private List<String> exportedKeys() {
    String name = "latchkey.shop.remote.ecdsa-p256";
    server.post("%s/keys/%s/config".formatted(transit, name), Map.of("exportable", true));
    return server
        .get("%s/export/signing-key/%s".formatted(transit, name))
        .at("/data/keys")
        .valueStream()
        .map(pem -> pem.asString().lines().skip(1).findFirst().orElseThrow())
        .flatMap(line -> Stream.of(line, text(scalar(Base64.getDecoder().decode(line)))))
        .toList();
  }

  /** SEC 1 begins with a sequence, the version 1, and the 32 bytes of the private key. */
  private static byte[] scalar(byte[] sec1) {
    assertThat(Arrays.copyOfRange(sec1, 2, 7)).containsExactly(2, 1, 1, 4, 32);
    return Arrays.copyOfRange(sec1, 7, 39);
  }

  @AccessesPartialKey
  private static byte[] localKey(ConfigurableApplicationContext application) {
    KeysetHandle keys = application.getBean(KeysetRegistry.class).snapshot("local").handle();
    return ((JwtEcdsaPrivateKey) keys.getPrimary().getKey())
        .getPrivateValue()
        .getBigInteger(InsecureSecretKeyAccess.get())
        .toByteArray();
  }

  /** The last 24 bytes, which are the same in a byte array and in a {@link BigInteger}. */
  private static String text(byte[] key) {
    return new String(key, key.length - 24, 24, ISO_8859_1);
  }

  private static Set<String> foundIn(Path dump, List<String> keys) throws IOException {
    Set<String> found = new HashSet<>();
    try (InputStream in = Files.newInputStream(dump)) {
      String overlap = "";
      for (byte[] part = in.readNBytes(1 << 22); part.length > 0; part = in.readNBytes(1 << 22)) {
        String text = overlap + new String(part, ISO_8859_1);
        keys.stream().filter(text::contains).forEach(found::add);
        overlap = text.substring(Math.max(0, text.length() - 100));
      }
    }
    return found;
  }

  private ConfigurableApplicationContext start(RecordingProxy proxy) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .properties(
            "spring.application.name=shop",
            "latchkey.vault.uri=" + proxy.uri(),
            "latchkey.vault.token=" + server.rootToken(),
            "latchkey.store.vault.mount=" + server.mountKv(2),
            "latchkey.store.vault.transit-mount=" + transit,
            "latchkey.keysets.local.template=JWT_ES256",
            "latchkey.keysets.remote.template=JWT_ES256",
            "latchkey.keysets.remote.private-keys=kms")
        .run();
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
