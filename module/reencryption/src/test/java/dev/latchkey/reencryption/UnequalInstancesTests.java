package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.DeterministicAead;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.test.MutableClock;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Instances of one application that share a store, but do not all have the same data. */
class UnequalInstancesTests {

  private static final KeysetId ORDERS = new KeysetId("shop", "orders");
  private static final KeysetId JOB = ORDERS.companion("reencryption");
  private static final byte[] NO_DATA = {};

  private final MutableClock storeClock = new MutableClock(Instant.now());
  private final KeysetStore store = new MemoryKeysetStore(storeClock);
  private final KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();
  private final List<AnnotationConfigApplicationContext> running = new ArrayList<>();
  private final List<String> properties = new ArrayList<>();
  private final Shelf jars = new Shelf();
  private final Shelf tins = new Shelf();

  @AfterEach
  void stop() {
    running.forEach(AnnotationConfigApplicationContext::close);
  }

  @Test
  void storesTheNamesOfBeansThatInjectionLeavesOut() {
    properties.add("latchkey.keysets.other.template=AES256_GCM");
    start(
        context -> {
          context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
          context.registerBean("cookies", KeyReferences.class, () -> (keyset, key) -> 0);
          context.registerBean(
              "files",
              KeyReferences.class,
              () -> (keyset, key) -> 0,
              bean -> bean.setAutowireCandidate(false));
          context.registerBean(
              "pantry",
              Reencryption.class,
              () -> Reencryption.of(keys(context).reencryptor("orders"), jars.ciphertexts("jars")),
              bean -> bean.setAutowireCandidate(false));
        });

    ReferenceNames names = new ReferenceNames(store);
    assertThat(names.load(ORDERS).data())
        .containsOnlyKeys(
            "references (bean cookies)", "references (bean files)", "jars (bean pantry)")
        .containsEntry("jars (bean pantry)", ReferenceNames.Kind.REENCRYPTED);
    assertThat(names.load(new KeysetId("shop", "other")).data())
        .containsOnlyKeys("references (bean cookies)", "references (bean files)");
  }

  @Test
  void freezesTheKeysetWhileTheProgressHasANewerFormat() {
    JobState requested = JobState.requested("alice", Instant.now());
    store.save(JOB, requested.write().replace("\"format\":1", "\"format\":2"), 0);
    AnnotationConfigApplicationContext web = start(Map.of("jars", jars));

    soon().until(() -> orders(web).status().frozen());
    assertThat(orders(web).status().problem()).contains("orders.reencryption", "Upgrade Latchkey");
    assertThatExceptionOfType(NewerFormatException.class)
        .isThrownBy(() -> orders(web).perform(KeyAction.REENCRYPT, null, false, "bob"));

    store.save(JOB, requested.write(), 1);
    soon().until(() -> !orders(web).status().frozen());
  }

