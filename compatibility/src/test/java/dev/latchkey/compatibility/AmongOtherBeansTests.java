package dev.latchkey.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.test.internal.MountedVolume;
import dev.latchkey.test.internal.ShownProblems;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyCaching;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.cloud.health.RefreshScopeHealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/** A changed secret reaches the beans that hold it, and leaves all others as they are. */
final class AmongOtherBeansTests {

  private final Path directory;
  private final MountedVolume bank;
  private final MountedVolume partners;

  AmongOtherBeansTests(@TempDir Path directory) {
    this.directory = directory;
    this.bank = new MountedVolume(directory.resolve("bank"));
    this.partners = new MountedVolume(directory.resolve("partners"));
    bank.write(Map.of("key", "key-1", "port", "1"));
    partners.write(
        Map.of(
            "keys.alice",
            "a-1",
            "keys.bob",
            "b-1",
            "tokens.bob",
            "t",
            "hosts[0]",
            "h",
            "note",
            "n"));
  }

  @Test
  void refreshesOnlyWhatHoldsTheChangeAndKeepsWhatCodeHasSet() {
    try (ConfigurableApplicationContext context = run(Scoped.class)) {
      Bank properties = context.getBean("bank", Bank.class);
      Bank other = context.getBean("other", Bank.class);
      Object unrelated = context.getBean("scopedTarget.unrelated");
      LoggingSystem logging = context.getBean(LoggingSystem.class);
      logging.setLogLevel("shop", LogLevel.DEBUG);

      bank.write(Map.of("key", "key-2", "port", "1"));

      awaitThat(() -> !context.getBean(Beans.class).changedKeys.isEmpty());
      assertThat(context.getBean(Beans.class).changedKeys).containsExactly("bank.key");
      assertThat(properties.getKey()).isEqualTo("key-2");
      assertThat(properties.keyAtInitialization).isEqualTo("key-2");
      assertThat(List.of(text(context, "client"), text(context, "copy"), text(context, "caller")))
          .containsOnly("key-2");
      assertThat(List.of(properties.getLimit(), other.getLimit())).containsOnly(500);
      assertThat(other.initializations).isOne();
      assertThat(context.getBean("scopedTarget.unrelated")).isSameAs(unrelated);
      assertThat(logging.getLoggerConfiguration("shop").getEffectiveLevel())
          .isEqualTo(LogLevel.DEBUG);
      assertThat(attention(context)).isEmpty();
    }
  }

  @Test
  void callsTheMethodsThatABeanDefinitionNamesAndLeavesTheBeanUsable() {
    try (ConfigurableApplicationContext context = run(Gateways.class)) {
      bank.write(Map.of("key", "key-2", "port", "1"));

      awaitThat(() -> !context.getBean(Beans.class).changedKeys.isEmpty());
      assertThat(context.getBean("restarted", Gateway.class).calls)
          .containsExactly("start key-1", "stop", "start key-2");
      assertThat(context.getBean("closeable", Gateway.class).calls)
          .containsExactly("start key-1", "start key-2");
      assertThat(context.getBean("inferred", Gateway.class).calls).containsExactly("start key-1");
      assertThat(context.getBean("inferred", Gateway.class).key).isEqualTo("key-2");
      assertThat(context.getBean("validated", Gateway.class).calls)
          .containsExactly("validate", "validate");
      assertThat(context.getBean("neverStopped", Gateway.class).calls)
          .containsExactly("start key-1", "start key-2");
      assertThat(context.getBean("neverStarted", Gateway.class).calls).isEmpty();
      assertThat(context.getBean("annotatedToo", Bank.class).initializations).isEqualTo(2);
    }
  }

  @Test
  void listsTheBeansWhoseNamedMethodWasSkippedUntilTheirValueReturns() {
    try (ConfigurableApplicationContext context = run(Gateways.class)) {
      assertThat(attention(context)).isEmpty();
      for (String key : List.of("key-2", "key-3")) {
        changeKey(context, key);

        awaitThat(() -> !attention(context).isEmpty());
        assertThat(attention(context))
            .singleElement()
            .asString()
            .contains(
                "may have kept the old value: inferred, inferredClose, neverStarted, validated.",
                "add @RefreshScope, or name both initMethod and destroyMethod",
                "must not be close()")
            .doesNotContain("key-");
      }

      changeKey(context, "key-1");
      awaitThat(() -> attention(context).isEmpty());
    }
  }

