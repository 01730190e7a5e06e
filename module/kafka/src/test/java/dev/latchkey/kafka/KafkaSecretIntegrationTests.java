package dev.latchkey.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;

import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import dev.latchkey.test.ConnectionDetailsContract;
import dev.latchkey.test.internal.ActionJvm;
import dev.latchkey.test.internal.MountedVolume;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;

/** A real Kafka server, whose users are created, changed and deleted under load. */
@ExtendWith(OutputCaptureExtension.class)
final class KafkaSecretIntegrationTests {

  private static final Duration REAUTHENTICATION = Duration.ofSeconds(2);

  /** Time for a rejection, a read of the store, and a listener that rejoins its group. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final String TOPIC = "${spring.kafka.template.default-topic}";

  @TempDir private static Path directory;

  @SuppressWarnings("NullAway.Init")
  private static KafkaServer server;

  @BeforeAll
  static void start() throws Exception {
    server = KafkaServer.start(directory, REAUTHENTICATION);
    server.putUser("user1", "first");
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
  }

  @Test
  void losesNoRecordWhenPasswordAndUserChange() throws Exception {
    server.putUser("user1", "first");
    try (ConfigurableApplicationContext application = application(Application.class)) {
      Load load = new Load(application);
      assertThat(server.partitions("orders")).as("made by the admin client").isEqualTo(3);

      server.putUser("user1", "second");
      rotate(application, "user1", "second");
      load.awaitLogin();

      String user = changeUserUntilRefused(application, load);

      double refusals = load.refusals();
      server.putUser(user, "fourth");
      load.awaitMoreRefusals(refusals);
      write(application, user, "fourth");
      load.awaitLogin();

      load.stop();
    }
  }

  /**
   * No connection may change its user, so the broker refuses its next login. But if a busy broker
   * reads a request after the session has expired, it closes the connection before that login.
   */
  private static String changeUserUntilRefused(
      ConfigurableApplicationContext application, Load load) throws Exception {
    double refusals = load.refusals();
    for (int i = 2; i <= 10; i++) {
      double connections = load.connections();
      String user = "user" + i;
      server.putUser(user, "password" + i);
      rotate(application, user, "password" + i);
      server.deleteUser("user" + (i - 1));
      await().atMost(TIMEOUT).until(() -> load.connections() > connections);
      load.awaitLogin();
      if (load.refusals() > refusals) {
        return user;
      }
    }
    throw new AssertionError("The broker never refused a change of the user");
  }

  /** This class path has no actuator, and the action's has no Spring Web either. */
  @Test
  void takesNoRecordDuringAnAction(@TempDir Path output) throws Exception {
    server.putUser("user1", "first");
    try (ConfigurableApplicationContext sender = application(Sender.class)) {
      send(sender);
    }
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(it -> !it.contains("spring-web"))
            .collect(Collectors.joining(File.pathSeparator));
    String[] own = {
      "spring.kafka.template.default-topic=sent", "spring.kafka.consumer.group-id=action"
    };
    List<String> command =
        new ArrayList<>(
            List.of(
                "-Dlogging.level.root=info",
                "-cp",
                classPath,
                Listener.class.getName(),
                "--latchkey.action=status",
                "--latchkey.page=" + output.resolve("page.html")));
    Stream.concat(Stream.of(properties()), Stream.of(own))
        .forEach(it -> command.add(command.indexOf("-cp"), "-D" + it));

    ActionJvm action = ActionJvm.start(output, command);

    assertThat(action.exitsWith(0)).containsPattern("\\A\\S+: ok\\R");
    assertThat(action.log()).doesNotContain("Subscribed to");
    try (ConfigurableApplicationContext instance = application(Listener.class, own)) {
      await()
          .atMost(TIMEOUT)
          .until(() -> instance.getBean(Received.class).numbers.contains("record"));
    }
  }

  @Import({Sender.class, Received.class})
  static class Listener {
    public static void main(String[] args) {
      SpringApplication.run(Listener.class);
    }
  }

  @Test
  void readsTheSecretWhenItIsTheFirstLogin() throws Exception {
    server.putUser("user1", "first");
    try (ConfigurableApplicationContext application = application(Sender.class)) {
      server.putUser("user1", "changed meanwhile");
      write(application, "user1", "changed meanwhile");

      send(application);
    }
  }