  @Test
  void isCompleteOnlyWhenAnInstanceHasDoneWhatAnotherLacks() throws Exception {
    AnnotationConfigApplicationContext web = start(Map.of("tins", tins));
    tins.contents.put(1, encrypt(web));
    web.close();
    AnnotationConfigApplicationContext worker = start(Map.of("jars", jars));
    jars.contents.put(1, encrypt(worker));
    long old = rotate(worker);

    orders(worker).perform(KeyAction.REENCRYPT, null, false, "unknown");

    soon().until(() -> job(worker).problem() != null);
    assertThat(job(worker).complete()).isFalse();
    assertThat(job(worker).problem())
        .isEqualTo("tins wait for an instance that declares this data");
    assertThatExceptionOfType(RotationRefusedException.class)
        .isThrownBy(() -> orders(worker).perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown"))
        .withMessageContaining("cannot count tins");

    start(Map.of("tins", tins));
    soon().until(() -> job(worker).complete());
    assertUsesActiveKey(worker, jars, tins);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void skipsNothingWhenItResumesWhatAnInstanceWithOtherDataBegan(boolean knowsScopes)
      throws Exception {
    AnnotationConfigApplicationContext web = start(Map.of("jars", jars, "tins", tins));
    jars.contents.put(1, encrypt(web));
    tins.contents.put(1, encrypt(web));
    rotate(web);
    long active = orders(web).status().metadata().active().id();
    JobState begun =
        JobState.requested("alice", Instant.now())
            .beginning(new JobState.Scope(active, "only tins", null))
            .with(
                JobProgress.NONE.plus(
                    new Progress<>(0, false, 1, 1, 0, 0, Map.of()), Position.of("tins", 0), 1));
    ObjectNode document = (ObjectNode) JsonMapper.shared().readTree(begun.write());
    if (!knowsScopes) {
      document.remove("scope");
    }

    store.save(JOB, document.toString(), 0);

    soon().until(() -> orders(web).status().reencryption() != null && job(web).complete());
    assertUsesActiveKey(web, jars, tins);
  }

  @Test
  void writesProgressThatAVersionWithoutScopesReads() {
    record Earlier(
        int format,
        String by,
        Instant startedAt,
        @Nullable String instance,
        Duration heartbeat,
        JobProgress progress) {}
    JobState state =
        JobState.requested("alice", Instant.EPOCH)
            .beginning(new JobState.Scope(7, "digest", List.of("tins")));

    assertThat(new JsonMapper().readValue(state.write(), Earlier.class))
        .isEqualTo(new Earlier(1, "alice", Instant.EPOCH, null, Duration.ZERO, JobProgress.NONE));
  }

  @Test
  void startsOverWhenTheKeysetRotatesMeanwhile() throws Exception {
    AnnotationConfigApplicationContext web = start(Map.of("jars", jars));
    jars.contents.put(1, encrypt(web));
    rotate(web);
    jars.beforeWrite =
        () -> {
          jars.beforeWrite = () -> {};
          rotate(web);
        };

    orders(web).perform(KeyAction.REENCRYPT, null, false, "unknown");

    soon().until(() -> job(web).complete());
    assertUsesActiveKey(web, jars);
  }

  @Test
  void reencryptsAndDestroysWithoutAnOperatorAlthoughARowComesLate() throws Exception {
    properties.addAll(
        List.of(
            "latchkey.keysets.orders.reencrypt=after-rotation",
            "latchkey.keysets.orders.rotation.decrypt-for=1d",
            "latchkey.keysets.orders.rotation.destroy-after=7d"));
    AnnotationConfigApplicationContext one = start(Map.of("jars", jars));
    AnnotationConfigApplicationContext other = start(Map.of("jars", jars));
    jars.contents.put(1, encrypt(one));
    byte[] late = encrypt(other);

    long old = rotate(one);

    soon().until(() -> orders(one).status().reencryption() != null && job(one).complete());
    assertThat(job(one).by()).isEqualTo("reencrypt=after-rotation");
    assertThat(jars.read).as("read by one instance, once").containsExactly(1);
    jars.contents.put(2, late);
    storeClock.advance(Duration.ofDays(1));
    soon().until(() -> state(one, old) == KeyState.DESTROY_SCHEDULED);
    storeClock.advance(Duration.ofDays(7));
    soon().until(() -> state(one, old) == KeyState.DESTROYED);
    assertUsesActiveKey(one, jars);
  }

  @Test
  void asksForReencryptionOfAnIndexAfterARotation() throws Exception {
    properties.add("latchkey.keysets.orders.template=AES256_SIV");
    AnnotationConfigApplicationContext web = start(Map.of("jars", jars));
    DeterministicAead index = keys(web).primitive("orders", DeterministicAead.class);
    jars.contents.put(1, index.encryptDeterministically(NO_DATA, NO_DATA));

    rotate(web);

    soon().until(() -> orders(web).status().dataProblems().toString().contains("\"reencrypt\""));
    orders(web).perform(KeyAction.REENCRYPT, null, false, "unknown");
    soon().until(() -> job(web).complete());
    assertThat(orders(web).status().dataProblems()).isEmpty();
  }

  private static ConditionFactory soon() {
    return await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
  }

  private static void assertUsesActiveKey(
      AnnotationConfigApplicationContext context, Shelf... shelves) {
    for (Shelf shelf : shelves) {
      assertThat(shelf.contents.values())
          .allMatch(keys(context).reencryptor("orders")::usesPrimaryKey);
    }
  }

  private static KeyState state(AnnotationConfigApplicationContext context, long key) {
    return orders(context).status().metadata().state(key).orElseThrow();
  }

  private static KeysetStatus.Reencryption job(AnnotationConfigApplicationContext context) {
    return Objects.requireNonNull(orders(context).status().reencryption());
  }

  private static long rotate(AnnotationConfigApplicationContext context) {
    long old = orders(context).status().metadata().active().id();
    orders(context).perform(KeyAction.ROTATE, null, true, "unknown");
    return old;
  }

  private static byte[] encrypt(AnnotationConfigApplicationContext context)
      throws GeneralSecurityException {
    return keys(context).primitive("orders", Aead.class).encrypt(NO_DATA, NO_DATA);
  }

  private static Rotator orders(AnnotationConfigApplicationContext context) {
    return context.getBean(RotationService.class).find("orders").orElseThrow();
  }

  private static KeysetRegistry keys(AnnotationConfigApplicationContext context) {
    return context.getBean(RotationService.class).registry();
  }

  private AnnotationConfigApplicationContext start(Map<String, Shelf> shelves) {
    return start(
        context ->
            context.registerBean(
                ReencryptionSource.class,
                () ->
                    () ->
                        shelves.entrySet().stream()
                            .<Reencryption<?>>map(
                                each ->
                                    Reencryption.of(
                                        keys(context).reencryptor("orders"),
                                        each.getValue().ciphertexts(each.getKey())))
                            .toList()));
  }

  private AnnotationConfigApplicationContext start(
      Consumer<AnnotationConfigApplicationContext> beans) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    running.add(context);
    TestPropertyValues.of(
            "spring.application.name=shop",
            "latchkey.owner=shop",
            "latchkey.store.type=bean",
            "latchkey.kms.type=bean",
            "latchkey.refresh.interval=100ms",
            "latchkey.rotation.max-clock-difference=365d",
            "latchkey.keysets.orders.template=AES256_GCM")
        .and(properties)
        .applyTo(context);
    context.registerBean(KeysetStore.class, () -> store);
    context.registerBean(KeyEncryptionKeys.class, () -> kms);
    context.register(Application.class);
    beans.accept(context);
    context.refresh();
    return context;
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({
    KeysetAutoConfiguration.class,
    RotatingKeyAutoConfiguration.class,
    ReencryptionAutoConfiguration.class
  })
  static class Application {}
}
