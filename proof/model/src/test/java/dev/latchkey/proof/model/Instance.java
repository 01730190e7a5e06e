package dev.latchkey.proof.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.test.internal.ShownProblems;
import jakarta.persistence.EntityManagerFactory;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * A running instance, as its users and its operator see it.
 *
 * @param tables the entities that it has
 */
record Instance(
    String name, List<Table> tables, ConfigurableApplicationContext context, Wire wire) {

  static final String OWNER = "shop";

  SessionFactory sessions() {
    return context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
  }

  /** Loads all rows of a table but some. */
  List<? extends Row> readAllBut(Table table, Collection<Long> ids) {
    String query = "from %s where id not in :ids".formatted(table.entity.getSimpleName());
    return sessions()
        .fromTransaction(
            session ->
                session
                    .createSelectionQuery(query, table.entity)
                    .setParameterList("ids", ids)
                    .setReadOnly(true)
                    .list());
  }

  /** The IDs of the customers with an email address. */
  List<Long> search(String email) {
    List<byte[]> indexes = context.getBean(BlindIndexes.class).of(Column.INDEXES).of(email);
    return sessions()
        .fromTransaction(
            session ->
                session
                    .createSelectionQuery(
                        "select id from Customer where emailIndex in :indexes", Long.class)
                    .setParameterList("indexes", indexes)
                    .list());
  }

  /** Stops the timer, which would take a due step within a minute of startup, at a random time. */
  void stopPolling() {
    Object schedule = field(context.getBean("latchkeyRefreshSchedule"), "schedule");
    synchronized (schedule) {
      for (Object each : ((Map<?, ?>) field(schedule, "running")).keySet()) {
        if (((Followed) field(each, "subject")).description().equals("Keysets of " + OWNER)) {
          ((Following) each).stop(() -> {}).join();
        }
      }
    }
  }

  private static Object field(Object owner, String name) {
    return Objects.requireNonNull(ReflectionTestUtils.getField(owner, name));
  }

  /** Does what the timer of an instance does at each refresh interval. */
  void refresh() {
    context.getBean(RotationService.class).poll(OWNER);
    for (String each : Column.KEYSETS) {
      KeysetOwner keyset = keyset(each);
      keyset.refreshKeys();
      if (keyset.hasPostponedSteps()) {
        keyset.takePostponedSteps();
      }
    }
  }

  /** Keeps a step and a run from starting each other, so that a sequence can come between them. */
  void proceedOnlyOnRequest() {
    KeysetOwner keyset = keyset(Column.INDEXES);
    keyset.data().steps().refreshWith(() -> {});
    Job.of(keyset, wire).orElseThrow().ignoreWakeups();
  }

  /** Lets its re-encryptions work until they have nothing to do, or are held. */
  void settle() {
    Column.KEYSETS.forEach(each -> Job.of(keyset(each), wire).ifPresent(Job::settle));
  }

  /** Requests only counts. One that is running in the background may supersede the first. */
  void countAndWorkUntil(String keyset, ThrowingRunnable assertion) {
    await()
        .pollInSameThread()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () -> {
              assertThat(send(KeyAction.COUNT, keyset, null, false)).isEmpty();
              settle();
              assertion.run();
            });
  }

  void advance(Duration by) {
    context.getBean(ApplicationTime.class).advance(by);
  }

  /** Sends an action, and returns why it is refused. */
  Optional<String> send(KeyAction action, String keyset, @Nullable Long key, boolean force) {
    try {
      keyset(keyset).perform(action, key, force, "operator");
      return Optional.empty();
    } catch (RotationRefusedException ex) {
      return Optional.of(String.valueOf(ex.getMessage()));
    } catch (StoreUnavailableException ex) {
      if (!isCutOff()) {
        throw ex;
      }
      return Optional.of("it is cut off");
    }
  }

  /** Returns whether there was a run to pause. */
  boolean pause(String keyset) {
    return keyset(keyset).data().runs().pause("operator").isNew();
  }

  KeysetStatus status(String keyset) {
    return keyset(keyset).status();
  }

  boolean isCutOff() {
    return !wire.reachesKeysets();
  }

  /** What the endpoint lists for a keyset under {@code attention}, as health and the gauge do. */
  String attention(String keyset) {
    return context.getBean(ShownProblems.class).attention().stream()
        .filter(text -> text.startsWith("Keyset " + keyset) || isOutageOf(keyset, text))
        .collect(Collectors.joining("\n"));
  }

  private static boolean isOutageOf(String keyset, String text) {
    int names = text.indexOf("these are not refreshed:");
    return names >= 0 && text.indexOf(keyset, names) >= 0;
  }

  /** The state of a key in its primitives. */
  Optional<KeyState> state(String keyset, long key) {
    return context.getBean(KeysetRegistry.class).snapshot(keyset).metadata().state(key);
  }

  /** The destroyed keys whose bytes a restore has kept. */
  List<Long> keptKeys(String keyset) {
    return metadata(keyset).keys().stream().filter(KeyLife::isKept).map(KeyMetadata::id).toList();
  }

  /** Whether it has the only copy of a destroyed key. */
  boolean saysItAloneHas(String keyset, long key) {
    return attention(keyset).contains("key %s, which was destroyed while".formatted(key));
  }

  /** The keys as they were stored. */
  KeysetMetadata metadata(String keyset) {
    return keyset(keyset).data().metadata();
  }

  /** The IDs of the keys in some states, the oldest first. */
  List<Long> keys(String keyset, Set<KeyState> states) {
    return metadata(keyset).keys().stream()
        .filter(key -> states.contains(key.state()))
        .map(KeyMetadata::id)
        .toList();
  }

  boolean saysDoNotRestart(String keyset) {
    boolean says = attention(keyset).contains("DO NOT RESTART");
    if (says) {
      assertThat(context.getBean(ShownProblems.class).inGauge().keySet())
          .as("the alerts of %s, which says DO NOT RESTART", this)
          .anyMatch(series -> series.startsWith("critical"));
    }
    return says;
  }

  boolean saysDoNotRestart() {
    return Column.KEYSETS.stream().anyMatch(this::saysDoNotRestart);
  }

  boolean lacksBackup(String keyset) {
    return keyset(keyset).problems().stream()
        .anyMatch(it -> it.kind().name().equals("key-not-backed-up"));
  }

  /** Whether it has not read a keyset for longer than {@code max-staleness}. */
  boolean isStale() {
    return Column.KEYSETS.stream()
        .anyMatch(each -> status(each).freshness().state() == KeysetStatus.Freshness.State.STALE);
  }

  private KeysetOwner keyset(String keyset) {
    return context.getBean(RotationService.class).owned(keyset).orElseThrow();
  }

  void stop() {
    wire.release();
    context.close();
    wire.cut();
  }

  /** Nothing that it does from now on reaches the database: no batch, no release of its claim. */
  void kill() {
    wire.cut();
    context.close();
  }

  @Override
  public String toString() {
    return Stream.of(Table.values())
        .filter(table -> !tables.contains(table))
        .map(table -> "%s without %s".formatted(name, table))
        .findFirst()
        .orElse(name);
  }
}
