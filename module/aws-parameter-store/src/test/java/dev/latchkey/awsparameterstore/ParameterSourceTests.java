package dev.latchkey.awsparameterstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.store.StorePolicies.Access;
import dev.latchkey.store.StorePolicies.Secret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.ssm.SsmClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the API reference of AWS says and Moto does not answer. */
@ExtendWith(TestClients.class)
class ParameterSourceTests {

  private static final Map<String, Object> THROTTLED =
      Map.of("__type", "ThrottlingException", "message", "Rate exceeded");

  private final HttpServer server;
  private final URI endpoint;
  private final ApplicationTime time = new ApplicationTime();
  private final AtomicInteger requests = new AtomicInteger();
  private final ParameterSource source;

  private volatile Function<JsonNode, Map<String, Object>> answers = ParameterSourceTests::found;

  ParameterSourceTests() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000);
    server.createContext("/", this::answer);
    server.start();
    endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    source = new ParameterSource(TestClients.context(endpoint, time.clock()));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.incrementAndGet();
      Map<String, Object> answer =
          answers.apply(JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes()));
      byte[] body = JsonMapper.shared().writeValueAsString(answer).getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/x-amz-json-1.1");
      exchange.sendResponseHeaders(answer.containsKey("__type") ? 400 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static Map<String, Object> found(JsonNode request) {
    String value = request.path("WithDecryption").asBoolean(false) ? "of " : "ciphertext of ";
    return Map.of("Parameter", Map.of("Value", value + request.path("Name").asString()));
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource({
    "shop/key, /shop/key",
    "/shop/key, /shop/key",
    "key, key",
    "arn%3Aaws%3Assm%3Aeu-west-1%3A111122223333%3Aparameter/key,"
        + " arn:aws:ssm:eu-west-1:111122223333:parameter/key"
  })
  void decryptsTheParameterWithTheNameThatAwsExpects(String path, String name) {
    assertThat(source.read(path, null).orElseThrow().get("")).isEqualTo("of " + name);
  }

  @Test
  void findsAnImportAbsentWhenNeitherAHierarchyNorAParameterHasItsName() {
    answerAnEmptyHierarchyAnd("ParameterNotFound");

    assertThat(source.read("shop/", null)).isEmpty();
  }

  @Test
  void failsAnImportWhenTheParameterOfItsNameIsDenied() {
    answerAnEmptyHierarchyAnd("AccessDeniedException");

    assertThatThrownBy(() -> source.read("shop/", null))
        .hasMessageEndingWith("denies ssm:GetParameter for /shop")
        .isExactlyInstanceOf(LatchkeyException.class)
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> assertThat(ex.action()).contains("\"ssm:GetParameter\"", "parameter/shop\""));
  }

  @Test
  void namesBothRequestsOfAnImportWhenTheHierarchyIsDenied() {
    answers = request -> Map.of("__type", "AccessDeniedException", "message", "not authorized");

    assertThatThrownBy(() -> source.read("shop/", null))
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex ->
                assertThat(ex.action())
                    .contains("\"ssm:GetParametersByPath\"", "\"ssm:GetParameter\""));
  }

  private void answerAnEmptyHierarchyAnd(String error) {
    answers =
        request ->
            request.has("Path")
                ? Map.of("Parameters", List.of())
                : Map.of("__type", error, "message", "no");
  }

  @Test
  void continuesAfterAnEmptyPage() {
    answers =
        request ->
            request.has("NextToken")
                ? Map.of("Parameters", List.of(Map.of("Name", "/shop/a/b", "Value", "c")))
                : Map.of("Parameters", List.of(), "NextToken", "more");

    assertThat(source.read("shop/", null).orElseThrow().texts()).isEqualTo(Map.of("a.b", "c"));
  }

  @ParameterizedTest
  @CsvSource({
    "shop/key, AccessDeniedException, not authorized, denies ssm:GetParameter for,"
        + " parameter/shop/key",
    "shop/, AccessDeniedException, not authorized, denies ssm:GetParametersByPath,"
        + " parameter/shop\"",
    "shop/key, AccessDeniedException, not authorized to perform: kms:Decrypt, cannot decrypt,"
        + " kms:Decrypt",
    "shop/key, InvalidKeyId, disabled, cannot decrypt, KMS key is enabled"
  })
  void saysHowToFixARefusal(String path, String code, String message, String what, String fix) {
    answers = request -> Map.of("__type", code, "message", message);

    assertThatThrownBy(() -> source.read(path, null))
        .hasMessageContaining(what)
        .isInstanceOfSatisfying(
            LatchkeyException.class, ex -> assertThat(ex.action()).contains(fix));
  }

  @Test
  void allowsExactlyTheRequestsOfTheApplication() {
    List<Secret> secrets =
        Stream.of("shop/key", "/shop/key", "key", "/config/shop/", "/aws/service/ami")
            .map(path -> new Secret("ssm", path, true, false))
            .toList();

    JsonNode policy =
        JsonMapper.shared()
            .readTree(source.texts(new Access(List.of(), secrets)).get("application"));

    assertThat(policy.path("Statement"))
        .extracting(
            each ->
                "%s %s %s"
                    .formatted(each.path("Action"), each.path("Resource"), each.has("Condition"))
                    .replace("arn:aws:ssm:eu-west-1:*:parameter", "")
                    .replace("\"", ""))
        .containsExactly(
            "ssm:GetParameter [/shop/key,/key,/config/shop] true",
            "ssm:GetParametersByPath [/config/shop] true",
            "ssm:GetParameter [/aws/service/ami] false");
    assertThat(requests).hasValue(0);
  }

  @Test
  void retriesThrottlingLongerThanTheSdk() {
    answers = request -> requests.get() <= 4 ? THROTTLED : found(request);

    assertThat(source.read("key", null).orElseThrow().get("")).isEqualTo("of key");
  }

  @Test
  void letsTheSdkRetryOtherFailures() {
    answers = request -> requests.get() == 1 ? Map.of("__type", "RequestTimeout") : found(request);

    assertThat(source.read("key", null).orElseThrow().get("")).isEqualTo("of key");
    assertThat(requests).hasValue(2);
  }

  @Test
  void isUnavailableWhenThrottlingPersists() {
    answers =
        request -> {
          time.advance(Duration.ofSeconds(61));
          return THROTTLED;
        };

    assertThatThrownBy(() -> source.read("key", null))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("throttled");
    assertThat(requests).as("without retries that count toward the call's timeout").hasValue(1);
  }

  /** The quota makes it take at least ten seconds. */
  @Test
  @Tag("thorough")
  void startsTwentyInstancesWithTwentyReferencesWithinTheDefaultQuota() throws Exception {
    Map<Long, Integer> perSecond = new ConcurrentHashMap<>();
    answers =
        request ->
            perSecond.merge(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime()), 1, Integer::sum) > 40
                    || requests.get() == 1
                ? THROTTLED
                : found(request);
    String references = joined("${ssm@shop/key-%s#}");
    // without Latchkey's timeouts, which hundreds of threads in one JVM exceed on a busy machine
    SsmClient client =
        SsmClient.builder()
            .region(Region.of(TestClients.REGION))
            .endpointOverride(endpoint)
            .overrideConfiguration(it -> it.retryStrategy(new SdkRetries()))
            .build();
    Callable<String> instance =
        () -> {
          SpringApplication bare = new SpringApplication(Bare.class);
          bare.addBootstrapRegistryInitializer(
              registry -> registry.register(SsmClient.class, context -> client));
          try (ConfigurableApplicationContext application =
              TestClients.run(endpoint, bare, "all=" + references)) {
            return application.getEnvironment().getRequiredProperty("all");
          }
        };
    // applications in one JVM cannot initialize logging at the same time
    System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
    ExecutorService threads = Executors.newCachedThreadPool();

    try (client) {
      for (Future<String> each :
          threads.invokeAll(Stream.generate(() -> instance).limit(20).toList())) {
        assertThat(each.get()).isEqualTo(joined("of /shop/key-%s"));
      }
    } finally {
      threads.shutdownNow();
      System.clearProperty(LoggingSystem.SYSTEM_PROPERTY);
    }
    assertThat(requests).as("with those that were throttled").hasValueGreaterThan(400);
  }

  private static String joined(String pattern) {
    return IntStream.range(0, 20)
        .mapToObj(i -> pattern.replace("%s", String.valueOf(i)))
        .collect(Collectors.joining(" "));
  }

  @Configuration(proxyBeanMethods = false)
  static class Bare {}
}
