package dev.latchkey.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.secret.SecretSource;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class ObservedCallsTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final ObservationRegistry observations = ObservationRegistry.create();

  ObservedCallsTests() {
    observations.observationConfig().observationHandler(new DefaultMeterObservationHandler(meters));
  }

  @Test
  void timesCallsToTheStoreAndTheKmsOfARunningApplication() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(KeysetAutoConfiguration.class))
        .withBean(ObservationRegistry.class, () -> observations)
        .withPropertyValues(
            "latchkey.store.type=memory", "latchkey.keysets.orders.template=AES256_GCM")
        .run(
            context -> {
              RotationService rotation = context.getBean(RotationService.class);
              rotation.refresh();
              rotation.find("orders").orElseThrow().perform(KeyAction.ROTATE, null, true, "a test");

              for (String operation : List.of("load", "save", "encrypt")) {
                assertThat(
                        meters
                            .get("latchkey.calls")
                            .tags("type", "memory", "operation", operation, "outcome", "success")
                            .timer()
                            .count())
                    .as(operation)
                    .isPositive();
              }
              assertThat(meters.getMeters())
                  .flatMap(meter -> meter.getId().getTags())
                  .extracting(Tag::getValue)
                  .noneMatch(value -> value.contains("orders"));
            });
  }

  /** What is not listed here may use the network, so it has to be observed. */
  @Test
  void observesEveryMethodThatMayUseTheNetwork() throws Exception {
    Set<String> all = new TreeSet<>();
    for (Class<?> port :
        List.of(
            KeysetStore.class,
            KeyEncryptionKeys.class,
            SigningKeys.class,
            Aead.class,
            SecretSource.class)) {
      Object observed = observed(port);
      for (Method method : port.getMethods()) {
        all.add(method.getName());
        method.invoke(
            observed,
            Stream.of(method.getParameterTypes())
                .map(type -> type == long.class ? 0L : type == boolean.class ? false : null)
                .toArray());
      }
    }

    meters
        .find("latchkey.calls")
        .timers()
        .forEach(it -> all.remove(it.getId().getTag("operation")));
    assertThat(all)
        .containsExactly(
            "abandonIncomplete",
            "checkInterval",
            "consistencyDelay",
            "createdByAnother",
            "description",
            "forKeyset",
            "hasOwnClock",
            "howToGenerate",
            "howToWrite",
            "isBeyond",
            "location",
            "mayWrite",
            "named",
            "noticeableSince",
            "onLogin",
            "open",
            "prefix",
            "problem",
            "requireUsableAfterRestart",
            "signingKeys",
            "stepsToEnd",
            "stepsToErase",
            "stepsToFence",
            "stored",
            "supports",
            "versionOf");
  }

  private <T> T observed(Class<T> port) {
    ObservedCalls calls = new ObservedCalls();
    calls.reportTo(observations);
    return calls.observe(port, "test", mock(port));
  }

  @Test
  void saysHowACallWentButNotWhy() {
    KeysetStore store = mock();
    given(store.load(any()))
        .willThrow(new StoreUnavailableException("secret/shop is out", "Wait."))
        .willThrow(new WriteConflictException("secret/shop", 1))
        .willThrow(new LatchkeyException("secret/shop is denied", "Allow it."));
    ObservedCalls calls = new ObservedCalls();
    KeysetStore observed = calls.observe(KeysetStore.class, "vault", store);
    calls.reportTo(observations);

    assertThatThrownBy(() -> observed.load(ORDERS)).isInstanceOf(StoreUnavailableException.class);
    assertThatThrownBy(() -> observed.load(ORDERS)).isInstanceOf(WriteConflictException.class);
    assertThatThrownBy(() -> observed.load(ORDERS)).hasMessage("secret/shop is denied");

    assertThat(meters.getMeters())
        .map(Meter::getId)
        .filteredOn(id -> id.getName().equals("latchkey.calls"))
        .extracting(id -> id.getTag("outcome"))
        .containsExactlyInAnyOrder("unavailable", "conflict", "failure");
    assertThat(meters.getMetersAsString()).doesNotContain("shop");
  }

  @Test
  void reportsACallWhileItIsOverdue() {
    AtomicLong nanoTime = new AtomicLong();
    ObservedCalls calls = new ObservedCalls(nanoTime::get);
    SecretSource source = calls.observe(SecretSource.class, "vault", mock(SecretSource.class));
    KeysetStore store = mock();
    given(store.load(any()))
        .willAnswer(
            call -> {
              nanoTime.addAndGet(Duration.ofSeconds(59).toNanos());
              assertThat(calls.problem()).isEmpty();
              nanoTime.addAndGet(Duration.ofSeconds(70).toNanos());
              assertThat(calls.problem().orElseThrow())
                  .startsWith("The call 'load' to 'bean' has not returned for 2m")
                  .contains(Thread.currentThread().getName());
              assertThat(source.problem()).isEqualTo(calls.problem());
              return Optional.empty();
            });

    assertThat(calls.observe(KeysetStore.class, "bean", store).load(ORDERS)).isEmpty();

    assertThat(nanoTime).doesNotHaveValue(0);
    assertThat(calls.problem()).isEmpty();
  }
}
