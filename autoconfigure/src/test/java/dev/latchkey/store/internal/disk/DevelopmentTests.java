package dev.latchkey.store.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.property.internal.InMemory;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.MapPropertySource;
import org.springframework.mock.env.MockEnvironment;

class DevelopmentTests {

  private final MockEnvironment environment = new MockEnvironment();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "app.name=shop",
        "spring.profiles.active=local",
        "spring.profiles.active=dev,local latchkey.store.type=file",
        "latchkey.store.type=FILE latchkey.vault.uri=https://vault.example.org"
      })
  void isActiveWithTheEmbeddedStoreInTheProject(String properties) {
    TestPropertyValues.of(properties.split(" ")).applyTo(environment);

    assertThat(Development.isActive(environment, Map.of(), () -> true)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spring.profiles.active=dev latchkey.vault.uri=https://vault.example.org",
        "spring.profiles.active=dev latchkey.vault.uri=${VAULT_ADDR}",
        "spring.profiles.active=local latchkey.store.type=jdbc",
        "spring.profiles.active=local,prod latchkey.store.type=file",
        "spring.profiles.active=test",
        "spring.profiles.default=prod",
        "spring.profiles.active=dev spring.main.cloud-platform=kubernetes",
        "latchkey.store.type=memory"
      })
  void isNotActiveWithTheStoreProfileOrPlatformOfAServer(String properties) {
    TestPropertyValues.of(properties.split(" ")).applyTo(environment);

    assertThat(Development.isActive(environment, Map.of(), () -> true)).isFalse();
  }

  @Test
  void isNotActiveOnAServerThatIsCalledDev() {
    environment.setActiveProfiles("dev");

    assertThat(Development.isActive(environment, Map.of(), () -> false)).isFalse();
    assertThat(Development.isActive(environment, Map.of("K_SERVICE", "shop"), () -> true))
        .isFalse();
  }

  @Test
  void recognizesASpringTestWithAnyStoreAndProfile() {
    environment.withProperty("latchkey.store.type", "jdbc").setActiveProfiles("prod");
    assertThat(Development.isActiveOrTest(environment)).isFalse();

    environment.getPropertySources().addLast(new MapPropertySource(InMemory.TEST_SOURCE, Map.of()));
    assertThat(Development.isActiveOrTest(environment)).isTrue();
  }
}