  @Test
  void logsInWithTheNextPasswordWhenAMountedSecretChanges(@TempDir Path root) throws Exception {
    MountedVolume volume = new MountedVolume(root.resolve("broker"));
    server.putUser("mounted0", "password0");
    server.putUser("mounted1", "password1");
    volume.write(Map.of("username", "mounted0", "password", "password0"));
    try (ConfigurableApplicationContext application =
        application(
            Application.class,
            "latchkey.directory.root=" + root,
            "latchkey.secrets.broker.reference=dir@broker",
            "spring.kafka.template.default-topic=mounted",
            "spring.kafka.consumer.group-id=mounted")) {
      Load load = new Load(application);
      String inUse = "mounted0";

      for (int i = 1; i <= MountedVolume.REPLACEMENTS; i++) {
        // one ahead, since the broker learns of a user a moment after the controller
        server.putUser("mounted" + (i + 1), "password" + (i + 1));
        String user = "mounted" + i;
        // not each time: after a login has found no change, the next read waits for a second
        if (i % 20 == 0 || i == MountedVolume.REPLACEMENTS) {
          volume.rotate(secret(application), user, "password" + i);
          server.deleteUser(inUse);
          inUse = user;
          logIn(application.getBean(KafkaAdmin.class).getConfigurationProperties());
        } else {
          volume.write(Map.of("username", user, "password", "password" + i));
        }
      }

      load.awaitLogin();
      load.stop();
      System.out.printf(
          "MEASURED volume replaced %d times: %s records, 0 failures%n",
          MountedVolume.REPLACEMENTS, load.sent);
    }
  }

  private static void logIn(Map<String, Object> configuration) throws Exception {
    try (Admin admin = Admin.create(configuration)) {
      assertThat(admin.describeCluster().nodes().get(30, TimeUnit.SECONDS)).hasSize(1);
    }
  }

  @Test
  void logsInWhenTheMechanismIsPlain() throws Exception {
    try (ConfigurableApplicationContext application =
        application(Sender.class, "spring.kafka.properties.sasl.mechanism=PLAIN")) {
      rotate(application, KafkaServer.PLAIN_USER, KafkaServer.PLAIN_PASSWORD);

      send(application);
    }
  }

  private static RotatingSecret secret(ConfigurableApplicationContext application) {
    return application.getBean(RotatingSecrets.class).get("broker");
  }

  private static Map<String, Object> configuration(RotatingSecret secret) {
    return RotatingKafkaCredentials.configuration(RotatingCredentials.of(secret), "SCRAM-SHA-512");
  }

  @Test
  void logsInWhenTheApplicationCreatesTheClient() throws Exception {
    server.putUser("user1", "first");
    try (ConfigurableApplicationContext application = application(Sender.class)) {
      Map<String, Object> configuration = new HashMap<>(configuration(secret(application)));
      configuration.put("bootstrap.servers", server.address());
      configuration.put("security.protocol", "SASL_PLAINTEXT");
      configuration.put("sasl.mechanism", "SCRAM-SHA-512");
      logIn(configuration);
    }
  }

  @Test
  void readsNoSecretWhenTheDetailsOfAContainerWin() throws Exception {
    try (ConfigurableApplicationContext application = application(Contained.class)) {
      send(application);
      assertThat(reads(application)).isZero();

      secret(application).current();
      assertThat(reads(application)).as("once the secret is used").isPositive();
    }
  }

