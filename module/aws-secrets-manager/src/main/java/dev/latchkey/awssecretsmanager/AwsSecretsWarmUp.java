package dev.latchkey.awssecretsmanager;

import dev.latchkey.aws.internal.AwsClients;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.warmup.internal.WarmUp;
import org.springframework.core.env.Environment;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;

/**
 * Creates a throwaway client if a property refers to Secrets Manager. Lookups begin only when the
 * context refreshes: if they had to load the whole SDK, the application's beans would wait.
 */
final class AwsSecretsWarmUp implements WarmUp {

  @Override
  public boolean isUseful(Environment environment) {
    return EffectiveProperty.anyValueMatches(
        value -> value.contains("${aws@") || value.startsWith("aws@") || value.contains(":aws@"),
        environment);
  }

  /** Sends no request: the real lookup starts at about the same time. */
  @Override
  public void run() {
    AwsClients.load(SecretsManagerClient.builder(), client -> {});
  }
}
