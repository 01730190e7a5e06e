package dev.latchkey.key.rotation.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Deployments with the same columns in separate databases use one keyset. */
class SeveralDatabasesTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");

  private static final Duration WEEK = Duration.ofDays(7);

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));

  private final TestKeysets keysets =
      new TestKeysets(new MemoryKeysetStore(clock), new MemoryKeyEncryptionKeys())
          .listingIn(new ReferenceNames(new MemoryKeysetStore(clock)));

  private final KeysetOwner production = instance("production", false);

  private final long old = production.status().metadata().active().id();

  @BeforeEach
  void retireAKey() {
    production.perform(KeyAction.ROTATE, null, true, "alice");
  }

  @Test
  void endsKeysQuietlyWhenAllInstancesHaveOneDatabase() {
    KeysetOwner second = instance("production", false);

    assertThat(second.problems()).isEmpty();
    assertThat(stateAWeekLater(second)).isEqualTo(KeyState.DESTROY_SCHEDULED);
    assertThat(stateAWeekLater(production)).isEqualTo(KeyState.DESTROYED);
  }

  @Test
  void logsADestructionThatNoOperatorHasScheduled() {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    Logger logger = (Logger) LoggerFactory.getLogger(RotationEvents.class);
    logger.addAppender(log);

    assertThat(stateAWeekLater(production)).isEqualTo(KeyState.DESTROY_SCHEDULED);

    logger.detachAppender(log);
    assertThat(log.list)
        .map(ILoggingEvent::getFormattedMessage)
        .anyMatch(it -> it.contains("key %s is scheduled for destruction".formatted(old)));
  }

  @Test
  void endsNoKeyUntilTheOtherDatabaseIsForgotten() {
    KeysetOwner staging = instance("staging", false);

    assertThat(staging.problems())
        .map(it -> it.asText())
        .singleElement()
        .asString()
        .contains("database production", "latchkey.owner");
    assertRefused(staging, KeyAction.DISABLE, false);
    assertRefused(staging, KeyAction.SCHEDULE_DESTROY, false);
    assertThat(stateAWeekLater(staging)).isEqualTo(KeyState.RETIRED);
    assertThat(stateAWeekLater(production)).isEqualTo(KeyState.RETIRED);
    assertThat(production.problems()).map(it -> it.kind().name()).containsExactly("keyset-shared");
    assertThat(production.data().ownData()).noneMatch(name -> name.contains("database"));
    assertThatThrownBy(() -> production.forget("database production", "alice"))
        .hasMessageContaining("would register");

    production.forget("database staging", "alice");

    assertThat(production.problems()).isEmpty();
    assertThat(stateAWeekLater(production)).isEqualTo(KeyState.DESTROY_SCHEDULED);
  }

  @Test
  void destroysNoKeyEvenWithForce() {
    KeysetOwner staging = instance("staging", false);

    staging.perform(KeyAction.SCHEDULE_DESTROY, old, true, "alice");

    assertThat(stateAWeekLater(staging)).isEqualTo(KeyState.DESTROY_SCHEDULED);
    assertRefused(staging, KeyAction.DESTROY, true);
  }

  @Test
  void needsForceOnlyToScheduleADestructionWhenRegionsShareOnPurpose() {
    KeysetOwner region = instance("asia", true);

    assertThat(stateAWeekLater(region)).isEqualTo(KeyState.RETIRED);
    assertThat(region.problems()).isEmpty();
    assertRefused(region, KeyAction.SCHEDULE_DESTROY, false);
    region.perform(KeyAction.SCHEDULE_DESTROY, old, true, "alice");
    assertThat(stateAWeekLater(region)).isEqualTo(KeyState.DESTROYED);
  }

  @Test
  void holdsBackAnEmbeddedDatabaseButIsNotHeldBackByIt() {
    assertRefused(instance(List.of(Optional::empty), false), KeyAction.DISABLE, false);
    assertThat(stateAWeekLater(production)).isEqualTo(KeyState.DESTROY_SCHEDULED);
  }

  @Test
  void ignoresTheNamesOnAnInstanceWhoseDatabaseIsNotCompared() {
    KeysetOwner routing = instance(List.of(), false);

    assertThat(routing.problems()).isEmpty();
    assertThat(stateAWeekLater(routing)).isEqualTo(KeyState.DESTROY_SCHEDULED);
  }

  @Test
  void asksAgainBeforeAKeyEndsAfterAnOutage() {
    List<String> answers = new ArrayList<>();
    KeysetOwner staging = instance(List.of(() -> Optional.of(answers.get(0))), false);

    assertThat(staging.problems()).isEmpty();
    assertThat(staging.hasPostponedSteps()).isTrue();
    assertThat(stateAWeekLater(staging)).isEqualTo(KeyState.RETIRED);
    answers.add("staging");
    assertRefused(staging, KeyAction.DISABLE, false);
  }

  private void assertRefused(KeysetOwner instance, KeyAction action, boolean force) {
    assertThatThrownBy(() -> instance.perform(action, old, force, "alice"))
        .hasMessageContaining("also used with database production");
  }

  private KeyState stateAWeekLater(KeysetOwner instance) {
    clock.advance(WEEK);
    instance.refresh();
    return instance.status().metadata().state(old).orElseThrow();
  }

  private KeysetOwner instance(String database, boolean onPurpose) {
    return instance(List.of(() -> Optional.of(database)), onPurpose);
  }

  private KeysetOwner instance(List<Supplier<Optional<String>>> databases, boolean onPurpose) {
    KeysetTemplate template = KeysetTemplate.of("AES256_GCM");
    KeysetOwner owner =
        keysets.owner(
            TestKeysets.own(
                ORDERS,
                template,
                RotationPolicy.NEVER.withEnd("rotation.", WEEK, WEEK),
                true,
                null),
            new KeysetRegistry(Map.of("orders", template.family())),
            clock,
            event -> {});
    owner.open();
    owner.data().add(TestKeysets.counted((keyset, key) -> 0));
    databases.forEach(each -> owner.data().databases().add(each, onPurpose));
    owner.data().complete();
    owner.data().follow();
    owner.takePostponedSteps();
    return owner;
  }
}