  private static long reads(ConfigurableApplicationContext application) {
    return mockingDetails(application.getBean(Backend.class).secrets()).getInvocations().stream()
        .filter(call -> call.getMethod().getName().startsWith("read"))
        .count();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "false"})
  void isDisabled(String secret) throws Exception {
    try (ConfigurableApplicationContext application =
        application(
            Sender.class,
            "latchkey.kafka.secret=" + secret,
            "spring.kafka.security.protocol=PLAINTEXT",
            "spring.kafka.bootstrap-servers=" + server.openAddress())) {
      send(application);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SCRAM-SHA-512", "PLAIN"})
  void writesNoPasswordIntoTheLog(String mechanism, CapturedOutput output) throws Exception {
    server.putUser(KafkaServer.PLAIN_USER, KafkaServer.PLAIN_PASSWORD);
    try (ConfigurableApplicationContext application =
        application(
            Sender.class,
            "logging.level.root=TRACE",
            "spring.kafka.properties.sasl.mechanism=" + mechanism)) {
      rotate(application, KafkaServer.PLAIN_USER, "wrong-password");
      assertThatThrownBy(() -> send(application))
          .hasRootCauseInstanceOf(SaslAuthenticationException.class);
      rotate(application, KafkaServer.PLAIN_USER, KafkaServer.PLAIN_PASSWORD);
      application.getBean(ProducerFactory.class).reset();
      send(application);
    }
    assertThat(output.getAll()).contains(" TRACE ", "SaslAuthenticationException");
    for (String password : List.of("wrong-password", KafkaServer.PLAIN_PASSWORD)) {
      assertThat(output.getAll()).doesNotContain(password, encoded(password), bytes(password));
    }
  }

  private static String encoded(String password) {
    return Base64.getEncoder().encodeToString(password.getBytes());
  }

  private static String bytes(String password) {
    return Arrays.toString(password.getBytes()).replaceAll("[\\[\\]]", "");
  }

  private static String[] properties() {
    return new String[] {
      "latchkey.store.type=memory",
      "latchkey.refresh.interval=1h",
      "latchkey.secrets.broker.reference=vault@secret/broker",
      "latchkey.kafka.secret=broker",
      "spring.kafka.bootstrap-servers=" + server.address(),
      "spring.kafka.security.protocol=SASL_PLAINTEXT",
      "spring.kafka.properties.sasl.mechanism=SCRAM-SHA-512",
      "spring.kafka.properties.metadata.recovery.strategy=none",
      "spring.kafka.template.default-topic=orders",
      "spring.kafka.consumer.group-id=test",
      "spring.kafka.consumer.auto-offset-reset=earliest"
    };
  }

  private static ConfigurableApplicationContext application(
      Class<?> configuration, String... properties) {
    return new SpringApplicationBuilder(configuration)
        .properties(properties())
        .properties(properties)
        .run();
  }

  @SuppressWarnings("unchecked")
  private static void send(ConfigurableApplicationContext application) throws Exception {
    application.getBean(KafkaTemplate.class).send("sent", "record").get(30, TimeUnit.SECONDS);
  }

  private static void rotate(
      ConfigurableApplicationContext application, String user, String password) {
    write(application, user, password);
    RotatingSecret secret = secret(application);
    // each login refreshes it too, and may have been faster
    await().until(() -> secret.refresh(TIMEOUT) || secret.get("password").equals(password));
  }

  private static void write(
      ConfigurableApplicationContext application, String user, String password) {
    long version = secret(application).current().version();
    application
        .getBean(Backend.class)
        .secrets()
        .write("secret/broker", credentials(user, password), version);
  }

  private static Map<String, @Nullable Object> credentials(String user, String password) {
    return new TreeMap<>(Map.of("username", user, "password", password));
  }

  /** Sends numbers all the time. */
  private static final class Load {

    private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(1);
    private final AtomicInteger sent = new AtomicInteger();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final KafkaTemplate<String, String> template;
    private final Received received;

    @SuppressWarnings("unchecked")
    Load(ConfigurableApplicationContext application) {
      this.template = application.getBean(KafkaTemplate.class);
      this.received = application.getBean(Received.class);
      executor.scheduleAtFixedRate(this::send, 0, 5, TimeUnit.MILLISECONDS);
      await().atMost(TIMEOUT).until(() -> !received.numbers.isEmpty());
    }

    private void send() {
      try {
        template
            .sendDefault(String.valueOf(sent.incrementAndGet()))
            .whenComplete(
                (result, failure) -> {
                  if (failure != null) {
                    failures.add(failure);
                  }
                });
      } catch (RuntimeException ex) {
        failures.add(ex);
      }
    }

    /** With what the secret holds now; and what was sent since then arrives. */
    void awaitLogin() {
      double before = count("successful-");
      await().atMost(TIMEOUT).until(() -> count("successful-") > before);
      int last = sent.get();
      await().atMost(TIMEOUT).until(() -> received.numbers.contains(String.valueOf(last)));
    }

    double refusals() {
      return count("failed-");
    }

    /** Counts the first login of each connection. */
    double connections() {
      return metric("successful-authentication-total");
    }

    void awaitMoreRefusals(double before) {
      await().atMost(TIMEOUT).until(() -> refusals() > before);
    }

    private double count(String logins) {
      return metric(logins + "authentication-total") + metric(logins + "reauthentication-total");
    }

    private double metric(String name) {
      return template.metrics().entrySet().stream()
          .filter(each -> each.getKey().name().equals(name))
          .mapToDouble(each -> (double) each.getValue().metricValue())
          .sum();
    }

    void stop() throws InterruptedException {
      executor.shutdown();
      assertThat(executor.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
      await().atMost(TIMEOUT).until(() -> received.numbers.size() == sent.get());
      assertThat(failures).isEmpty();
    }
  }

  static final class Received {

    private final Set<String> numbers = ConcurrentHashMap.newKeySet();

    @KafkaListener(topics = TOPIC)
    void receive(String number) {
      numbers.add(number);
    }
  }

  @Nested
  class Contract extends ConnectionDetailsContract {

    @Override
    protected String prefix() {
      return "latchkey.kafka";
    }

    @Override
    protected ApplicationContextRunner application(ApplicationContextRunner runner) {
      return runner
          .withConfiguration(
              AutoConfigurations.of(
                  KafkaAutoConfiguration.class, KafkaSecretAutoConfiguration.class))
          .withPropertyValues(
              "spring.kafka.bootstrap-servers=" + server.address(),
              "spring.kafka.security.protocol=SASL_PLAINTEXT",
              "spring.kafka.properties.sasl.mechanism=SCRAM-SHA-512");
    }

    @Override
    protected void allow(String username, String password) throws Exception {
      server.putUser(username, password);
    }

    @Override
    protected void revoke(String username) throws Exception {
      server.deleteUser(username);
    }

    @Override
    protected void login(ApplicationContext context) throws Exception {
      logIn(context.getBean(KafkaAdmin.class).getConfigurationProperties());
    }

    @Override
    protected boolean reportsLogins() {
      return true;
    }

    @Override
    protected String ownPassword(String password) {
      return jaas("own", password);
    }

    /** Kafka's connection details hold no credentials. */
    @Override
    protected ApplicationContextRunner withConnectionDetails(
        ApplicationContextRunner runner, String username, String password) {
      return runner
          .withBean(KafkaConnectionDetails.class, () -> () -> List.of(server.address()))
          .withPropertyValues(jaas(username, password));
    }

    private String jaas(String username, String password) {
      return "spring.kafka.properties.sasl.jaas.config=%s required username=\"%s\" password=\"%s\";"
          .formatted(ScramLoginModule.class.getName(), username, password);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Sender {

    @Bean
    Backend backend(ConfigurableEnvironment environment) {
      Backend backend = Backend.create(environment);
      backend.secrets().write("secret/broker", credentials("user1", "first"), 0);
      return backend;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @Import(Sender.class)
  static class Application {

    @Bean
    NewTopic topic(@Value(TOPIC) String name) {
      return new NewTopic(name, 3, (short) 1);
    }

    @Bean
    Received received() {
      return new Received();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Contained {

    /** Records the calls to its source of secrets. */
    @Bean
    Backend backend(ConfigurableEnvironment environment) {
      Backend backend = new Sender().backend(environment);
      return new Backend(
          backend.type(),
          backend.shared(),
          backend.keysets(),
          backend.keyEncryptionKeys(),
          mock(SecretSource.class, delegatesTo(backend.secrets())));
    }

    @Bean
    KafkaConnectionDetails details() {
      return new KafkaConnectionDetails() {

        @Override
        public List<String> getBootstrapServers() {
          return List.of(server.openAddress());
        }

        @Override
        public String getSecurityProtocol() {
          return "PLAINTEXT";
        }
      };
    }
  }
}