  @Test
  void listsEachBeanThatRunsWithAnotherKeyThanAfterARestart() {
    try (ConfigurableApplicationContext context = run(Gateways.class)) {
      changeKey(context, "key-2");
      awaitThat(() -> !attention(context).isEmpty());
      List<String> words = List.of(attention(context).get(0).split("[ ,.]+"));

      try (ConfigurableApplicationContext twin = run(Gateways.class)) {
        for (String bean :
            List.of(
                "restarted",
                "closeable",
                "inferred",
                "inferredClose",
                "neverStopped",
                "scopedTarget.scoped")) {
          boolean follows =
              context
                  .getBean(bean, Gateway.class)
                  .calls
                  .containsAll(twin.getBean(bean, Gateway.class).calls);
          assertThat(words.contains(bean)).as(bean).isNotEqualTo(follows);
        }
      }
    }
  }

  @Test
  void listsABeanThatWasNotRestartedWhenItsFieldIsRemoved() {
    partners.write(Map.of("gateway.key", "g-1", "note", "n"));
    try (ConfigurableApplicationContext context = run(Gateways.class)) {
      partners.write(Map.of("note", "n"));

      awaitThat(() -> !context.getBean(Beans.class).changedKeys.isEmpty());
      awaitThat(() -> attention(context).toString().contains("did not restart ofPartner."));
    }
  }

  private void changeKey(ConfigurableApplicationContext context, String key) {
    List<String> changed = context.getBean(Beans.class).changedKeys;
    changed.clear();
    bank.write(Map.of("key", key, "port", "1"));
    awaitThat(() -> !changed.isEmpty());
  }

  @Test
  void refreshesNoBeanIfRefreshIsDisabled() {
    try (ConfigurableApplicationContext context =
        run(Beans.class, "--spring.cloud.refresh.enabled=false")) {
      bank.write(Map.of("key", "key-2", "port", "1"));

      awaitThat(() -> !attention(context).isEmpty());
      assertThat(attention(context)).singleElement().asString().contains("the old value: bank.");
      assertThat(context.getBean("bank", Bank.class).getKey()).isEqualTo("key-1");
      assertThat(context.getBean("bank", Bank.class).initializations).isOne();
      assertThat(context.getBean(Beans.class).changedKeys).isEmpty();
    }
  }

  @Test
  void keepsTheLastGoodVersionOfOnePathAndFollowsTheOthers() {
    try (ConfigurableApplicationContext context = run(Scoped.class)) {
      Bank properties = context.getBean("bank", Bank.class);
      Object client = context.getBean("scopedTarget.client");

      bank.write(Map.of("key", "key-2", "port", "canary"));
      awaitThat(() -> isStuck(context, "dir@bank"));
      partners.write(Map.of("keys.alice", "a-2"));
      awaitThat(() -> "a-2".equals(context.getBean(Partners.class).getKeys().get("alice")));

      assertThat(properties.initializations).isOne();
      assertThat(context.getBean("scopedTarget.client")).isSameAs(client);
      assertKeepsFirstKey(context);
      assertThat(isStuck(context, "dir@partners")).isFalse();

      context.getBean(Scoped.class).bankIsDown.set(true);
      bank.write(Map.of("key", "key-3", "port", "3"));
      awaitThat(() -> attention(context).toString().contains("IllegalStateException"));
      await().untilAsserted(() -> assertKeepsFirstKey(context));

      context.getBean(Scoped.class).bankIsDown.set(false);
      awaitThat(() -> !isStuck(context, "dir@bank"));
      assertThat(text(context, "client")).isEqualTo("key-3");
      assertThat(properties.getPort()).isEqualTo(3);
    }
  }

