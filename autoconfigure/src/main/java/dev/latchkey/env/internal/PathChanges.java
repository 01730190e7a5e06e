package dev.latchkey.env.internal;

import dev.latchkey.env.internal.follow.BeanRefresh;
import dev.latchkey.env.internal.follow.PropertyChange;
import dev.latchkey.env.internal.follow.RefreshFailure;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the new versions of paths together, or else each on its own. If a bean does not accept a
 * version, its path keeps the version that is in use. One thread at a time may apply versions.
 */
final class PathChanges {

  static final ProblemKind LOOKUP_STUCK = ProblemKind.warning("lookup-stuck");

  private static final Logger logger = LoggerFactory.getLogger(PathChanges.class);

  private final FollowedValues values;
  private final BeanRefresh beans;
  private final Map<SecretReference, Rejection> rejected = new ConcurrentHashMap<>();

  private record Rejection(LookupVersion version, RefreshFailure failure) {}

  PathChanges(FollowedValues values, BeanRefresh beans) {
    this.values = values;
    this.beans = beans;
  }

  /**
   * Applies the versions that are new, and on request those that were rejected before.
   *
   * @param newest the versions that are not in use
   * @return the keys that have other values now
   */
  Set<String> apply(Map<SecretReference, LookupVersion> newest, boolean triesAgain) {
    rejected.keySet().retainAll(newest.keySet());
    Set<String> keys = new TreeSet<>();
    Map<SecretReference, LookupVersion> remaining = new HashMap<>(newest);
    for (Map<SecretReference, LookupVersion> attempt : attempts(newest, triesAgain)) {
      if (remaining.keySet().containsAll(attempt.keySet())) {
        try {
          keys.addAll(apply(attempt));
          remaining.keySet().removeAll(attempt.keySet());
        } catch (RefreshFailure failure) {
          if (attempt.size() == 1) {
            attempt.forEach((path, version) -> rejected.put(path, new Rejection(version, failure)));
          }
        }
      }
    }
    if (!remaining.isEmpty() && newest.size() > 1) {
      try {
        keys.addAll(apply(remaining)); // they may only be valid with the changes of other paths
      } catch (RefreshFailure reported) {
        return keys;
      }
    }
    return keys;
  }

  /**
   * Each attempt binds the affected beans, which is why the first has all new versions. It has none
   * that was rejected, since another rejection would take back the others too.
   */
  private List<Map<SecretReference, LookupVersion>> attempts(
      Map<SecretReference, LookupVersion> newest, boolean triesAgain) {
    Map<SecretReference, LookupVersion> untried = new HashMap<>();
    List<Map<SecretReference, LookupVersion>> attempts = new ArrayList<>();
    newest.forEach(
        (path, version) -> {
          Rejection earlier = rejected.get(path);
          boolean isNew = earlier == null || earlier.version().value() != version.value();
          if (isNew) {
            untried.put(path, version);
          }
          if (isNew || triesAgain) {
            attempts.add(Map.of(path, version));
          }
        });
    if (untried.size() > 1) {
      attempts.addFirst(untried);
    }
    return attempts;
  }

  private Set<String> apply(Map<SecretReference, LookupVersion> versions) {
    Map<SecretReference, LookupVersion> previous = values.inUse();
    Map<SecretReference, LookupVersion> next = new HashMap<>(previous);
    next.putAll(versions);
    PropertyChange change = values.changeTo(next);
    beans.rehearse(change, task -> values.tryWith(next, task));
    values.use(next);
    beans.noteEarlierReaders(change, values::current);
    List<String> affected = beans.affectedBy(change);
    List<RefreshFailure> failures = beans.refresh(affected, change);
    if (!failures.isEmpty()) {
      revert(previous, affected);
      throw failures.get(0);
    }
    values.holders().dropped(affected, values::current);
    rejected.keySet().removeAll(versions.keySet());
    if (!change.keys().isEmpty()) {
      logger.info("Properties follow their secrets: changed {}", String.join(", ", change.keys()));
      announce(change, affected);
    }
    return change.keys();
  }

  private void revert(Map<SecretReference, LookupVersion> previous, List<String> affected) {
    PropertyChange change = values.changeTo(previous);
    values.use(previous);
    for (RefreshFailure each : beans.refresh(affected, change)) {
      logger.warn("Bean {} fails with the last value too: {}", each.bean(), each.getMessage());
    }
    values.holders().dropped(affected, values::current);
  }

  private void announce(PropertyChange change, List<String> affected) {
    try {
      beans.announce(change.keys(), affected);
    } catch (RuntimeException ex) {
      logger.warn("A listener failed after a secret changed: {}", RefreshFailure.reason(ex));
    }
  }

  /** Whether a version was rejected for a reason that may pass, such as an outage. */
  boolean mayPassLater() {
    return rejected.values().stream().anyMatch(each -> !each.failure().isInvalidValue());
  }

  /** Why the newest version of a path is not in use, and how to fix that. */
  Optional<Problem> problem(SecretReference path) {
    return Optional.ofNullable(rejected.get(path)).map(each -> problem(each.failure()));
  }

  private static Problem problem(RefreshFailure failure) {
    return LOOKUP_STUCK
        .of("Bean %s does not accept the newest version: %s", failure.bean(), failure.getMessage())
        .act("Write a version that the application can use: until then, a restart would fail.");
  }
}
