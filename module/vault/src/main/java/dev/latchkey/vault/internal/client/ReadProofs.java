package dev.latchkey.vault.internal.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.DaemonThreads;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Proves that reads are current. A standby that serves reads returns stale data while it is cut off
 * from the active node. Latchkey therefore writes to the token's cubbyhole, which only the active
 * node can do, and sends the replication index of that write with every read: a standby that has
 * not reached it forwards the request, or refuses it. One write serves all reads for an interval
 * and proves them as of its own time.
 *
 * <p>If a server reports no index, reads are current if only the active node serves requests.
 *
 * <p>Nothing is proven on a performance secondary: its cubbyhole is its own, so that the write
 * succeeds while the cluster is cut off from the primary.
 */
public final class ReadProofs {

  private static final Logger logger = LoggerFactory.getLogger(ReadProofs.class);

  private static final String CUBBYHOLE = "cubbyhole/latchkey";

  /** Allows the write, which Vault's {@code default} policy also allows. */
  public static final PolicyLine POLICY = PolicyLine.allowing(CUBBYHOLE, "create", "update");

  private static final String HEALTH = "sys/health?standbyok=true&perfstandbyok=true";

  private final VaultConnection connection;
  private final long interval;
  private final long retry;
  private final LongSupplier nanoTime;
  private volatile ReadProof newest = ReadProof.none(null);
  private volatile @Nullable Boolean activeNodeOnly;
  private @Nullable Long due;
  private @Nullable String problem;

  /** Whether the server may be a performance secondary, or become one. */
  private boolean mayReplicate = true;

  /** An index that a node did not reach. After a restore from backup, none may ever reach it. */
  private volatile @Nullable String unreached;

  /** Set while the server has never responded, so that reads fail without waiting again. */
  private @Nullable StoreUnavailableException silence;

  /**
   * @param interval how long a proof is used
   * @param retry delay after a failed proof
   * @param nanoTime the age of a proof, as {@link System#nanoTime()} measures it
   */
  ReadProofs(VaultConnection connection, Duration interval, Duration retry, LongSupplier nanoTime) {
    this.connection = connection;
    this.interval = interval.toNanos();
    this.retry = retry.toNanos();
    this.nanoTime = nanoTime;
  }

  /**
   * A proof that is not older than the interval; writes a new one if necessary.
   *
   * @throws StoreUnavailableException if the server has never responded
   */
  public synchronized ReadProof current() {
    return due != null && nanoTime.getAsLong() - due < 0 && !isUnreached()
        ? known()
        : renew(newest.always());
  }

  /** Writes the first proof in the background, so that the first keyset need not wait for it. */
  public void proveAhead() {
    DaemonThreads.named("latchkey-proof")
        .newThread(
            () -> {
              try {
                current();
              } catch (LatchkeyException ex) {
                logger.debug(
                    "Could not confirm in advance that reads from Vault are current",
                    ex); // the read reports the reason
              }
            })
        .start();
  }

  /**
   * Writes a new proof, for a read that must reflect everything up to now.
   *
   * @throws StoreUnavailableException if the server has never responded
   */
  public synchronized ReadProof prove() {
    return renew(false);
  }

  /**
   * @param askFirst whether to omit the write if only the active node serves requests
   */
  private ReadProof renew(boolean askFirst) {
    if (isUnreached()) {
      newest = ReadProof.none(null);
    }
    unreached = null;
    newest = proof(askFirst);
    due = nanoTime.getAsLong() + (newest.proves() ? interval : retry);
    return known();
  }

  /** Lets the next read begin with a new proof, whose write does not require this index. */
  void notReached(String index) {
    unreached = index;
  }

  private boolean isUnreached() {
    String index = newest.index();
    return index != null && index.equals(unreached);
  }

  private ReadProof known() {
    if (silence != null) {
      throw silence;
    }
    return newest;
  }

  /** The replication index that every request requires of the node that responds. */
  public @Nullable String index() {
    return newest.index();
  }

  private ReadProof proof(boolean askFirst) {
    silence = null;
    try {
      if (askFirst && isServedByActiveNodeOnly()) {
        return ReadProof.ALWAYS;
      }
      VaultAnswer written = connection.post(CUBBYHOLE, Map.of("purpose", "proves reads"));
      if (written.index() != null && isPerformanceSecondary()) {
        unproven(
            "it is a performance secondary, which may lag behind its primary",
            "To create and rotate keys, set latchkey.vault.uri to the primary cluster.");
        return ReadProof.none(written.index());
      }
      if (written.isSuccess() && written.index() != null && written.date() != null) {
        proven();
        return ReadProof.by(written.index(), written.date());
      }
      if (isServedByActiveNodeOnly()) {
        proven();
        return ReadProof.ALWAYS;
      }
      unproven(written);
    } catch (StoreUnavailableException ex) {
      if (connection.hasAnswered()) {
        unproven(String.valueOf(ex.getMessage()), ex.action());
      } else {
        silence = ex;
      }
    } catch (LatchkeyException ex) {
      unproven(String.valueOf(ex.getMessage()), ex.action());
    }
    return ReadProof.none(newest.index());
  }

  /** Whether no standby serves requests itself. Asks the server at most once. */
  boolean activeNodeAnswersAll() {
    Boolean known = activeNodeOnly;
    if (known == null) {
      known = newest.always() || isServedByActiveNodeOnly();
      activeNodeOnly = known;
    }
    return known;
  }

  /** Standbys of Vault serve reads in the Enterprise edition only. */
  private boolean isServedByActiveNodeOnly() {
    JsonNode several = connection.ask("sys/leader").path("ha_enabled");
    return several.isBoolean()
        && (!several.booleanValue()
            || !connection.ask(HEALTH).path("enterprise").booleanValue(true));
  }

  private boolean isPerformanceSecondary() {
    if (!mayReplicate) {
      return false;
    }
    JsonNode health = connection.ask(HEALTH);
    String mode = health.path("replication_performance_mode").asString("");
    mayReplicate =
        !health.has("initialized")
            || health.path("enterprise").booleanValue(false)
            || mode.equals("primary")
            || mode.equals("secondary");
    return mode.equals("secondary");
  }

  private void unproven(VaultAnswer written) {
    if (written.isDenied()) {
      unproven(
          "the token may not write to its cubbyhole",
          "Add this line to a policy of the application's token:\n  " + POLICY);
    } else if (written.isSuccess()) {
      unproven(
          "several nodes serve reads, and none reports a replication index",
          "Use OpenBao 2.7 or later, or Vault 1.16 or later, and let any proxy pass the header"
              + " X-Vault-Index. Until then, no key is created or rotated.");
    } else {
      unproven(
          "the write to the token's cubbyhole returned status %s, %s"
              .formatted(written.status(), written.words()),
          written.status() == 400
              ? "Use a token of type 'service': only those have a cubbyhole."
              : "Check the connection between this node and the active node.");
    }
  }

  /** A proof may outlast the application, and then no read needs it. */
  private void unproven(String why, String action) {
    if (!why.equals(problem) && !connection.isClosed()) {
      logger.warn("Reads from {} may be out of date: {}. {}", connection, why, action);
    }
    problem = why;
  }

  private void proven() {
    if (problem != null) {
      logger.info("Reads from {} are confirmed as current again", connection);
    }
    problem = null;
  }
}
