package dev.latchkey.benchmarks;

import dev.latchkey.benchmarks.StartUpRounds.Application;
import dev.latchkey.test.BaoServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures what the starter adds to the startup of a web application with the actuator, compared
 * with reading the same paths over TLS by hand and with Spring Cloud Vault. The arguments are the
 * number of rounds (default: 15), the number of paths (default: 20), and the latency in
 * milliseconds (default: 20). With the system property {@code aot-cache}, it compares startups with
 * and without an AOT cache instead.
 */
public final class StartUp {

  private static final List<String> WITHOUT_BOTH =
      List.of("latchkey-", "tink-", "spring-cloud-", "spring-vault-");
  private static final List<String> WITHOUT_LATCHKEY = List.of("latchkey-", "tink-");
  private static final List<String> WITHOUT_SPRING_CLOUD =
      List.of("spring-cloud-", "latchkey-test-");

  private static final String EMPTY = "Empty";
  private static final String KEYSET = "Latchkey with a keyset";

  private StartUp() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 15;
    int paths = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 20;
    Duration latency = Duration.ofMillis(arguments.length > 2 ? Long.parseLong(arguments[2]) : 20);
    try (LocalCertificate certificate = LocalCertificate.create();
        BaoServer server = BaoServer.start();
        DistantServer distant =
            DistantServer.before(server.uri(), latency, certificate.serverContext())) {
      for (int path = 0; path < paths; path++) {
        server.post(
            "secret/data/path" + path, Map.of("data", Map.of("app.value" + path, "v" + path)));
      }
      server.post("sys/mounts/transit", Map.of("type", "transit"));
      List<Application> all = applications(distant.uri(), server.rootToken(), paths);
      StartUpRounds starts =
          new StartUpRounds(rounds, () -> distant.requests().size(), certificate.trustOptions());
      if (Boolean.getBoolean("aot-cache")) {
        starts.measure(withAndWithoutCache(all), EMPTY);
      } else {
        starts.measure(all, ReadingByHand.NAME);
      }
    }
  }

  private static List<Application> withAndWithoutCache(List<Application> all) {
    return all.stream()
        .filter(each -> List.of(EMPTY, KEYSET).contains(each.name()))
        .flatMap(
            each ->
                Stream.of(
                    each,
                    new Application(
                        each.name() + ", with a cache", each.without(), each.arguments(), true)))
        .toList();
  }

  private static List<Application> applications(URI uri, String token, int paths) {
    List<String> lookups = lookups(uri, token, paths);
    List<String> keyset =
        Stream.concat(
                lookups.stream(),
                Stream.of(
                    "--latchkey.keysets.orders.template=AES256_GCM",
                    "--latchkey.store.create-keys-at=anywhere"))
            .toList();
    return List.of(
        new Application(EMPTY, WITHOUT_BOTH, List.of(), false),
        new Application(
            "Latchkey, with nothing configured", WITHOUT_SPRING_CLOUD, List.of(), false),
        new Application(
            ReadingByHand.NAME,
            WITHOUT_BOTH,
            List.of(ReadingByHand.ARGUMENT, uri.toString(), token, String.valueOf(paths)),
            false),
        new Application("Spring Cloud Vault", WITHOUT_LATCHKEY, imports(uri, token, paths), false),
        new Application("Latchkey", WITHOUT_SPRING_CLOUD, lookups, false),
        new Application(KEYSET, WITHOUT_SPRING_CLOUD, keyset, false));
  }

  private static List<String> lookups(URI uri, String token, int paths) {
    List<String> arguments = new ArrayList<>();
    arguments.add("--latchkey.vault.uri=" + uri);
    arguments.add("--latchkey.vault.token=" + token);
    for (int path = 0; path < paths; path++) {
      arguments.add("--app.value%1$d=${vault@secret/path%1$d#app.value%1$d}".formatted(path));
    }
    return arguments;
  }

  private static List<String> imports(URI uri, String token, int paths) {
    return List.of(
        "--spring.cloud.compatibility-verifier.enabled=false",
        "--spring.cloud.vault.uri=" + uri,
        "--spring.cloud.vault.token=" + token,
        "--spring.config.import="
            + IntStream.range(0, paths)
                .mapToObj(path -> "vault://secret/path" + path)
                .collect(Collectors.joining(",")));
  }
}
