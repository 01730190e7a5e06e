package dev.latchkey.vault.internal.container;

import dev.latchkey.LatchkeyException;
import dev.latchkey.vault.VaultConnectionDetails;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A server in a container that runs in dev mode: it is unsealed, and its root token is known. */
interface DevServer extends VaultConnectionDetails {

  /** The repositories of the images, whatever their registry. */
  List<String> IMAGES = List.of("openbao/openbao", "hashicorp/vault", "vault");

  int PORT = 8200;

  static URI uri(String host, int port) {
    return URI.create("http://%s:%s".formatted(host, port));
  }

  /**
   * The root token that the container's variables set.
   *
   * @throws LatchkeyException if the server does not run in dev mode, or with an unknown token
   */
  static String token(String image, Map<String, String> variables) {
    String variable =
        image.contains("openbao") ? "BAO_DEV_ROOT_TOKEN_ID" : "VAULT_DEV_ROOT_TOKEN_ID";
    return List.of(variable, "VAULT_DEV_ROOT_TOKEN_ID").stream()
        .map(variables::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "The container of %s does not run in dev mode with a known token"
                        .formatted(image),
                    "Set its environment variable %s, for example to 'test'. To use a server that you initialize yourself, set latchkey.vault.uri and a token instead of a service connection."
                        .formatted(variable)));
  }

  /** A new server has no Transit engine, which keysets need. If this fails, startup says why. */
  default void enableTransit(String mount) {
    HttpRequest request =
        HttpRequest.newBuilder(uri().resolve("/v1/sys/mounts/" + mount))
            .header("X-Vault-Token", token())
            .timeout(Duration.ofSeconds(5))
            .POST(BodyPublishers.ofString("{\"type\":\"transit\"}"))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      client.send(request, BodyHandlers.discarding());
    } catch (IOException ex) {
      // the same request of the application fails too, and names the server
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
    }
  }
}
