package dev.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Tests a {@code SecretClient} for which Spring Boot has a {@code ConnectionDetails} type. Adds one
 * test to {@link SecretClientContract}: such a bean takes precedence over the secret.
 */
public abstract class ConnectionDetailsContract extends SecretClientContract {

  /** Adds a bean with the server's address and these credentials, as Testcontainers does. */
  protected abstract ApplicationContextRunner withConnectionDetails(
      ApplicationContextRunner runner, String username, String password);

  @Test
  void logsInWithConnectionDetailsInsteadOfTheSecret() throws Exception {
    ScriptedSecret secret = unused();
    allow(username(1), "from-details");
    withConnectionDetails(runner(secret), username(1), "from-details")
        .run(
            context -> {
              login(context);

              assertThat(secret.rejections()).as("rejected logins").isZero();
            });
  }
}
