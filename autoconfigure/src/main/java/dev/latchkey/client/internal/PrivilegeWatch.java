package dev.latchkey.client.internal;

import dev.latchkey.internal.Durations;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.DeniedUsers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides what follows when statements are denied although the user still logs in. The user may
 * have lost its privileges, or the application may always have lacked one.
 *
 * <p>Only another lease shows which, so Latchkey tries one. It tries the next one after a day, or
 * when a user sees fewer tables than before. A user that sees no table is reported.
 */
public final class PrivilegeWatch {

  /** Databases list only the tables on which the user has a privilege. */
  public static final String COUNT_TABLES =
      "SELECT COUNT(*) FROM information_schema.tables WHERE LOWER(table_schema) NOT IN"
          + " ('information_schema', 'pg_catalog', 'performance_schema', 'sys')";

  /** The count of a server that does not support {@link #COUNT_TABLES}. */
  public static final long UNKNOWN = -1;

  private static final Duration NEXT_ATTEMPT = Duration.ofDays(1);

  /** For this long after a rotation, a pool may still have sessions of the previous user. */
  private static final Duration HANDOVER = Duration.ofSeconds(3);

  private final RotatingSecret secret;
  private final Clock clock;

  private @Nullable SecretValue probed;
  private @Nullable Instant triedAt;
  private long knownTables = UNKNOWN;
  private volatile boolean awaitsLease;
  private volatile @Nullable Instant rotatedAt;

  /**
   * @param probe logs in on another thread, and then calls {@link #loggedIn}
   */
  public PrivilegeWatch(RotatingSecret secret, Clock clock, Runnable probe) {
    this.secret = secret;
    this.clock = clock;
    secret.onRotation(
        value -> {
          rotatedAt = clock.instant();
          if (awaitsLease) {
            awaitsLease = false;
            probe.run(); // to learn what a new user sees
          }
        });
  }

  /**
   * Takes the result of a trial login. The first one with a value has no effect, and neither has
   * one directly after a rotation: the statement that caused it may have failed in a session of the
   * previous user.
   *
   * @param value what was in use before the login
   * @param tables how many tables the user sees, or {@link #UNKNOWN}
   */
  public synchronized void loggedIn(SecretValue value, long tables) {
    if (!value.equals(probed)
        || Durations.isWithin(HANDOVER, rotatedAt, clock.instant())
        || !(secret instanceof DeniedUsers users)) {
      probed = value;
      knownTables = Math.max(knownTables, tables);
      return;
    }
    if (tables == 0) {
      users.lacksPrivileges(value);
    }
    boolean hasLost = tables != UNKNOWN && tables < knownTables;
    knownTables = tables == UNKNOWN ? knownTables : tables;
    if (hasLost || !Durations.isWithin(NEXT_ATTEMPT, triedAt, clock.instant())) {
      triedAt = clock.instant();
      awaitsLease = value.lease().isPresent();
      users.replaceDenied(value);
    }
  }
}
