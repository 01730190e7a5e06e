package dev.latchkey.key.rotation.internal.simulation;

import com.google.crypto.tink.Key;
import com.google.crypto.tink.KeysetHandle;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.DocumentVersions;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.simulation.Cluster.Version;
import dev.latchkey.key.rotation.internal.simulation.Connection.Received;
import dev.latchkey.key.rotation.internal.simulation.Scenario.Changes;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What must be true at any time, computed independently of the tested code:
 *
 * <ul>
 *   <li>When an instance starts using a key, every other instance that may still serve requests
 *       with fresh keys can decrypt or verify with it. These are the instances whose last proved
 *       read is younger than F, and for E longer, for requests that they accepted before.
 *   <li>Each of these instances can use every key that was ever active, unless an operator ended
 *       its use.
 *   <li>After a promotion in an emergency or with force, the same is true for instances whose last
 *       poll is not older than the publication of the key. In an emergency, that is at least the
 *       emergency propagation minus S. With force, nothing waits for a lost change mark: if there
 *       are marks, the last read counts.
 *   <li>After an emergency, the compromised key is replaced. No key exceeds its usage limit.
 *   <li>Every version in the store has exactly one active key, which is Tink's primary key.
 *   <li>Ids are unique. No key disappears from one version to the next, and none is destroyed
 *       unless it was scheduled for destruction.
 *   <li>No instance reverts to an earlier generation, except by a restore from memory, or to an
 *       earlier state of a key. An instance reports a rollback of the store and stops writing, and
 *       it never reports one without reason.
 *   <li>A restore from memory may keep a destroyed key for its data. That is no rollback, but the
 *       key stays destroyed on each instance that knew it as destroyed. Which keys are kept, and
 *       for how long, is left to {@code RestoreTests}.
 * </ul>
 */
final class Invariants {

  private static final Duration WAIT_BEFORE_DESTRUCTION = Duration.ofDays(7);

  private final Simulation simulation;
  private final KeysetRepository observed;
  private final Map<DocumentVersions.Version, KeysetMetadata> versions = new HashMap<>();
  private final Map<Long, Key> material = new HashMap<>();
  private final Map<Long, String> names = new HashMap<>();
  private final Map<Long, byte[]> outputs = new HashMap<>();
  private final List<Long> everActive = new ArrayList<>();
  private final Set<Long> usesEnded = new HashSet<>();
  private final Set<Long> destroyed = new HashSet<>();
  private final Map<Long, Instant> published = new HashMap<>();
  private final Map<Long, Early> promotedEarly = new HashMap<>();
  private final Map<Long, Long> uses = new HashMap<>();
  private boolean compromised;

  Invariants(Simulation simulation) {
    this.simulation = simulation;
    this.observed =
        new KeysetRepository(simulation.cluster().withoutFaults(), simulation.keyEncryptionKeys());
  }

  /** Called before an operator ends the use of a key. */
  void expectEndOfUse(long key) {
    usesEnded.add(key);
  }

  /** Called before an operator marks keys as compromised. */
  void expectCompromise() {
    compromised = true;
  }

  String name(long key) {
    return names.computeIfAbsent(key, it -> "k" + (names.size() + 1));
  }

  /** The number of keys that were ever active. */
  int keysUsed() {
    return everActive.size();
  }

  /** Called after a write, which is based on what the writer holds. */
  void written(Instance writer, boolean forced, Version version) {
    KeysetSnapshot written = observed.load(Scenario.ORDERS, null).orElseThrow().snapshot();
    KeysetMetadata metadata = written.metadata();
    versions.put(version.asVersion(), metadata);
    long active = metadata.keys().stream().filter(key -> key.state() == KeyState.ACTIVE).count();
    require(active == 1, writer, "wrote %d active keys", active);
    KeysetHandle handle = written.handle();
    require(
        Integer.toUnsignedLong(handle.getPrimary().getId()) == metadata.active().id(),
        writer,
        "wrote a keyset whose primary is not the active key");
    for (int i = 0; i < handle.size(); i++) {
      long id = Integer.toUnsignedLong(handle.getAt(i).getId());
      Key first = material.putIfAbsent(id, handle.getAt(i).getKey());
      require(
          first == null || first.equalsKey(handle.getAt(i).getKey()),
          writer,
          "used the id of %s again",
          name(id));
    }
    KeysetSnapshot before = writer.held();
    if (before != null) {
      before.metadata().keys().forEach(key -> requireNothingLost(writer, key, metadata));
    }
    metadata.keys().forEach(key -> published.putIfAbsent(key.id(), simulation.now()));
    if (before != null && before.metadata().active().id() != metadata.active().id()) {
      promoted(before.metadata().active(), metadata.active().id(), forced);
    }
  }

