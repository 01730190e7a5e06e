package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

final class PoolSettingTests {

  private final MockEnvironment environment =
      new MockEnvironment()
          .withProperty("spring.datasource.username", "general")
          .withProperty("spring.datasource.hikari.username", "hikari");

  @Test
  void ignoresHikariWhenTheApplicationHasAnotherPool() {
    environment.setProperty("spring.datasource.type", "org.apache.tomcat.jdbc.pool.DataSource");

    assertThat(PoolSetting.USERNAME.in(environment)).contains("general");
  }

  @Test
  void prefersTheVariableOfAnOperator() {
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                "variables", Map.of("SPRING_DATASOURCE_USERNAME", "operator")));

    assertThat(PoolSetting.USERNAME.in(environment)).contains("operator");
  }
}
