package dev.latchkey.releases.tokens;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.releases.keysets.KeysetApplication;
import java.util.Map;
import org.springframework.context.ConfigurableApplicationContext;

/** Marks both signing keys as compromised, while their KMS creates no replacement. */
public final class CompromiseRecording {

  private CompromiseRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) {
    try (ConfigurableApplicationContext application =
        TokenKeysApplication.start(Map.of(), arguments)) {
      RotationEndpoint endpoint = application.getBean(RotationEndpoint.class);
      Exception denied = catchException(() -> endpoint.perform("remote", "compromise", null, true));

      assertThat(KeysetApplication.status(application, "remote").get("keys"))
          .as("The keys after %s", denied)
          .allMatch(key -> key.path("compromised").asBoolean(false));
    }
  }
}
