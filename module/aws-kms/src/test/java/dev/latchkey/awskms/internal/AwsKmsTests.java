package dev.latchkey.awskms.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.LogManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.services.kms.KmsClient;

class AwsKmsTests {

  private static final Map<String, String> SETTINGS =
      Map.of(
          "aws.accessKeyId", "id",
          "aws.secretAccessKey", "canary-secret-key",
          "aws.sessionToken", "canary-session-token");

  private static final String DATA_KEY = "canary-data-key-with-32-bytes-00";

  private final FakeKms kms = new FakeKms();

  @BeforeEach
  void setCredentials() {
    SETTINGS.forEach(System::setProperty);
  }

  @AfterEach
  void stop() {
    SETTINGS.keySet().forEach(System::clearProperty);
    kms.close();
  }

  @Test
  void waitsAndRetriesWhenThrottledWithoutLoggingASecret() throws GeneralSecurityException {
    String encoded = Base64.getEncoder().encodeToString(DATA_KEY.getBytes(UTF_8));
    kms.refuses(400, "ThrottlingException", "")
        .answers(200, Map.of("KeyId", "key", "Plaintext", encoded, "CiphertextBlob", "AAAA"));
    Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    Level level = root.getLevel();
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    root.addAppender(log);
    root.setLevel(Level.DEBUG);
    java.util.logging.Logger jul = LogManager.getLogManager().getLogger("");
    jul.setLevel(java.util.logging.Level.FINE);
    SLF4JBridgeHandler.install();
    try (KmsClient client = AwsKms.create(Optional.of("eu-central-1"), Optional.of(kms.uri()))) {
      new AwsKeyEncryptionKeys(() -> client, "alias/orders", false, Clock.systemUTC())
          .forKeyset(new KeysetId("shop", "orders"))
          .encrypt(new byte[1], new byte[0]);
    } finally {
      SLF4JBridgeHandler.uninstall();
      jul.setLevel(java.util.logging.Level.INFO);
      root.setLevel(level);
      root.detachAppender(log);
    }

    assertThat(kms.requests()).hasSize(2);
    List<String> lines = log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    assertThat(lines)
        .isNotEmpty()
        .noneMatch(line -> line.contains("canary") || line.contains(encoded));
  }

  /** The SDK has no limit of its own, and a refresh would wait for all of its retries. */
  @Test
  void limitsEachAttemptAndAllOfThem() {
    try (KmsClient client = AwsKms.create(Optional.of("eu-central-1"), Optional.of(kms.uri()))) {
      ClientOverrideConfiguration settings =
          client.serviceClientConfiguration().overrideConfiguration();

      assertThat(settings.apiCallAttemptTimeout()).contains(Duration.ofSeconds(2));
      assertThat(settings.apiCallTimeout()).contains(Duration.ofSeconds(6));
    }
  }

  @Test
  void saysHowToSetTheRegion() {
    System.setProperty("aws.region", "");
    System.setProperty("aws.disableEc2Metadata", "true");
    try {
      assertThatThrownBy(() -> AwsKms.create(Optional.empty(), Optional.empty()))
          .isInstanceOf(LatchkeyException.class)
          .hasMessage("The region of AWS KMS is unknown");
    } finally {
      System.clearProperty("aws.region");
      System.clearProperty("aws.disableEc2Metadata");
    }
  }
}
