package dev.latchkey.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.DeterministicAead;
import dev.latchkey.actuate.internal.AttentionMetrics;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationEndpointAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationHealthAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationMetricsAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import dev.latchkey.store.Backend;
import dev.latchkey.test.internal.ShownProblems;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

/** A problem shows everywhere. The kind in these tests exists only in this file. */
@ExtendWith(OutputCaptureExtension.class)
final class OneListTests {

  private static final Problem FULL =
      ProblemKind.critical("disk-full")
          .of("its disk is full")
          .run(List.of("df"))
          .about(Subject.keyset("orders"));

  private final List<Problem> found = new CopyOnWriteArrayList<>();

  private final ApplicationContextRunner withoutActuator =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class,
                  RotatingSecretAutoConfiguration.class,
                  RotationEndpointAutoConfiguration.class,
                  RotationHealthAutoConfiguration.class,
                  RotationMetricsAutoConfiguration.class,
                  RotationStatusAutoConfiguration.class))
          .withBean("disks", ProblemSource.class, () -> () -> found)
          .withPropertyValues(
              "latchkey.store.type=memory",
              "latchkey.keysets.orders.template=AES256_SIV",
              "management.endpoints.web.exposure.include=rotation");

  private final ApplicationContextRunner application =
      withoutActuator.withConfiguration(AutoConfigurations.of(EndpointAutoConfiguration.class));

  @Test
  void showsANewKindInTheJsonThePageHealthAndTheGauge() {
    application.run(
        context -> {
          ShownProblems shown = shown(context);
          assertThat(shown.meters().get("latchkey.attention").gauges())
              .map(Gauge::value)
              .containsExactly(0.0, 0.0, 0.0);

          found.add(FULL);

          assertThat(shown.inGauge().values()).as("the very first scrape").containsExactly(1L);
          assertThat(shown.attention())
              .containsExactly("Keyset orders: its disk is full. Run `df`.");
          assertThat(shown.inGauge()).isEqualTo(Map.of("critical disk-full", 1L));
          assertThat(shown.health().health()).extracting("status").isEqualTo(Status.UP);
          assertThat(page(context)).contains("critical: disk-full", "<code>df</code>");

          found.clear();

          assertThat(shown.attention()).isEmpty();
        });
  }

  @Test
  void buildsTheListOnceForAllSeriesOfAScrape() {
    AtomicInteger built = new AtomicInteger();
    MeterRegistry meters = new SimpleMeterRegistry(SimpleConfig.DEFAULT, new MockClock());
    ProblemSource source =
        () -> {
          built.incrementAndGet();
          return List.of();
        };
    new AttentionMetrics(new ProblemList(List.of(source), UnaryOperator.identity())).bindTo(meters);

    for (int scrape = 1; scrape <= 2; scrape++) {
      assertThat(meters.get("latchkey.attention").gauges()).map(Gauge::value).hasSize(3);
      assertThat(built).hasValue(scrape);
    }
  }

  @Test
  void logsAProblemOnceAndItsEndWithoutTheActuator(CapturedOutput output) {
    withoutActuator
        .withClassLoader(
            new FilteredClassLoader(
                "org.springframework.boot.actuate",
                "org.springframework.boot.health",
                "io.micrometer.core"))
        .withPropertyValues("latchkey.refresh.interval=100ms")
        .run(
            context -> {
              assertThat(context)
                  .hasSingleBean(ProblemList.class)
                  .doesNotHaveBean(RotationEndpoint.class);
              found.add(FULL.withFinding(Text.valueOf("it is \u001b[2J 98% full")));
              await().until(() -> output.getAll().contains("it is <U+001B>[2J 98% full"));
              found.set(0, FULL.withFinding(Text.valueOf("it is \u001b[2J 99% full")));
              found.add(ProblemKind.info("step").reported("Continue."));
              await().until(() -> output.getAll().contains("(info, step): Continue."));
              found.set(1, ProblemKind.info("step").reported("Finish."));
              await().until(() -> output.getAll().contains("(info, step): Finish."));
              found.clear();
              await().until(() -> output.getAll().contains("No longer listed (disk-full)"));

              assertThat(output).containsOnlyOnce("Requires attention (critical, disk-full)");
            });
  }

  @Test
  void callsNoStoreAndNoDatabaseToShowTheList() {
    application.run(
        context -> {
          List<Thread> callers = new CopyOnWriteArrayList<>();
          ObservationRegistry calls = ObservationRegistry.create();
          calls.observationConfig().observationHandler(call -> callers.add(Thread.currentThread()));
          context.getBean(Backend.class).observe(calls);
          RotationService rotation = context.getBean(RotationService.class);
          rotation.addReferences(
              "orders",
              ReferenceSource.ofBean(
                      "rows of a.b",
                      (keyset, key) -> {
                        callers.add(Thread.currentThread());
                        return 0;
                      })
                  .withUniqueness(() -> !callers.add(Thread.currentThread())));
          rotation.refresh();
          assertThat(callers).contains(Thread.currentThread());
          callers.clear();

          shown(context).attention();
          page(context);

          assertThat(callers).doesNotContain(Thread.currentThread());
        });
  }

  @Test
  void treatsAStoresWarningAgainstARestartAsCritical() {
    found.add(ProblemKind.warning("rows-failed").reported("Row 'DO NOT RESTART' failed."));
    found.add(
        ProblemKind.warning("refresh-failed")
            .failureOfStore("The KMS lost its key. DO NOT RESTART."));

    application.run(
        context -> {
          ShownProblems shown = shown(context);
          assertThat(shown.attention()).hasSize(2);
          assertThat(shown.inGauge())
              .containsOnlyKeys("critical do-not-restart", "warning rows-failed");
        });
  }

  @Test
  void showsTheOtherProblemsWhenASourceFails() {
    found.add(FULL);
    ProblemSource failing =
        () -> {
          throw new IllegalStateException("canary");
        };

    application
        .withBean("failing", ProblemSource.class, () -> failing)
        .run(
            context ->
                assertThat(shown(context).attention().toString())
                    .contains("disk is full", "IllegalStateException", "may be incomplete")
                    .doesNotContain("canary"));
  }

  @Test
  void saysThatAUniqueIndexDoesNotRotateAndNamesThePauseAfterACompromise() {
    application
        .withPropertyValues(
            "latchkey.keysets.orders.rotation.propagation=1h",
            "latchkey.keysets.orders.rotation.emergency-propagation=10m")
        .run(
            context -> {
              assertThat(page(context)).doesNotContain("by itself", ">imported<");
              RotationService rotation = context.getBean(RotationService.class);
              rotation.addReferences(
                  "orders",
                  ReferenceSource.ofBean("rows of a.b", (keyset, key) -> 1)
                      .withUniqueness(() -> true));
              rotation.refresh();

              assertThat(page(context))
                  .containsSubsequence("does not rotate automatically", "unique index");

              context.getBean(RotationEndpoint.class).perform("orders", "compromise", null, null);

              assertThat(shown(context).attention())
                  .anySatisfy(
                      text ->
                          assertThat(text)
                              .containsSubsequence(
                                  "is compromised",
                                  "Pause writes",
                                  "force",
                                  "Risk: A unique index"));
            });
  }

  @Test
  void wakesNoOperatorWhenAClientSendsDataOfADisabledKey() {
    application.run(
        context -> {
          RotationService rotation = context.getBean(RotationService.class);
          RotationEndpoint endpoint = context.getBean(RotationEndpoint.class);
          DeterministicAead aead = rotation.registry().primitive("orders", DeterministicAead.class);
          long key = rotation.keyset("orders").orElseThrow().metadata().active().id();
          byte[] cookie = aead.encryptDeterministically(new byte[1], new byte[0]);
          endpoint.perform("orders", "rotate", null, true);
          endpoint.perform("orders", "disable", Long.toString(key), true);

          assertThatThrownBy(() -> aead.decryptDeterministically(cookie, new byte[0]))
              .isInstanceOf(GeneralSecurityException.class);

          ShownProblems shown = shown(context);
          assertThat(shown.attention()).hasSize(1);
          assertThat(shown.inGauge()).containsOnlyKeys("warning data-rejected");
        });
  }

  private static ShownProblems shown(ApplicationContext context) {
    return new ShownProblems(
        () -> context.getBean(RotationEndpoint.class).rotation().attention(),
        context.getBean(HealthIndicator.class),
        ShownProblems.registryOf(context.getBean(AttentionMetrics.class)));
  }

  private static String page(ApplicationContext context) {
    return context.getBean(RotationEndpoint.class).page(Instant.now());
  }
}