  private void promoted(KeyMetadata before, long now, boolean forced) {
    if (forced) {
      early(now, Duration.between(published.get(now), simulation.now()), true);
      simulation.count("promotions with force");
    } else if (before.compromised()) {
      Scenario scenario = simulation.scenario();
      early(now, scenario.emergencyPropagation().minus(scenario.rule().clockSkew()), false);
      simulation.count("emergencies");
    }
  }

  private void early(long key, Duration publishedFor, boolean forced) {
    promotedEarly.putIfAbsent(key, new Early(simulation.now(), publishedFor, forced));
  }

  /**
   * Called after a restore from backup, which may lack a key that was promoted early. A key that it
   * lacks counts as published only from when it is written again.
   */
  void restored(Version version) {
    KeysetMetadata restored = versions.get(version.asVersion());
    published.keySet().removeIf(key -> restored.find(key).isEmpty());
    promotedEarly.keySet().stream()
        .filter(key -> restored.find(key).isEmpty())
        .forEach(usesEnded::add);
  }

  /** Called after an instance used its active key. */
  void used(Instance instance, long key, int times) {
    long sum = uses.merge(key, (long) times, Long::sum);
    Long limit = simulation.scenario().maxOperations();
    require(
        limit == null || sum <= limit,
        instance,
        "exceeds the usage limit of %s: %d uses",
        name(key),
        sum);
  }

  private void requireNothingLost(Instance writer, KeyMetadata before, KeysetMetadata written) {
    KeyMetadata after = written.find(before.id()).orElse(null);
    if (after == null) {
      throw simulation.failure(writer, "wrote a keyset without " + name(before.id()));
    }
    if (after.state() == KeyState.COMPROMISED && before.state() != KeyState.COMPROMISED) {
      requireReasonToReject(writer, before);
    } else if (before.state() == KeyState.RETIRED && after.state() != KeyState.RETIRED) {
      requireEndOfUse(writer, before);
    }
    if (after.state() == KeyState.DESTROYED && destroyed.add(before.id())) {
      require(
          before.state() == KeyState.DESTROY_SCHEDULED
              && (simulation.broken(DisabledRule.STORE_CLOCK) || waitedLongEnough(before)),
          writer,
          "destroyed %s too early",
          name(before.id()));
      simulation.count("keys destroyed");
    }
  }

  private boolean waitedLongEnough(KeyMetadata key) {
    return !key.times()
        .get(KeyState.DESTROY_SCHEDULED)
        .plus(WAIT_BEFORE_DESTRUCTION)
        .minus(simulation.scenario().rule().clockSkew())
        .isAfter(simulation.now());
  }

  /** Called after all generations before one were erased. */
  void erased(Instance instance, long generation) {
    Version newest = simulation.cluster().current();
    require(
        newest.generation() >= generation,
        instance,
        "erased the newest generation %d",
        newest.generation());
    simulation.count("erasures");
  }

  /** Whether one version may replace another, according to their numbers. */
  private static boolean isNotBefore(
      KeysetMetadata next, long nextGeneration, KeysetMetadata before, long generation) {
    return next.restores() > before.restores()
        || (next.restores() == before.restores() && nextGeneration >= generation);
  }

  private void requireReasonToReject(Instance writer, KeyMetadata key) {
    require(
        compromised || usesEnded.contains(key.id()),
        writer,
        "rejects %s without reason",
        name(key.id()));
    if (writer.configuration().policy().rejectCompromised()) {
      usesEnded.add(key.id());
    }
  }

