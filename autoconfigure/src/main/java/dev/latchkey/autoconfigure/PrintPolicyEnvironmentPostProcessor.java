package dev.latchkey.autoconfigure;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.internal.StandardStreams;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Prints a policy instead of starting the application, if {@code latchkey.print-policy} is set. All
 * property sources are known by then, and there is neither a banner nor a log line in the output.
 */
final class PrintPolicyEnvironmentPostProcessor implements EnvironmentPostProcessor {

  private static final String PROPERTY = "latchkey.print-policy";

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    String role = environment.getProperty(PROPERTY);
    if (role != null) {
      System.exit(print(role, environment));
    }
  }

  /** Standard output may be the input of {@code vault policy write}, which would hide a failure. */
  private static int print(String role, ConfigurableEnvironment environment) {
    try {
      StandardStreams.out().print(ConfiguredPolicies.of(role, environment));
      return 0;
    } catch (LatchkeyException ex) {
      System.err.printf("%s%n%n%s%n", ex.getMessage(), ex.action());
      return 1;
    }
  }
}
