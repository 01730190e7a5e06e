package dev.latchkey.benchmarks;

import com.google.crypto.tink.PublicKeySign;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.test.BaoServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToDoubleFunction;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares signing in Transit with a bare request to the same server and a local verification, and
 * with a local key. The variants alternate in short turns. The argument is the number of rounds
 * (default: 60).
 */
public final class Signatures {

  private static final byte[] MESSAGE = new byte[400];

  private static final String KEY = "latchkey.shop.remote.ecdsa-p256";

  private static final int CALLS_PER_TURN = 48;

  private Signatures() {}

  public static void main(String[] arguments) throws Exception {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 60;
    try (BaoServer server = BaoServer.start()) {
      server.post("sys/mounts/transit", Map.of("type", "transit"));
      try (ConfigurableApplicationContext application = start(server)) {
        PublicKeySign remote = application.getBean("remotePublicKeySign", PublicKeySign.class);
        PublicKeySign local = application.getBean("localPublicKeySign", PublicKeySign.class);
        List<Callable<byte[]>> variants =
            List.of(bare(server), () -> remote.sign(MESSAGE), () -> local.sign(MESSAGE));
        System.out.println(
            "| Threads | Time over a bare request | Time over a local key | Signatures/s |"
                + " With a local key |\n|---|---|---|---|---|");
        for (int threads : List.of(1, 16)) {
          compare(variants, threads, rounds);
        }
      }
    }
  }

  private static void compare(List<Callable<byte[]>> variants, int threads, int rounds)
      throws Exception {
    ExecutorService executor = Executors.newFixedThreadPool(threads);
    double[][] seconds = new double[rounds][variants.size()];
    try {
      for (int round = 0; round < 2 * rounds; round++) { // the second half replaces the warm-up
        for (int turn = 0; turn < variants.size(); turn++) {
          int variant = (round + turn) % variants.size();
          long start = System.nanoTime();
          for (Future<byte[]> each :
              executor.invokeAll(Collections.nCopies(CALLS_PER_TURN, variants.get(variant)))) {
            each.get();
          }
          seconds[round % rounds][variant] = (System.nanoTime() - start) / 1e9;
        }
      }
    } finally {
      executor.shutdownNow();
    }
    System.out.printf(
        Locale.ROOT,
        "| %d | %.2f | %.1f | %,.0f | %,.0f |%n",
        threads,
        median(seconds, each -> each[1] / each[0]),
        median(seconds, each -> each[1] / each[2]),
        median(seconds, each -> CALLS_PER_TURN / each[1]),
        median(seconds, each -> CALLS_PER_TURN / each[2]));
  }

  private static double median(double[][] rounds, ToDoubleFunction<double[]> figure) {
    return Arrays.stream(rounds).mapToDouble(figure).sorted().toArray()[rounds.length / 2];
  }

  /** The least that a safe signature needs: a digest, one request, and a verification. */
  private static Callable<byte[]> bare(BaoServer server) {
    SigningAlgorithm algorithm = SigningAlgorithm.ECDSA_P256_SHA256;
    String pem = server.get("transit/keys/" + KEY).at("/data/keys/1/public_key").asString();
    PublicKey key =
        algorithm.publicKey(Base64.getMimeDecoder().decode(pem.replaceAll("-----.*-----", "")));
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    URI uri = server.uri().resolve("/v1/transit/sign/" + KEY);
    JsonMapper json = JsonMapper.shared();
    return () -> {
      byte[] body =
          json.writeValueAsBytes(
              Map.of("input", algorithm.digest(MESSAGE), "prehashed", true, "key_version", 1));
      HttpRequest request =
          HttpRequest.newBuilder(uri)
              .header("X-Vault-Token", server.rootToken())
              .POST(HttpRequest.BodyPublishers.ofByteArray(body))
              .build();
      String text =
          json.readTree(client.send(request, HttpResponse.BodyHandlers.ofByteArray()).body())
              .at("/data/signature")
              .asString();
      byte[] signature = Base64.getDecoder().decode(text.substring("vault:v1:".length()));
      Signature verifier = algorithm.newSignature();
      verifier.initVerify(key);
      verifier.update(MESSAGE);
      if (!verifier.verify(signature)) {
        throw new GeneralSecurityException("The signature is invalid");
      }
      return signature;
    };
  }

  private static ConfigurableApplicationContext start(BaoServer server) {
    return new SpringApplicationBuilder(Keyset.Application.class)
        .web(WebApplicationType.NONE)
        .run(
            "--spring.application.name=shop",
            "--latchkey.owner=shop",
            "--latchkey.store.create-keys-at=anywhere",
            "--latchkey.vault.uri=" + server.uri(),
            "--latchkey.vault.token=" + server.rootToken(),
            "--latchkey.keysets.local.template=ECDSA_P256",
            "--latchkey.keysets.remote.template=ECDSA_P256",
            "--latchkey.keysets.remote.private-keys=kms",
            "--spring.cloud.vault.enabled=false",
            "--spring.cloud.compatibility-verifier.enabled=false",
            "--spring.main.banner-mode=off",
            "--logging.level.root=error");
  }
}