  /** An instance ends the use of a key automatically only after the configured time. */
  private void requireEndOfUse(Instance writer, KeyMetadata key) {
    Duration decryptFor = simulation.scenario().decryptFor();
    boolean over =
        decryptFor != null
            && !key.since()
                .plus(decryptFor)
                .minus(simulation.scenario().rule().clockSkew())
                .isAfter(simulation.now());
    require(
        usesEnded.contains(key.id()) || over || simulation.broken(DisabledRule.STORE_CLOCK),
        writer,
        "ends the use of %s too early",
        name(key.id()));
    usesEnded.add(key.id());
  }

  /** Called after an instance started using a generation. */
  void inUse(Instance instance, @Nullable KeysetSnapshot before, KeysetSnapshot now) {
    if (before != null) {
      String violation = violation(now.metadata(), before.metadata(), false);
      require(
          violation == null
              && isNotBefore(
                  now.metadata(), now.generation(), before.metadata(), before.generation()),
          instance,
          "reverted from generation %d to %d: %s",
          before.generation(),
          now.generation(),
          violation);
      stored(now).keys().stream()
          .filter(
              key ->
                  isKept(key)
                      && before.metadata().state(key.id()).orElse(null) == KeyState.DESTROYED)
          .forEach(key -> simulation.count("kept keys that stayed destroyed"));
    }
    long active = now.metadata().active().id();
    if (everActive.contains(active)) {
      return;
    }
    everActive.add(active);
    simulation.log(instance, "is the first to use " + name(active));
    byte[] output = protect(instance);
    outputs.put(active, output);
    for (Instance other : simulation.alive()) {
      if (other.isServing() && mustKnow(other, active)) {
        requireUsable(other, active, "which " + instance + " uses now");
        open(other, active, output);
      }
    }
  }

  /** Called after an action of an instance, successful or not. */
  void acted(Instance instance, KeysetStatus status, @Nullable Received received) {
    requireOperational(instance);
    if (received == null
        || !received.response().proved()
        || received.response().version() == null) {
      return;
    }
    KeysetSnapshot held = instance.held();
    KeysetMetadata shown = versions.get(received.response().version().asVersion());
    KeysetMetadata heldAsStored = stored(held);
    boolean follows =
        violation(shown, heldAsStored, shown.restores() > heldAsStored.restores()) == null
            && isNotBefore(
                shown,
                received.response().version().generation(),
                held.metadata(),
                held.generation());
    if (!follows) {
      if (instance.connection().showedNoChange()) {
        return; // a lost mark also hides a restore, until the keyset is read to follow it
      }
      require(
          status.frozen() && String.valueOf(status.problem()).contains("DO NOT RESTART"),
          instance,
          "does not report the rollback of the store from generation %d to %d",
          held.generation(),
          received.response().version().generation());
      simulation.count("detected rollbacks and forks");
    } else if (instance.holds(received.response().version())) {
      require(!status.frozen(), instance, "reports a rollback without reason");
    }
  }

  /** What the store accepted as a generation, including the keys that a restore has kept. */
  private KeysetMetadata stored(KeysetSnapshot inUse) {
    return versions.get(new DocumentVersions.Version(inUse.generation(), inUse.createdAt()));
  }

  /** Called after an instance resumed from a pause. */
  void resumed(Instance instance) {
    requireOperational(instance);
  }

  private void requireOperational(Instance instance) {
    if (!isFresh(instance)) {
      return;
    }
    for (long key : everActive) {
      if (mustKnow(instance, key)) {
        requireUsable(instance, key, "which was in use");
      }
    }
    if (!everActive.isEmpty()) {
      long key = simulation.random().pick(everActive);
      if (mustKnow(instance, key)) {
        open(instance, key, outputs.get(key));
      }
    }
  }