  @Test
  void appliesPathsThatChangeTogetherInOneStepUnlessOneIsRejected() {
    try (ConfigurableApplicationContext context =
        run(Scoped.class, "--latchkey.refresh.interval=1h")) {
      ContextRefresher refresher = context.getBean(ContextRefresher.class);
      List<Set<String>> steps = new CopyOnWriteArrayList<>();
      context.addApplicationListener(
          event -> {
            if (event instanceof EnvironmentChangeEvent change) {
              steps.add(change.getKeys());
            }
          });

      bank.write(Map.of("key", "key-2", "port", "1"));
      partners.write(Map.of("keys.alice", "a-2"));
      refresher.refresh();

      assertThat(steps.get(0)).contains("bank.key", "partners.keys.alice");

      bank.write(Map.of("key", "key-3", "port", "canary"));
      partners.write(Map.of("keys.alice", "a-3"));
      refresher.refresh();

      assertThat(context.getBean(Partners.class).getKeys()).containsEntry("alice", "a-3");
      assertThat(context.getBean("bank", Bank.class).getKey()).isEqualTo("key-2");
      assertThat(isStuck(context, "dir@bank")).isTrue();
      assertThat(isStuck(context, "dir@partners")).isFalse();
    }
  }

  @Test
  void takesBackNoChangeBecauseAnotherPathIsStuck() {
    try (ConfigurableApplicationContext context =
        run(Scoped.class, "--latchkey.refresh.interval=1h")) {
      ContextRefresher refresher = context.getBean(ContextRefresher.class);
      Scoped scoped = context.getBean(Scoped.class);
      scoped.bankIsDown.set(true);
      bank.write(Map.of("key", "key-2", "port", "1"));
      refresher.refresh();
      scoped.mottos.clear();

      partners.write(Map.of("keys.alice", "a-1", "motto", "new"));
      refresher.refresh();

      assertThat(scoped.mottos).containsOnly("new");
      assertThat(isStuck(context, "dir@bank")).isTrue();
    }
  }

  private static void assertKeepsFirstKey(ConfigurableApplicationContext context) {
    assertThat(context.getBean("bank", Bank.class).getKey()).isEqualTo("key-1");
    assertThat(context.getBean(RefreshScopeHealthIndicator.class).health().getStatus())
        .isEqualTo(Status.UP);
    assertThat(attention(context))
        .singleElement()
        .asString()
        .startsWith("Lookup dir@bank keeps its last value: Bean ")
        .doesNotContain("canary");
  }

  /** Spring Boot's cache also stays on after two threads have bound properties at the same time. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void removesAndAddsTheEntriesOfAnImport(boolean cachesNames) {
    try (ConfigurableApplicationContext context = run(Scoped.class)) {
      if (cachesNames) {
        ConfigurationPropertyCaching.get(context.getEnvironment()).enable();
      }
      Partners properties = context.getBean(Partners.class);
      List<String> changed = context.getBean(Beans.class).changedKeys;
      assertThat(properties.getTokens()).containsKey("bob");

      partners.write(Map.of("keys.alice", "a-1"));
      awaitThat(() -> changed.contains("partners.keys.bob"));

      assertThat(properties.getKeys()).isEqualTo(Map.of("alice", "a-1", "own", "by code"));
      assertThat(properties.getTokens()).isEmpty();
      assertThat(properties.getHosts()).isEmpty();
      assertThat(properties.getNote()).isEqualTo("default");
      assertThat(attention(context)).isEmpty();

      partners.write(Map.of("keys.alice", "a-1", "keys.carol", "c-1", "motto", "new"));
      awaitThat(() -> changed.contains("partners.keys.carol"));

      assertThat(properties.getKeys()).containsEntry("carol", "c-1");
      assertThat(text(context, "motto")).isEqualTo("new");
    }
  }

  @Test
  void advisesNoRestartForABeanThatIsBeingRefreshed() throws Exception {
    try (ConfigurableApplicationContext context = run(Scoped.class)) {
      FutureTask<List<String>> request = new FutureTask<>(() -> attention(context));
      Thread caller = new Thread(request);

      duringRefresh(
          context,
          () -> {
            caller.start();
            awaitThat(request::isDone);
          });

      assertThat(request.get()).isEmpty();
    }
  }

  @Test
  void namesTheHoldersOfTheOldValueWhileARefreshHangs() {
    try (ConfigurableApplicationContext context = run(Scoped.class)) {
      duringRefresh(
          context,
          () ->
              awaitThat(() -> attention(context).toString().contains("the old value: partners.")));

      awaitThat(() -> attention(context).isEmpty());
    }
  }

  /** Runs a task while a change has reached the environment, but not yet the bean. */
  private void duringRefresh(ConfigurableApplicationContext context, Runnable task) {
    Semaphore binding = context.getBean(Partners.class).binding;
    binding.acquireUninterruptibly();
    try {
      partners.write(Map.of("keys.alice", "a-2"));
      awaitThat(binding::hasQueuedThreads);
      task.run();
    } finally {
      binding.release();
    }
  }

