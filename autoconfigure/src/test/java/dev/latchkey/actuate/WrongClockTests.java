package dev.latchkey.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.store.Backend;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

final class WrongClockTests {

  @Test
  void reportsOneWrongClockOnceWithARoundedDifference() {
    Clock ahead = Clock.offset(Clock.systemUTC(), Duration.ofDays(8).plusMillis(1618));
    Backend backend =
        new Backend(
            "memory",
            true,
            new MemoryKeysetStore(ahead),
            new MemoryKeyEncryptionKeys(),
            new MemorySecretSource());

    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(KeysetAutoConfiguration.class))
        .withBean(Backend.class, () -> backend)
        .withPropertyValues(
            "spring.application.name=shop",
            "latchkey.keysets.cards.template=AES256_GCM",
            "latchkey.keysets.orders.template=AES256_GCM")
        .run(
            context -> {
              RotationService status = context.getBean(RotationService.class);

              assertThat(new ProblemList(List.of(status), UnaryOperator.identity()).current())
                  .map(Problem::asText)
                  .singleElement()
                  .asString()
                  .contains("clock is 8d ahead", "cards, orders");
            });
  }
}
