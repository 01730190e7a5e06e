package dev.latchkey.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationEndpointAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationStatusAutoConfiguration;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.KeysetData;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** What the page says about a keyset that rotates in two steps. */
final class StepsPageTests {

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  EndpointAutoConfiguration.class,
                  KeysetAutoConfiguration.class,
                  RotatingSecretAutoConfiguration.class,
                  RotationEndpointAutoConfiguration.class,
                  RotationStatusAutoConfiguration.class))
          .withPropertyValues(
              "latchkey.store.type=memory", "management.endpoints.web.exposure.include=rotation");

  @Test
  void showsTheStepOfAnIndexWithANextColumnWithoutStandingAdvice() {
    ColumnPair pair = mock();
    DataReencryption runs = mock(DataReencryption.class, CALLS_REAL_METHODS);
    application
        .withPropertyValues(
            "latchkey.keysets.orders.template=HMAC_SHA256_PRF",
            "latchkey.keysets.orders.rotation.propagation=1ms")
        .run(
            context -> {
              KeysetData data =
                  context.getBean(RotationService.class).owned("orders").orElseThrow().data();
              data.add(
                  new ReferenceSource(
                      (keyset, key) -> 1,
                      "rows of a.b",
                      /* listed= */ true,
                      () -> true,
                      /* acceptsPlaintext= */ false,
                      /* writesPlaintext= */ false,
                      /* isColumn= */ true,
                      /* onePass= */ null,
                      () -> Optional.of(pair)));
              data.reencryptWith(runs);
              RotationEndpoint endpoint = context.getBean(RotationEndpoint.class);

              endpoint.perform("orders", "rotate", null, null);
              assertThat(page(context))
                  .containsSubsequence(
                      "Blocked: a run has to fill", "step 1 of 2", "A rotation is requested")
                  .doesNotContain("force", "does not rotate");

              endpoint.perform("orders", "rotate", null, true);
              assertThat(page(context))
                  .containsSubsequence("the next key is created", "step 2 of 2")
                  .doesNotContain("is requested");
            });
  }

  private static String page(ApplicationContext context) {
    return context.getBean(RotationEndpoint.class).page(Instant.now());
  }
}