  private static void awaitThat(Callable<Boolean> condition) {
    await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20)).until(condition);
  }

  private static Object text(ConfigurableApplicationContext context, String bean) {
    return context.getBean(bean, Supplier.class).get();
  }

  private static boolean isStuck(ConfigurableApplicationContext context, String path) {
    MeterRegistry meters = context.getBean(MeterRegistry.class);
    return meters.get("latchkey.lookup.stuck").tag("reference", path).gauge().value() == 1;
  }

  private static List<String> attention(ConfigurableApplicationContext context) {
    RotationEndpoint endpoint = context.getBean(RotationEndpoint.class);
    return ShownProblems.in(context, () -> endpoint.rotation().attention()).attention();
  }

  private ConfigurableApplicationContext run(Class<?> more, String... arguments) {
    Map<String, Object> properties = new HashMap<>();
    properties.put("spring.main.banner-mode", "off");
    properties.put("spring.cloud.compatibility-verifier.enabled", false);
    properties.put("spring.cloud.vault.enabled", false);
    properties.put("spring.jmx.enabled", true);
    properties.put("spring.jmx.unique-names", true);
    properties.put("management.endpoints.jmx.exposure.include", "rotation");
    properties.put("logging.level.shop", "info");
    properties.put("spring.config.import", "latchkey:dir@partners?prefix=partners.");
    properties.put("bank.key", "${dir@bank#key}");
    properties.put("bank.port", "${dir@bank#port}");
    properties.put("latchkey.directory.root", directory.toString());
    properties.put("latchkey.lookups.follow", true);
    properties.put("latchkey.refresh.interval", "100ms");
    return new SpringApplicationBuilder(Beans.class, more)
        .web(WebApplicationType.NONE)
        .properties(properties)
        .run(arguments);
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Beans {

    final List<String> changedKeys = new CopyOnWriteArrayList<>();

    @EventListener
    void on(EnvironmentChangeEvent event) {
      changedKeys.addAll(event.getKeys());
    }

    @Bean
    @ConfigurationProperties("bank")
    Bank bank() {
      Bank bank = new Bank();
      bank.setLimit(500);
      return bank;
    }

    @Bean
    @ConfigurationProperties("other")
    Bank other() {
      return bank();
    }

    @Bean
    @ConfigurationProperties("partners")
    Partners partners() {
      Partners partners = new Partners();
      partners.getKeys().put("own", "by code");
      return partners;
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Scoped {

    final AtomicBoolean bankIsDown = new AtomicBoolean();
    final List<String> mottos = new CopyOnWriteArrayList<>();

    @Bean
    @RefreshScope
    Supplier<String> client(@Value("${bank.key}") String key) {
      if (bankIsDown.get() && !key.equals("key-1")) {
        throw new IllegalStateException("The bank does not know canary " + key);
      }
      return () -> key;
    }

    @Bean
    @RefreshScope
    Supplier<String> copy(@Qualifier("bank") Bank bank) {
      String key = bank.getKey();
      return () -> key;
    }

    @Bean
    @RefreshScope
    Supplier<String> caller(@Qualifier("copy") Supplier<String> copy) {
      String key = copy.get();
      return () -> key;
    }

    @Bean
    @RefreshScope
    Supplier<String> motto(@Value("${partners.motto:none}") String motto) {
      mottos.add(motto);
      return () -> motto;
    }

    @Bean
    @RefreshScope
    List<String> unrelated() {
      return new ArrayList<>();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Gateways {

    @Bean(initMethod = "start", destroyMethod = "stop")
    @ConfigurationProperties("bank")
    Gateway restarted() {
      return new Gateway();
    }

    @Bean(initMethod = "start", destroyMethod = "close")
    @ConfigurationProperties("bank")
    Gateway closeable() {
      return new CloseableGateway();
    }

    @Bean(initMethod = "start")
    @ConfigurationProperties("bank")
    Gateway inferred() {
      return new Gateway();
    }

    @Bean(initMethod = "start")
    @ConfigurationProperties("bank")
    Gateway inferredClose() {
      return new CloseableGateway();
    }

    @Bean(initMethod = "start")
    @RefreshScope
    @ConfigurationProperties("bank")
    Gateway scoped() {
      return new CloseableGateway();
    }

    @Bean(initMethod = "start")
    @ConfigurationProperties("partners.gateway")
    Gateway ofPartner() {
      return new CloseableGateway();
    }

    @Bean(destroyMethod = "close")
    @ConfigurationProperties("bank")
    Gateway onlyClosed() {
      return new CloseableGateway();
    }

    @Bean(destroyMethod = "shutdown")
    @ConfigurationProperties("bank")
    Gateway validated() {
      return new ValidatedGateway();
    }

    @Bean(initMethod = "start", destroyMethod = "")
    @ConfigurationProperties("bank")
    Gateway neverStopped() {
      return new Gateway();
    }

    @Bean(destroyMethod = "stop")
    @ConfigurationProperties("bank")
    Gateway neverStarted() {
      return new Gateway();
    }

    @Bean(initMethod = "initialize")
    @ConfigurationProperties("bank")
    Bank annotatedToo() {
      return new Bank();
    }
  }

  static class Gateway {

    final List<String> calls = new CopyOnWriteArrayList<>();
    private String key = "";

    public void setKey(String key) {
      this.key = key;
    }

    void start() {
      calls.add("start " + key);
    }

    void stop() {
      calls.add("stop");
    }

    public void shutdown() {
      calls.add("shutdown");
    }
  }

  static class ValidatedGateway extends Gateway {

    @PostConstruct
    void validate() {
      calls.add("validate");
    }
  }

  static class CloseableGateway extends Gateway implements AutoCloseable {

    @Override
    public void close() {
      calls.add("close");
    }
  }

  static class Bank {

    private volatile String key = "";
    private int port;
    private int limit;
    private int initializations;
    private String keyAtInitialization = "";

    @PostConstruct
    void initialize() {
      initializations++;
      keyAtInitialization = key;
    }

    public String getKey() {
      return key;
    }

    public void setKey(String key) {
      this.key = key;
    }

    public int getPort() {
      return port;
    }

    public void setPort(int port) {
      this.port = port;
    }

    public int getLimit() {
      return limit;
    }

    public void setLimit(int limit) {
      this.limit = limit;
    }
  }

  static class Partners {

    private final Map<String, String> keys = new ConcurrentHashMap<>();
    private final List<String> hosts = new ArrayList<>();
    private String note = "default";
    private Map<String, String> tokens = Map.of();
    private final Semaphore binding = new Semaphore(1);

    @PreDestroy
    void beforeBindingAgain() {
      binding.acquireUninterruptibly();
      binding.release();
    }

    public Map<String, String> getTokens() {
      return tokens;
    }

    public void setTokens(Map<String, String> tokens) {
      this.tokens = Map.copyOf(tokens);
    }

    public Map<String, String> getKeys() {
      return keys;
    }

    public List<String> getHosts() {
      return hosts;
    }

    public String getNote() {
      return note;
    }

    public void setNote(String note) {
      this.note = note;
    }
  }
}
