package dev.latchkey.sql.internal.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SessionConditionTests {

  @Test
  void namesEverySettingWhenAConditionReadsSeveral() {
    assertThat(
            settings(
                "tenant = current_setting('app.tenant'::text, true)"
                    + " and (region = lower(current_setting('app.region')))"))
        .containsExactlyInAnyOrder("app.tenant", "app.region");
  }

  @Test
  void namesNoSettingWhenAnotherFunctionTakesTheText() {
    assertThat(settings("tenant = lower('app.tenant')")).isEmpty();
  }

  @Test
  void namesNoSettingWhenItsNameComesFromAColumn() {
    assertThat(settings("tenant = current_setting(setting_name)")).isEmpty();
  }

  @Test
  void selectsByTenantWhenAFunctionWithoutArgumentsIsNoClock() {
    SessionCondition session = new SessionCondition(List.of());

    assertThat(session.selectsByTenant("tenant = current_tenant()")).isTrue();
    assertThat(session.selectsByTenant("expires > clock_timestamp()")).isFalse();
    assertThat(session.selectsByTenant("expires > now()")).isFalse();
  }

  private static List<String> settings(String code) {
    return SessionCondition.settings(Sql.read(code).orElseThrow()).toList();
  }
}
