package dev.latchkey.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.RotationEndpointWebExtension;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationEndpointAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class PoliciesOfSecretsTests {

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  EndpointAutoConfiguration.class,
                  KeysetAutoConfiguration.class,
                  RotatingSecretAutoConfiguration.class,
                  RotationEndpointAutoConfiguration.class))
          .withPropertyValues("management.endpoints.web.exposure.include=rotation");

  @Test
  void endpointShowsThePolicyForSecretsInAwsWithoutAStore() {
    application
        .withPropertyValues(
            "latchkey.aws.region=eu-west-1", "latchkey.secrets.mail.reference=aws@prod/mail")
        .run(
            context -> {
              RotationEndpointWebExtension endpoint =
                  context.getBean(RotationEndpointWebExtension.class);

              assertThat(endpoint.policy("policies", "application").getBody())
                  .startsWith("{")
                  .contains("secret:prod/mail-??????");
              assertThat(context.getBeanFactory().containsSingleton("latchkeyBackend")).isFalse();
            });
  }

  @Test
  void endpointShowsNoPolicyWhenNothingNeedsOne() {
    application
        .withPropertyValues("latchkey.secrets.mail.reference=dir@mail")
        .run(
            context ->
                assertThat(
                        context
                            .getBean(RotationEndpointWebExtension.class)
                            .policy("policies", "application")
                            .getStatus())
                    .isEqualTo(404));
  }
}
