package dev.latchkey.benchmarks;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.json.JsonMapper;

/**
 * The least that an application can do to read secrets: parallel requests with the JDK's client.
 */
final class ReadingByHand {

  static final String NAME = "By hand";
  static final String ARGUMENT = "by-hand";

  private ReadingByHand() {}

  static void intoSystemProperties(URI server, String token, int paths) {
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    List<CompletableFuture<HttpResponse<String>>> responses = new ArrayList<>();
    for (int path = 0; path < paths; path++) {
      HttpRequest request =
          HttpRequest.newBuilder(server.resolve("/v1/secret/data/path" + path))
              .header("X-Vault-Token", token)
              .build();
      responses.add(client.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
    }
    for (CompletableFuture<HttpResponse<String>> response : responses) {
      JsonMapper.shared()
          .readTree(response.join().body())
          .requiredAt("/data/data")
          .forEachEntry((name, value) -> System.setProperty(name, value.asString()));
    }
  }
}
