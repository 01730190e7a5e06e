package dev.latchkey.vault.internal.keyset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.PolledKeysetStore;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.KeysetStoreContract;
import dev.latchkey.test.internal.RecordingProxy;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultTestConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The store of keysets in a server that cannot list versions, as HashiCorp Vault. */
@ExtendWith(OutputCaptureExtension.class)
final class ChangeMarkIntegrationTests extends KeysetStoreContract {

  private static final int WRITES = Integer.getInteger("latchkey.marks.writes", 20);
  private static final KeysetId ORDERS = new KeysetId("shop", "orders");

  private final BaoServer server = BaoServer.shared();
  private final String mount = server.mountKv(2);
  private final RecordingProxy proxy = RecordingProxy.before(server).likeHashiCorpVault();
  private final KeysetStore store = store(server.rootToken());

  @AfterEach
  void close() {
    proxy.close();
  }

  @Override
  protected KeysetStore store() {
    return store;
  }

  private KeysetStore store(String token) {
    return new VaultKeysetStore(connection(token), mount, "latchkey");
  }

  private VaultConnection connection(String token) {
    return VaultConnection.to(
        VaultTestConnection.settings(proxy.uri(), Duration.ofMinutes(10)),
        VaultTestConnection.token(token));
  }

  @Override
  protected boolean showsVersions() {
    return true;
  }

  @Test
  void marksEveryChangeWithoutARetryWhenFiveInstancesWriteAtTheSameTime() throws Exception {
    ExecutorService instances = Executors.newFixedThreadPool(5);
    try {
      List<Callable<Long>> writers =
          IntStream.range(0, 5)
              .<Callable<Long>>mapToObj(i -> () -> write("k" + i, WRITES))
              .toList();
      for (Future<Long> last : instances.invokeAll(writers)) {
        assertThat(last.get()).isEqualTo(WRITES);
      }
    } finally {
      instances.shutdownNow();
    }

    assertThat(server.get(mount + "/metadata/latchkey/shop/.changes").at("/data/current_version"))
        .hasToString(String.valueOf(5 * WRITES));
    assertThat(proxy.requests()).filteredOn(it -> it.endsWith("/.changes")).hasSize(5 * WRITES);
  }

  private long write(String keyset, int times) {
    KeysetStore writer = store(server.rootToken());
    StoredDocument last = null;
    for (int generation = 0; generation < times; generation++) {
      last = writer.save(new KeysetId("shop", keyset), "text", generation);
    }
    return last == null ? 0 : last.generation();
  }

  @Test
  void writesTheMarkWhenTheMountRequiresCheckAndSet() {
    server.post(mount + "/config", Map.of("cas_required", true));

    store.save(ORDERS, "one", 0);
    StoredDocument second = store.save(ORDERS, "two", 1);

    assertThat(store.noticeableSince(ORDERS, 2, second.createdAt())).isPresent();
  }

  @Test
  void writesTheMarkWhenItFindsAWriteWhoseResponseWasLost() {
    store.save(ORDERS, "one", 0);
    await().until(() -> proxy.tokenLookUps() > 0);
    proxy.passOnly(1);
    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> store.save(ORDERS, "two", 1));
    proxy.passOnly(Integer.MAX_VALUE);

    StoredDocument found = store.load(ORDERS).orElseThrow();

    assertThat(found.content()).isEqualTo("two");
    assertThat(store.noticeableSince(ORDERS, 2, found.createdAt())).isPresent();
  }

  @Test
  void showsTheOwnerAPublicHalfThatWasChangedWithoutAMark() {
    KeysetId half = new KeysetId("shop", "orders.public");
    store.save(ORDERS, "keys", 0);
    store.save(half, "genuine", 0);
    PolledKeysetStore polled = polled(store);
    polled.poll("shop");
    assertThat(polled.load(half)).isPresent();

    server.post(
        mount + "/data/latchkey/shop/orders.public", Map.of("data", Map.of("document", "forged")));
    polled.poll("shop");

    assertThat(polled.load(half).orElseThrow().content()).isEqualTo("forged");
  }

  @Test
  void pollsTheMarkAgainOnceReadsAreProven() {
    VaultConnection connection = connection(server.rootToken());
    PolledKeysetStore polled = polled(new VaultKeysetStore(connection, mount, "latchkey"));
    polled.save(ORDERS, "keys", 0);
    proxy.passOnly(0);
    assertThat(connection.proofs().prove().proves()).isFalse();
    polled.poll("shop");
    proxy.passOnly(Integer.MAX_VALUE);
    assertThat(connection.proofs().prove().proves()).isTrue();

    polled.poll("shop");

    assertThat(proxy.requests()).contains("GET /v1/" + mount + "/data/latchkey/shop/.changes");
  }

  private static PolledKeysetStore polled(KeysetStore store) {
    return new PolledKeysetStore(
        store, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC), new Random(1), null);
  }

  @Test
  void marksNoChangeOfACounter() {
    store.save(ORDERS.companion("usage"), "text", 0);

    assertThat(proxy.requests()).noneMatch(it -> it.endsWith("/.changes"));
  }

  @Test
  void logsTheMissingPermissionWhenTheTokenMayNotWriteTheMark(CapturedOutput output) {
    String rule = "path \"%s/data/latchkey/shop/orders\" { capabilities = [\"create\", \"read\"] }";

    store(server.token(server.policy(rule.formatted(mount)), "default")).save(ORDERS, "keys", 0);

    assertThat(output)
        .contains(
            "Could not write the change mark of shop, so that other instances notice a change later",
            "path \"%s/data/latchkey/shop/.changes\"".formatted(mount));
  }

  @Test
  void asksForNoPermissionWhenTheMarkWasDeleted(CapturedOutput output) {
    store.save(ORDERS, "keys", 0);
    server.delete(mount + "/data/latchkey/shop/.changes");

    assertThat(store.versions("shop")).isEmpty();

    assertThat(output).doesNotContain("add this line");
  }

  /** Twice half an hour instead of twelve minutes. */
  @Test
  void replacesACompromisedKeyLaterWhenTheTokenMayNotWriteTheMark() {
    RotationPolicy policy =
        RotationPolicy.of(
            "rotation.", Duration.ofDays(90), Duration.ofDays(1), Duration.ofMinutes(12), false);
    String transit = server.mountTransit();
    String documents = "path \"%s/data/latchkey/shop/orders\"".formatted(mount);
    String rules =
        """
        %s { capabilities = ["create", "read", "update"] }
        path "%s/*" { capabilities = ["create", "read", "update"] }
        """
            .formatted(documents, transit);
    for (boolean marked : List.of(true, false)) {
      String token = marked ? server.rootToken() : server.token(server.policy(rules), "default");
      VaultConnection connection = connection(token);
      try (VaultInstance instance =
          VaultInstance.of(
                  connection,
                  new VaultKeysetStore(connection, mount, "latchkey"),
                  transit,
                  policy,
                  Duration.ofHours(12))
              .opened()) {
        instance.rotator().perform(KeyAction.COMPROMISE, null, false, "unknown");

        NextStep next = instance.rotator().status().next();
        Duration wait =
            Duration.between(
                instance.rotator().status().metadata().spare().orElseThrow().publishedAt(),
                next.at());
        assertThat(wait)
            .isBetween(
                marked ? Duration.ofMinutes(12) : Duration.ofHours(1),
                marked ? Duration.ofMinutes(13) : Duration.ofHours(1));
        instance.rotator().perform(KeyAction.ROTATE, null, true, "unknown");
      }
    }
  }
}
