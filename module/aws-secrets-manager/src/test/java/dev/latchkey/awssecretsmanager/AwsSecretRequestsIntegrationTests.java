package dev.latchkey.awssecretsmanager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.test.MotoServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The requests that an application sends to Secrets Manager, and the policy that allows them. */
class AwsSecretRequestsIntegrationTests {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final List<String> sent = new CopyOnWriteArrayList<>();

  @AutoClose private final MotoSecrets secrets = new MotoSecrets();

  @AutoClose
  private final SecretsManagerClient client =
      SecretsManagerClient.builder()
          .httpClientBuilder(UrlConnectionHttpClient.builder())
          .endpointOverride(MotoServer.shared().uri())
          .region(Region.of(MotoSecrets.REGION))
          .overrideConfiguration(it -> it.addExecutionInterceptor(new Recorder()))
          .build();

  @Test
  void readsTheValueOnlyWhenItsVersionMoved() {
    secrets.put("cost/db", Map.of("password", "one"));
    try (ConfigurableApplicationContext context =
        run("--latchkey.secrets.db.reference=aws@cost/db")) {
      RotatingSecret secret = context.getBean("dbRotatingSecret", RotatingSecret.class);
      assertThat(secret.get("password")).isEqualTo("one");
      assertThat(sent).containsExactly("GetSecretValue cost/db");

      sent.clear();
      assertThat(secret.refresh(TIMEOUT)).isFalse();
      assertThat(sent).containsExactly("DescribeSecret cost/db");

      sent.clear();
      secrets.put("cost/db", Map.of("password", "two"));
      assertThat(secret.refresh(TIMEOUT)).isTrue();
      assertThat(sent).containsExactly("DescribeSecret cost/db", "GetSecretValue cost/db");
    }
  }

  @Test
  void printsAPolicyThatAllowsExactlyWhatItSends() {
    secrets.put("policy/db", Map.of("password", "one"));
    secrets.put("policy/mail", Map.of("password", "one"));
    try (ConfigurableApplicationContext context =
        run(
            "--latchkey.secrets.db.reference=aws@policy/db",
            "--app.mail=${aws@policy/mail#password}")) {
      RotatingSecret secret = context.getBean("dbRotatingSecret", RotatingSecret.class);
      secrets.put("policy/db", "{\"password\":\"two\"}", "AWSPENDING");
      assertThat(secret.reject(secret.current(), TIMEOUT)).isTrue();

      assertThat(allowedBy(ConfiguredPolicies.of("application", context.getEnvironment())))
          .hasSize(3)
          .hasSameElementsAs(sent);
    }
  }

  private static List<String> allowedBy(String policy) {
    return JsonMapper.shared()
        .readTree(policy)
        .path("Statement")
        .valueStream()
        .flatMap(
            statement ->
                statement.path("Resource").valueStream().map(each -> request(statement, each)))
        .toList();
  }

  private static String request(JsonNode statement, JsonNode resource) {
    return statement.path("Action").stringValue().replace("secretsmanager:", "")
        + " "
        + resource.stringValue().replaceFirst(".*:secret:(.*)-\\?{6}", "$1");
  }

  private ConfigurableApplicationContext run(String... arguments) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .properties("latchkey.refresh.interval=1h", "latchkey.aws.region=" + MotoSecrets.REGION)
        .addBootstrapRegistryInitializer(
            registry -> registry.register(SecretsManagerClient.class, bootstrap -> client))
        .run(arguments);
  }

  private final class Recorder implements ExecutionInterceptor {

    @Override
    public void beforeExecution(Context.BeforeExecution context, ExecutionAttributes attributes) {
      sent.add(
          attributes.getAttribute(SdkExecutionAttribute.OPERATION_NAME)
              + " "
              + context.request().getValueForField("SecretId", String.class).orElse(""));
    }
  }

  @Configuration
  @EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
  static class Application {}
}
