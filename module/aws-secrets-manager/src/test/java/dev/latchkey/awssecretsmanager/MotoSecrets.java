package dev.latchkey.awssecretsmanager;

import dev.latchkey.aws.internal.AwsClients;
import dev.latchkey.store.StoreContext;
import dev.latchkey.test.MotoServer;
import java.net.URI;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import org.springframework.mock.env.MockEnvironment;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;
import software.amazon.awssdk.services.secretsmanager.model.ResourceNotFoundException;
import tools.jackson.databind.json.JsonMapper;

/** The secrets of an imitated AWS, as an operator and a rotation function change them. */
final class MotoSecrets implements AutoCloseable {

  static final String REGION = "eu-west-1";

  private static final Map<String, String> CREDENTIALS =
      Map.of("aws.accessKeyId", "id", "aws.secretAccessKey", "secret");

  final SecretsManagerClient client;

  MotoSecrets() {
    CREDENTIALS.forEach(System::setProperty);
    client =
        AwsClients.create(
            SecretsManager.SERVICE,
            SecretsManagerClient.builder(),
            Optional.of(REGION),
            Optional.of(MotoServer.shared().uri()));
  }

  static StoreContext context(URI endpoint) {
    return new StoreContext(
        new MockEnvironment()
            .withProperty("latchkey.aws.region", REGION)
            .withProperty("latchkey.aws.endpoint", endpoint.toString()),
        Clock.systemUTC(),
        null);
  }

  /** Stores the next version as the current one, and returns its ID. */
  String put(String name, Map<String, String> fields) {
    return put(name, JsonMapper.shared().writeValueAsString(fields), "AWSCURRENT");
  }

  String put(String name, String text, String stage) {
    try {
      return client
          .putSecretValue(it -> it.secretId(name).secretString(text).versionStages(stage))
          .versionId();
    } catch (ResourceNotFoundException ex) {
      return client.createSecret(it -> it.name(name).secretString(text)).versionId();
    }
  }

  /** Ends a rotation. */
  void promote(String name, String from, String to) {
    client.updateSecretVersionStage(
        it ->
            it.secretId(name)
                .versionStage("AWSCURRENT")
                .removeFromVersionId(from)
                .moveToVersionId(to));
  }

  /** In AWS, the label stays until it is removed. */
  void keepPending(String name, String version) {
    client.updateSecretVersionStage(
        it -> it.secretId(name).versionStage("AWSPENDING").moveToVersionId(version));
  }

  @Override
  public void close() {
    client.close();
    CREDENTIALS.keySet().forEach(System::clearProperty);
  }
}