  /** Called at the end, after a time without faults: everything must have recovered. */
  void recovered(Instance instance) {
    requireOperational(instance);
    require(
        instance.holds(simulation.cluster().current()), instance, "does not hold the newest keys");
    require(
        instance.status().problem() == null,
        instance,
        "has a problem: %s",
        instance.status().problem());
    everActive.forEach(key -> open(instance, key, outputs.get(key)));
    KeysetMetadata metadata = instance.held().metadata();
    require(!metadata.active().compromised(), instance, "still uses a compromised key");
    Duration used = Duration.between(metadata.active().since(), simulation.now());
    Duration period = instance.configuration().policy().period();
    require(
        used.compareTo(period.plus(metadata.spare().orElseThrow().propagation()).plusDays(1)) < 0,
        instance,
        "has used its key for %s",
        used);
  }

  private boolean isFresh(Instance instance) {
    Duration limit =
        simulation.scenario().rule().maxStaleness().plus(simulation.scenario().rule().drain());
    return instance.age().compareTo(limit) < 0;
  }

  /** Whether an instance must hold a key, by the promotion rule or because of its last read. */
  private boolean mustKnow(Instance instance, long key) {
    Early early = promotedEarly.get(key);
    return isFresh(instance)
        && (early == null
            || noticesSince(instance, early).isAfter(early.at.minus(early.publishedFor)));
  }

  private static Instant noticesSince(Instance instance, Early early) {
    return early.forced && instance.changes() == Changes.MARKED
        ? instance.provedAt()
        : instance.polledAt();
  }

  private void requireUsable(Instance instance, long key, String why) {
    require(
        instance.canUse(key) || usesEnded.contains(key),
        instance,
        "lacks %s, %s; its last proved read is %s old",
        name(key),
        why,
        instance.age());
  }

  byte[] protect(Instance instance) {
    try {
      return instance.protect();
    } catch (GeneralSecurityException ex) {
      throw simulation.failure(instance, "cannot use its own key");
    }
  }

  private void open(Instance instance, long key, byte[] output) {
    if (usesEnded.contains(key)) {
      return;
    }
    try {
      instance.open(output);
    } catch (GeneralSecurityException ex) {
      throw simulation.failure(instance, "cannot process output of " + name(key));
    }
  }

  /** Why one version cannot follow another, or null: the successor rule, written independently. */
  private @Nullable String violation(KeysetMetadata next, KeysetMetadata before, boolean mayKeep) {
    // Each of two forks may have retired the other's active key: a restore selects one of them.
    boolean mayReactivate = next.restores() > before.restores();
    for (KeyMetadata key : before.keys()) {
      KeyMetadata after = next.find(key.id()).orElse(null);
      if (after == null) {
        return name(key.id()) + " is missing";
      }
      boolean back =
          switch (key.state()) {
            case PENDING -> false;
            case ACTIVE -> after.state() == KeyState.PENDING;
            case RETIRED, DISABLED, COMPROMISED, DESTROY_SCHEDULED ->
                after.state() == KeyState.PENDING
                    || (after.state() == KeyState.ACTIVE && !mayReactivate);
            case DESTROYED -> after.state() != KeyState.DESTROYED && !(mayKeep && isKept(after));
          };
      if (back) {
        return "%s is %s after %s".formatted(name(key.id()), after.state(), key.state());
      }
      if (key.times().containsKey(KeyState.COMPROMISED)
          && !after.times().containsKey(KeyState.COMPROMISED)) {
        return name(key.id()) + " is no longer known to be compromised";
      }
    }
    return null;
  }

  /** Whether a key was destroyed once, and is stored again only to decrypt or verify. */
  private static boolean isKept(KeyMetadata key) {
    return switch (key.state()) {
      case RETIRED, DISABLED, COMPROMISED, DESTROY_SCHEDULED ->
          key.times().containsKey(KeyState.DESTROYED);
      case PENDING, ACTIVE, DESTROYED -> false;
    };
  }

  private void require(boolean condition, Instance who, String otherwise, Object... arguments) {
    if (!condition) {
      throw simulation.failure(who, otherwise.formatted(arguments));
    }
  }

  /**
   * A promotion before the end of the propagation.
   *
   * @param publishedFor minimum time between the publication of the key and its promotion
   */
  private record Early(Instant at, Duration publishedFor, boolean forced) {}
}
