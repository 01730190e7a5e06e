package dev.latchkey.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class MissingStarterTests {

  @ParameterizedTest
  @ValueSource(strings = {"org.springframework.amqp.", "org.springframework.boot.rabbitmq."})
  void namesTheStarterWhenALibraryIsMissing(String hidden) {
    new ApplicationContextRunner()
        .withClassLoader(new FilteredClassLoader(hidden))
        .withConfiguration(AutoConfigurations.of(RabbitSecretAutoConfiguration.class))
        .withPropertyValues("latchkey.rabbitmq.secret=broker")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .isInstanceOfSatisfying(
                        LatchkeyException.class,
                        ex -> assertThat(ex.action()).contains("spring-boot-starter-rabbitmq,")));
  }
}
