package dev.latchkey.awssecretsmanager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.StorePolicies.Access;
import dev.latchkey.store.StorePolicies.Secret;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the API reference of AWS says and Moto does not answer. */
class AwsSecretErrorsTests {

  private static final SecretValue HELD = SecretValue.keyValue("prod/db", Map.of(), 0);

  private final HttpServer server;

  AwsSecretErrorsTests() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
  }

  @BeforeEach
  void setCredentials() {
    System.setProperty("aws.accessKeyId", "id");
    System.setProperty("aws.secretAccessKey", "secret");
  }

  @AfterEach
  void forgetCredentials() {
    System.clearProperty("aws.accessKeyId");
    System.clearProperty("aws.secretAccessKey");
    server.stop(0);
  }

  private AwsSecretSource source() {
    return new AwsSecretSource(
        MotoSecrets.context(URI.create("http://127.0.0.1:" + server.getAddress().getPort())));
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost:4566", "HTTPS://127.0.0.1", "//aws.example.org", "aws"})
  void saysHowToWriteAnEndpointThatIsNotAnAddress(String endpoint) {
    AwsSecretSource source = new AwsSecretSource(MotoSecrets.context(URI.create(endpoint)));

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> source.read("prod/db", null))
        .withMessage(
            "Invalid latchkey.aws.endpoint '%s': expected an address with https://", endpoint)
        .satisfies(
            failure ->
                assertThat(failure.action())
                    .startsWith("Write it as https://secretsmanager.eu-central-1.amazonaws.com"));
  }

  @Test
  void refusesToReadWhileTheJvmPrintsPlaintext() {
    System.setProperty("javax.net.debug", "all");
    try {
      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(() -> source().read("prod/db", null))
          .withMessage(
              "javax.net.debug=all would print what AWS Secrets Manager returns, in plaintext");
    } finally {
      System.clearProperty("javax.net.debug");
    }
  }

  private void refuses(String code, String message) {
    byte[] body =
        JsonMapper.shared()
            .writeValueAsString(Map.of("__type", code, "message", message))
            .getBytes(UTF_8);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().set("Content-Type", "application/x-amz-json-1.1");
            exchange.sendResponseHeaders(400, body.length);
            exchange.getResponseBody().write(body);
          }
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          AccessDeniedException | not authorized | AWS Secrets Manager in eu-west-1 denies secretsmanager:GetSecretValue for prod/db | "arn:aws:secretsmanager:eu-west-1:*:secret:prod/db-??????"
          AccessDeniedException | Access to KMS is not allowed | The KMS key of prod/db in AWS Secrets Manager in eu-west-1 denies kms:Decrypt to the application | key's policy
          ExpiredTokenException | expired | The AWS credentials of the application have expired | role
          UnrecognizedClientException | invalid | AWS does not accept the credentials of the application (UnrecognizedClientException) | aws sts get-caller-identity
          """)
  void saysWhatIsWrongAndHowToFixIt(String code, String text, String message, String action) {
    refuses(code, text);

    LatchkeyException refusal =
        catchThrowableOfType(LatchkeyException.class, () -> source().read("prod/db", null));

    assertThat(refusal).hasMessage(message).isNotInstanceOf(StoreUnavailableException.class);
    assertThat(refusal.action()).contains(action);
  }

  @Test
  void namesTheEndpointPropertyWhenNothingAnswers() {
    AwsSecretSource source = source();
    server.stop(0);

    assertThat(
            catchThrowableOfType(
                    StoreUnavailableException.class, () -> source.read("prod/db", null))
                .action())
        .contains("secretsmanager.eu-west-1.amazonaws.com", "latchkey.aws.endpoint");
  }

  @Test
  void usesNoProxyWhenTheEndpointHasNoTls() {
    refuses("ResourceNotFoundException", "Secrets Manager can't find the specified secret.");
    Map<String, String> unreachableProxy =
        Map.of("http.proxyHost", "127.0.0.1", "http.proxyPort", "1", "http.nonProxyHosts", "");
    unreachableProxy.forEach(System::setProperty);
    try {
      assertThat(source().read("prod/db", null)).isEmpty();
    } finally {
      unreachableProxy.keySet().forEach(System::clearProperty);
    }
  }

  @Test
  void isUnavailableWhenThrottled() {
    refuses("ThrottlingException", "Rate exceeded");

    assertThat(catchThrowableOfType(LatchkeyException.class, () -> source().check("prod/db", HELD)))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessage(
            "AWS Secrets Manager in eu-west-1 is unavailable: throttled (ThrottlingException)");
  }

  @Test
  void namesTheRegionWhenThereIsNoSecret() {
    refuses("ResourceNotFoundException", "Secrets Manager can't find the specified secret.");

    assertThat(source().read("prod/db", null)).isEmpty();
    assertThat(source().description()).isEqualTo("AWS Secrets Manager in eu-west-1");
    assertThat(source().howToWrite("prod/db", "password", true).orElseThrow())
        .contains(
            "--region eu-west-1 --name prod/db",
            "Check its name",
            "set latchkey.aws.region to its region");
  }

  @Test
  void saysThatTheSecretHasNoSuchVersion() {
    refuses(
        "ResourceNotFoundException",
        "Secrets Manager can't find the specified secret value for staging label: green");

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> source().read("prod/db", "green"))
        .withMessage("prod/db has no version green in AWS Secrets Manager in eu-west-1");
  }

  @Test
  void saysThatThereAreNoCredentials() {
    System.clearProperty("aws.accessKeyId");
    System.setProperty("aws.disableEc2Metadata", "true");
    try {
      assertThat(
              catchThrowableOfType(LatchkeyException.class, () -> source().read("prod/db", null)))
          .hasMessage("The application has no AWS credentials")
          .extracting(LatchkeyException::action)
          .asString()
          .contains("AWS_ACCESS_KEY_ID")
          .doesNotContain("CredentialsProvider");
    } finally {
      System.clearProperty("aws.disableEc2Metadata");
    }
  }

  @Test
  void printsAPolicyForTheSecretsOfTheApplicationAlone() {
    Access access =
        new Access(
            List.of(),
            List.of(
                new Secret("aws", "prod/db", true, false),
                new Secret("aws", "prod/api%2Bkey", false, false),
                new Secret("vault", "secret/db", true, false)));

    JsonNode statements =
        JsonMapper.shared().readTree(source().texts(access).get("application")).path("Statement");

    String arn = "arn:aws:secretsmanager:eu-west-1:*:secret:";
    assertThat(statements).hasSize(2);
    assertThat(statements.get(0).path("Action").asString())
        .isEqualTo("secretsmanager:GetSecretValue");
    assertThat(statements.get(0).path("Resource"))
        .extracting(JsonNode::asString)
        .containsExactly(arn + "prod/db-??????", arn + "prod/api+key-??????");
    assertThat(statements.get(1).path("Action").asString())
        .isEqualTo("secretsmanager:DescribeSecret");
    assertThat(statements.get(1).path("Resource"))
        .extracting(JsonNode::asString)
        .containsExactly(arn + "prod/db-??????");
    assertThat(source().texts(new Access(List.of(), List.of()))).isEmpty();
  }

  @Test
  void pageShowsThePolicy() {
    List<String> secrets = List.of("prod/orders-db");

    assertThat(Path.of("../../docs/secrets/sources.md"))
        .content()
        .contains(
            "```json\n"
                + Machine.text(new AwsSecretPolicy("eu-central-1").text(secrets, secrets))
                + "\n```");
  }

  @Test
  void printsAPolicyForASecretOfAnotherAccount() {
    String arn = "arn:aws:secretsmanager:eu-west-1:999999999999:secret:rds!db-1-AbC123";
    String path = SecretReference.parsePath("aws@" + arn.replace(":", "%3A")).path();
    Access access = new Access(List.of(), List.of(new Secret("aws", path, false, false)));

    JsonNode statements =
        JsonMapper.shared().readTree(source().texts(access).get("application")).path("Statement");

    assertThat(statements).hasSize(1);
    assertThat(statements.get(0).path("Resource"))
        .extracting(JsonNode::asString)
        .containsExactly(arn);
    assertThat(statements.get(0).has("Condition")).isFalse();
  }

  @Test
  void doesNotTakeASecretOfAnotherRegionForAbsent() {
    refuses("ResourceNotFoundException", "Secrets Manager can't find the specified secret.");
    String path =
        "arn:aws:secretsmanager:us-east-1:999999999999:secret:db-AbC123".replace(":", "%3A");

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> source().read(path, null))
        .withMessageContaining("is in us-east-1, but the application uses");
  }

  /** The token file is missing, so that no request is sent. */
  @Test
  void saysWhyAServiceAccountProvidesNoCredentials(@TempDir Path directory) {
    Map<String, String> settings =
        Map.of(
            "aws.accessKeyId",
            "",
            "aws.disableEc2Metadata",
            "true",
            "aws.region",
            "eu-west-1",
            "aws.endpointUrlSts",
            "http://127.0.0.1:" + server.getAddress().getPort(),
            "aws.configFile",
            directory.resolve("config").toString(),
            "aws.sharedCredentialsFile",
            directory.resolve("credentials").toString(),
            "aws.roleArn",
            "arn:aws:iam::123456789012:role/shop",
            "aws.webIdentityTokenFile",
            directory.resolve("token").toString());
    settings.forEach(System::setProperty);
    try {
      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(() -> source().read("prod/db", null))
          .satisfies(
              failure ->
                  assertThat(failure.action())
                      .containsPattern(
                          "\n  WebIdentityToken\\w*: .*"
                              + Pattern.quote(directory.resolve("token").toString()))
                      .doesNotContain("system settings", "ProfileFile("));
    } finally {
      settings.keySet().forEach(System::clearProperty);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sso.auth.SsoProfileCredentialsProviderFactory",
        "ssooidc.SsoOidcProfileTokenProviderFactory"
      })
  void hasWhatTheSdkLoadsForAnSsoProfile(String name) {
    assertThat(ClassUtils.isPresent("software.amazon.awssdk.services." + name, null)).isTrue();
  }
}
