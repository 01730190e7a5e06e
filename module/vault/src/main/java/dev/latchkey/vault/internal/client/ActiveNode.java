package dev.latchkey.vault.internal.client;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.problem.Outage;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.vault.support.VaultToken;

/**
 * Sends requests that no standby may answer from its cache. After a restore from backup, a standby
 * of OpenBao keeps the Transit keys from before, whatever its replication index. No header asks for
 * the active node, but a standby forwards every request whose response is to be wrapped.
 *
 * <p>Vault stores a wrapped response until it is unwrapped, so it must contain no plaintext key.
 */
public record ActiveNode(VaultConnection connection) {

  private static final Map<String, String> WRAPPED = Map.of("X-Vault-Wrap-TTL", "1m");
  private static final String UNWRAP = "sys/wrapping/unwrap";

  public VaultAnswer get(String path, ResponseLimit limit) {
    return send(path, null, limit);
  }

  public VaultAnswer post(String path, Object body, ResponseLimit limit) {
    return send(path, body, limit);
  }

  /** Whether other requests reach the active node too. */
  public boolean answersAll() {
    return connection.proofs().activeNodeAnswersAll();
  }

  /** Posts to any node that has replicated everything that an earlier response reflects. */
  public VaultAnswer postAfter(VaultAnswer earlier, String path, Object body, ResponseLimit limit) {
    return connection.send(path, body, indexOf(earlier), limit, Map.of());
  }

  private VaultAnswer send(String path, @Nullable Object body, ResponseLimit limit) {
    VaultAnswer answer =
        connection.send(
            path, body, connection.proofs().index(), limit, answersAll() ? Map.of() : WRAPPED);
    String token = answer.body().at("/wrap_info/token").asString("");
    return token.isEmpty() ? answer : unwrap(token, answer, limit);
  }

  /**
   * Unwraps a response. A wrapping token needs no policy to unwrap itself, but Vault Agent may
   * replace it.
   */
  private VaultAnswer unwrap(String token, VaultAnswer wrapped, ResponseLimit limit) {
    VaultAnswer answer =
        onceKnown(() -> connection.postAs(VaultToken.of(token), UNWRAP, indexOf(wrapped), limit));
    if (answer.status() == 400 || answer.isDenied()) {
      answer = postAfter(wrapped, UNWRAP, Map.of("token", token), limit);
    }
    if (answer.status() == 400) {
      throw new StoreUnavailableException(
          Outage.unavailable(
                  connection,
                  "it does not unwrap a response of its active node (%s)".formatted(answer.words()))
              .text(),
          "A standby lags. Try again.");
    }
    if (answer.status() != 200) {
      throw connection.errors("unwrap a response", UNWRAP, "", "update").of(answer);
    }
    return new VaultAnswer(
        answer.status(), answer.body(), answer.date(), null, wrapped.index(), answer.retryAfter());
  }

  /**
   * Repeats a request until the node knows its token. A standby that reports no index rejects the
   * token until it has replicated it.
   */
  private static VaultAnswer onceKnown(Supplier<VaultAnswer> request) {
    return Consistency.repeated(request, answer -> answer.says("wrapping token is not valid"));
  }

  private @Nullable String indexOf(VaultAnswer answer) {
    return answer.index() != null ? answer.index() : connection.proofs().index();
  }
}
