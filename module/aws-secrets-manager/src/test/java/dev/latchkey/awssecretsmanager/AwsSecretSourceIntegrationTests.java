package dev.latchkey.awssecretsmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretSource.News;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.test.MotoServer;
import dev.latchkey.test.SecretSourceContract;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class AwsSecretSourceIntegrationTests extends SecretSourceContract {

  private static MotoSecrets secrets;

  private final SecretSource source =
      new AwsSecretSource(MotoSecrets.context(MotoServer.shared().uri()));

  @BeforeAll
  static void connect() {
    secrets = new MotoSecrets();
  }

  @AfterAll
  static void disconnect() {
    secrets.close();
  }

  @Override
  protected SecretSource source() {
    return source;
  }

  @Override
  protected void put(String path, Map<String, String> fields) {
    secrets.put(path, fields);
  }

  @Test
  void readsVersionsByStageAndById() {
    String first = secrets.put(path, Map.of("password", "one"));
    secrets.put(path, Map.of("password", "two"));

    assertThat(source.read(path, "AWSPREVIOUS").orElseThrow().get("password")).isEqualTo("one");
    assertThat(source.read(path, first).orElseThrow().get("password")).isEqualTo("one");
    assertThat(source.read(path, null).orElseThrow().get("password")).isEqualTo("two");
    String unknown = UUID.randomUUID().toString();
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> source.read(path, unknown))
        .withMessage("%s has no version %s in AWS Secrets Manager in eu-west-1", path, unknown);
  }

  @Test
  void readsAWholeTextUnderTheEmptyName() {
    secrets.put(path, "no JSON", "AWSCURRENT");

    assertThat(source.read(path, null).orElseThrow().get("")).isEqualTo("no JSON");
  }

  @Test
  void usesThePendingVersionOnlyWhenTheCurrentOneIsRejected() {
    String current = secrets.put(path, Map.of("password", "one"));
    SecretValue held = source.readNewest(path).orElseThrow();
    assertThat(source.readInstead(path, held)).isEmpty();

    String next = secrets.put(path, "{\"password\":\"two\"}", "AWSPENDING");

    assertThat(source.check(path, held)).isEqualTo(News.UNCHANGED);
    SecretValue pending = source.readInstead(path, held).orElseThrow();
    assertThat(pending.get("password")).isEqualTo("two");
    assertThat(source.check(path, pending)).as("while it rotates").isEqualTo(News.UNCHANGED);
    assertThat(source.readInstead(path, pending).orElseThrow().get("password")).isEqualTo("one");

    secrets.promote(path, current, next);

    assertThat(source.check(path, pending)).as("once it has").isEqualTo(News.UNCHANGED);
    assertThat(source.check(path, held)).isEqualTo(News.CHANGED);
  }

  @Test
  void leavesThePendingVersionWhenItsRotationIsRolledBack() {
    String first = secrets.put(path, Map.of("password", "one"));
    String second = secrets.put(path, "{\"password\":\"two\"}", "AWSPENDING");
    SecretValue pending =
        source.readInstead(path, source.readNewest(path).orElseThrow()).orElseThrow();

    secrets.promote(path, first, second);
    secrets.promote(path, second, first);
    secrets.keepPending(path, second);

    assertThat(source.check(path, pending)).isEqualTo(News.CHANGED);
    assertThat(source.readInstead(path, source.readNewest(path).orElseThrow())).isEmpty();
  }

  @Test
  void leavesThePendingVersionWhenAnotherOneBecomesCurrent() {
    secrets.put(path, Map.of("password", "one"));
    String second = secrets.put(path, "{\"password\":\"two\"}", "AWSPENDING");
    SecretValue pending =
        source.readInstead(path, source.readNewest(path).orElseThrow()).orElseThrow();

    secrets.put(path, Map.of("password", "three"));
    secrets.keepPending(path, second);

    assertThat(source.check(path, pending)).isEqualTo(News.CHANGED);
  }

  /** The fallback of a reference must not replace a secret that can be restored. */
  @Test
  void failsWhenTheSecretIsDeleted() {
    secrets.put(path, Map.of("password", "one"));
    SecretValue held = source.readNewest(path).orElseThrow();
    secrets.client.deleteSecret(it -> it.secretId(path));

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> source.read(path, null))
        .withMessage("%s in AWS Secrets Manager in eu-west-1 is scheduled for deletion", path)
        .satisfies(
            ex ->
                assertThat(ex.action())
                    .contains("restore-secret --region eu-west-1 --secret-id " + path));
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> source.check(path, held))
        .withMessageContaining("is scheduled for deletion");
  }
}
