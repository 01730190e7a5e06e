package dev.latchkey.vault.internal.client;

import dev.latchkey.internal.Backoff;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a response from a node that may lag behind the active one. Such a node forwards the request
 * if it is asked to. Vault Enterprise refuses to be asked unless {@code
 * allow_forwarding_via_header} is set, and then responds with status 412 until it has caught up.
 * Neither response has an effect, so that writes are repeated, too.
 */
final class Consistency {

  private static final Logger logger = LoggerFactory.getLogger(Consistency.class);

  private static final Duration FIRST_DELAY = Duration.ofMillis(50);

  private static final Duration LONGEST_DELAY = Duration.ofSeconds(2);

  /** The delays add up to three seconds. */
  private static final int RETRIES = 6;

  private volatile boolean forwards = true;

  /**
   * Sends a request as often as necessary.
   *
   * @param request sends it once; the argument says whether to ask for forwarding
   */
  VaultAnswer of(Function<Boolean, VaultAnswer> request) {
    return repeated(() -> accepted(request), VaultAnswer::isBehind);
  }

  /** Sends a request again while its response shows that the node lags. */
  static VaultAnswer repeated(Supplier<VaultAnswer> request, Predicate<VaultAnswer> lags) {
    VaultAnswer answer = request.get();
    for (int retry = 0; retry < RETRIES && lags.test(answer) && pause(retry); retry++) {
      answer = request.get();
    }
    return answer;
  }

  private VaultAnswer accepted(Function<Boolean, VaultAnswer> request) {
    VaultAnswer answer = request.apply(forwards);
    if (answer.status() != 400 || !answer.says("forwarding via header")) {
      return answer;
    }
    logger.debug("Vault does not forward on request: waiting for standbys that lag instead");
    forwards = false;
    return request.apply(false);
  }

  /** Returns false if the thread is interrupted. */
  private static boolean pause(int retry) {
    return Backoff.sleep(Backoff.doubled(FIRST_DELAY, retry, LONGEST_DELAY));
  }
}
