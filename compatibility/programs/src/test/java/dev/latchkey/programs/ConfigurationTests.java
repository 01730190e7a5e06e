package dev.latchkey.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.LatchkeyAutoConfiguration;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.keyset.Reencryptor;
import dev.latchkey.rotation.RotationEvent;
import dev.latchkey.rotation.RotationStatus;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.event.EventListener;

/** Applications that name auto-configurations, or use Latchkey without a database or a server. */
@SuppressWarnings("deprecation")
class ConfigurationTests {

  private final ApplicationContextRunner plain =
      new ApplicationContextRunner()
          .withPropertyValues(
              "latchkey.store.type=memory", "latchkey.keysets.orders.template=AES256_GCM");

  private final ApplicationContextRunner listed =
      plain.withConfiguration(
          AutoConfigurations.of(
              LatchkeyAutoConfiguration.class, RotatingKeyAutoConfiguration.class));

  @Test
  void listedAutoConfigurationProvidesTheFormerTypes() {
    listed
        .withBean(Cards.class)
        .run(
            context -> {
              assertThat(context.getBean(Cards.class).orders.keyset()).isEqualTo("orders");
              assertThat(context.getBean(RotationStatus.class).keysets())
                  .containsOnlyKeys("orders");
            });
  }

  @Test
  void importedAutoConfigurationProvidesKeysets() {
    plain
        .withUserConfiguration(LatchkeyAutoConfiguration.class, RotatingKeyAutoConfiguration.class)
        .withBean(Cards.class)
        .run(
            context ->
                assertThat(context.getBean(Cards.class).orders.keyset()).isEqualTo("orders"));
  }

  @Test
  void excludedAutoConfigurationProvidesNoKeysets() {
    new ApplicationContextRunner()
        .withUserConfiguration(Shop.class)
        .withPropertyValues(
            "latchkey.store.type=memory",
            "spring.autoconfigure.exclude=" + LatchkeyAutoConfiguration.class.getName())
        .run(
            context ->
                assertThat(context)
                    .hasNotFailed()
                    .doesNotHaveBean(dev.latchkey.key.rotation.RotationStatus.class));
  }

  @Test
  void reencryptorOfARawKeysetPreventsStartup() {
    listed
        .withBean(Cards.class)
        .withPropertyValues("latchkey.keysets.orders.template=AES256_GCM_RAW")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .rootCause()
                    .isInstanceOf(LatchkeyException.class)
                    .hasMessageContaining("orders"));
  }

  @Test
  void starterNeedsNeitherJdbcNorWeb() {
    plain
        .withClassLoader(
            new FilteredClassLoader(
                "org.springframework.jdbc",
                "org.springframework.boot.jdbc",
                "org.springframework.web.servlet",
                "jakarta.servlet",
                "com.zaxxer"))
        .withUserConfiguration(Shop.class)
        .run(
            context -> assertThat(context).hasBean("ordersAead").doesNotHaveBean(DataSource.class));
  }

  @Test
  void parentContextReceivesEventsOfAChildOnce() {
    listed
        .withBean(KeysetCreations.class)
        .run(
            parent ->
                listed
                    .withParent(parent)
                    .withPropertyValues("spring.application.name=child")
                    .run(
                        child ->
                            assertThat(parent.getBean(KeysetCreations.class).owners)
                                .containsOnlyOnce("child")));
  }

  static class Cards {

    final Reencryptor orders;

    Cards(@RotatingKey("orders") Reencryptor orders) {
      this.orders = orders;
    }
  }

  static class KeysetCreations {

    final List<String> owners = new CopyOnWriteArrayList<>();

    @EventListener
    void created(RotationEvent.KeysetCreated event) {
      owners.add(event.keyset().owner());
    }
  }
}
