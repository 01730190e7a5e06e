package dev.latchkey.env.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.env.internal.raw.SecretProperties;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import tools.jackson.databind.json.JsonMapper;

/** Masking does not list the names of all properties for each value, and still sees each change. */
class MaskingGrowthTests {

  private static final String TOKEN = "latchkey.vault.token";

  private final CountingSource source = new CountingSource();
  private final StandardEnvironment environment = new StandardEnvironment();
  private final MutablePropertySources sources = environment.getPropertySources();
  private final SecretProperties masking =
      new SecretProperties(environment, it -> false, it -> true);

  @Test
  void listsTheNamesAFewTimesForEachRequest() {
    for (int i = 0; i < 300; i++) {
      source.getSource().put("app.values.v" + i, "value " + i);
    }
    source.getSource().put("app.values.Short_One", "${vault@secret/db#pin}");
    source.getSource().put(TOKEN, "${VARIABLE}");
    source.getSource().put("VARIABLE", "canary-token");
    try (ConfigurableApplicationContext context = run()) {
      for (String endpoint : new String[] {"env", "configprops"}) {
        source.listings = 0;

        assertThat(request(context, endpoint))
            .contains("value 299")
            .doesNotContain("canary", "One\":\"1");
        assertThat(source.listings).as(endpoint).isLessThan(15);
      }
    }
  }

  @Test
  void masksACredentialThatTakesThePlaceOfAnotherPropertyInItsSource() {
    source.getSource().putAll(Map.of("app.values.copy", "canary-token", "unused", "x"));
    try (ConfigurableApplicationContext context = run()) {
      String other = "unused";
      for (String endpoint : new String[] {"env", "configprops"}) {
        assertThat(request(context, endpoint)).contains("canary-token");

        source.getSource().remove(other);
        source.getSource().put(TOKEN, "canary-token");
        assertThat(request(context, endpoint)).doesNotContain("canary-token");

        source.getSource().remove(TOKEN);
        source.getSource().put(other, "x");
      }
    }
  }

  @Test
  void masksACredentialThatARefreshAddsOrReplaces() {
    assertThat(isMasked("first")).isFalse();

    sources.addFirst(new MapPropertySource("refreshed", Map.of(TOKEN, "first")));
    assertThat(isMasked("first")).isTrue();

    sources.replace(
        "refreshed", new MapPropertySource("refreshed", Map.of("LATCHKEY_VAULT_TOKEN", "second")));
    assertThat(isMasked("second")).isTrue();
    assertThat(isMasked("first")).isFalse();
  }

  @Test
  void masksACredentialThatIsAddedOrChangedInPlace() {
    CompositePropertySource composite = new CompositePropertySource("composite");
    composite.addPropertySource(source);
    sources.addFirst(composite);
    assertThat(isMasked("first")).isFalse();

    source.getSource().putAll(Map.of(TOKEN, "${VARIABLE}", "VARIABLE", "first"));
    assertThat(isMasked("first")).isTrue();

    source.getSource().put("VARIABLE", "second");
    assertThat(isMasked("second")).isTrue();
    assertThat(isMasked("first")).isFalse();
  }

  @Test
  void masksAPropertyThatBecomesAReferenceInPlace() {
    sources.addFirst(source);
    source.getSource().put("app.map[Order Data]", "plain");
    assertThat(masking.contain(null, "app.map.orderdata", "1")).isFalse();

    source.getSource().put("app.map[Order Data]", "${vault@secret/db#pin}");
    assertThat(masking.contain(null, "app.map.orderdata", "1")).isTrue();
  }

  private boolean isMasked(String value) {
    return masking.contain(null, "other", value);
  }

  private ConfigurableApplicationContext run() {
    return new LookupApplication(
            new RecordingSecretSource().with("secret/db", "pin", "1"), Shown.class)
        .with("management.endpoints.web.exposure.include", "env,configprops")
        .with("management.endpoint.env.show-values", "always")
        .with("management.endpoint.configprops.show-values", "always")
        .with("spring.main.web-application-type", "servlet")
        .with("server.port", "0")
        .with(source)
        .run();
  }

  /** Invokes the operation without a selector, as the web layer does. */
  private static String request(ConfigurableApplicationContext context, String id) {
    Object answer =
        context.getBean(WebEndpointsSupplier.class).getEndpoints().stream()
            .filter(endpoint -> endpoint.getEndpointId().equals(EndpointId.of(id)))
            .flatMap(endpoint -> endpoint.getOperations().stream())
            .filter(operation -> operation.getRequestPredicate().getPath().equals(id))
            .findFirst()
            .orElseThrow()
            .invoke(new InvocationContext(SecurityContext.NONE, Map.of()));
    return JsonMapper.shared().writeValueAsString(answer);
  }

  /** Spring Boot assumes that the names of such a source can change at any time. */
  private static final class CountingSource extends MapPropertySource {

    private int listings;

    CountingSource() {
      super("counting", new HashMap<>());
    }

    @Override
    public String[] getPropertyNames() {
      listings++;
      return super.getPropertyNames();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @EnableConfigurationProperties(AppProperties.class)
  static class Shown {}

  @ConfigurationProperties("app")
  record AppProperties(Map<String, String> values) {}
}
