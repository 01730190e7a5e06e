package dev.latchkey.vault.internal.keyset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.ValueTooLargeException;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.Freshness;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.store.StorePolicies;
import dev.latchkey.store.internal.PutCommand;
import dev.latchkey.test.BaoCluster;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.RecordingProxy;
import dev.latchkey.vault.internal.client.ReadProofs;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultTestConnection;
import dev.latchkey.vault.internal.policy.Policies;
import dev.latchkey.vault.internal.secret.VaultSecretSource;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Instances with standbys, replication lag and nodes that are cut off. */
final class VaultClusterIntegrationTests {

  private static final byte[] TEXT = {1, 2, 3};
  private static final byte[] NONE = {};

  private static BaoCluster cluster;

  private String mount = "";
  private String transit = "";

  @BeforeAll
  static void start() {
    cluster = BaoCluster.start();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void mount() {
    mount = cluster.active().mountKv(2);
    transit = cluster.active().mountTransit();
    cluster.awaitReplication();
    cluster.nodes().forEach(node -> VaultInstance.await(() -> isMounted(node)));
  }

  private boolean isMounted(BaoServer node) {
    return node.exchange(node.rootToken(), "GET", mount + "/config", null).statusCode() == 200;
  }

  @AfterEach
  void heal() {
    cluster.nodes().forEach(BaoServer::resume);
    cluster.nodes().forEach(cluster::reconnect);
    cluster.awaitReplication();
  }

  /** Raft accepts entries up to 1 MiB. */
  @Test
  void distinguishesADocumentThatIsTooLargeFromAnOutage() {
    BaoServer active = cluster.active();
    try (VaultConnection connection =
        connection(active.uri(), active.rootToken(), Duration.ofMinutes(10))) {
      VaultKeysetStore store = new VaultKeysetStore(connection, mount, "latchkey");
      store.save(VaultInstance.ORDERS, "text", 0);

      assertThatThrownBy(() -> store.save(VaultInstance.ORDERS, "A".repeat(1_100_000), 1))
          .isInstanceOf(ValueTooLargeException.class)
          .hasMessageStartingWith("Cannot write %s/latchkey/shop/orders: ".formatted(mount))
          .hasMessageEndingWith("refuses it because of its size (status 500)");

      assertThat(store.load(VaultInstance.ORDERS).orElseThrow().generation()).isEqualTo(1);
    }
  }

  @Test
  void provesAllReadsOfAnIntervalWithOneWriteToTheCubbyhole() {
    BaoServer standby = cluster.standbys().get(0);
    instance(cluster.active(), VaultInstance.BY_HAND).opened().close();
    try (RecordingProxy proxy = RecordingProxy.before(standby);
        VaultInstance instance =
            instance(
                    connection(proxy.uri(), standby.rootToken(), Duration.ofMinutes(10)),
                    VaultInstance.BY_HAND)
                .opened()) {
      int atStart = proxy.requests().size();
      for (int i = 0; i < 10; i++) {
        instance.rotator().refresh();
      }

      assertThat(proxy.requests()).filteredOn("POST /v1/cubbyhole/latchkey"::equals).hasSize(1);
      assertThat(proxy.requests().subList(atStart, proxy.requests().size()))
          .hasSize(10)
          .containsOnly("GET /v1/%s/data/latchkey/shop/orders".formatted(mount));
      assertThat(freshness(instance)).isEqualTo(Freshness.State.PROVEN);
    }
  }

  @Test
  @Tag("openbao")
  void readsCurrentDataThroughAStandbyWithoutReplication() {
    BaoServer standby = cluster.standbys().get(0);
    try (VaultInstance elsewhere = instance(cluster.active(), VaultInstance.BY_HAND).opened();
        VaultInstance behind = instance(standby, VaultInstance.BY_HAND).opened()) {
      cluster.awaitReplication();
      cluster.cutOff(standby);
      elsewhere.rotate();
      assertThat(documentVersion(standby)).isEqualTo(behind.generation());

      VaultInstance.await(
          () -> {
            behind.rotator().refresh();
            return behind.activeKey() == elsewhere.activeKey();
          });
      assertThat(freshness(behind)).isEqualTo(Freshness.State.PROVEN);

      behind.rotate();
      behind.rotator().refresh();
      elsewhere.rotator().refresh();
      assertThat(behind.rotator().status().frozen()).isFalse();
      assertThat(behind.activeKey()).isEqualTo(elsewhere.activeKey());
    }
  }

  @Test
  @Tag("openbao")
  void reportsNoRollbackWhenAStandbyLags() {
    BaoServer standby = cluster.standbys().get(0);
    try (VaultInstance instance =
        instance(
                connection(standby.uri(), standby.rootToken(), Duration.ofMinutes(10)),
                VaultInstance.BY_HAND)
            .opened()) {
      cluster.awaitReplication();
      instance.rotator().refresh();
      cluster.cutOff(standby);
      instance.rotate();
      long generation = instance.generation();

      instance.rotator().refresh();

      assertThat(documentVersion(standby)).isLessThan(generation);
      assertThat(instance.rotator().status().problem()).isNull();
      assertThat(instance.rotator().status().frozen()).isFalse();
      assertThat(freshness(instance)).isEqualTo(Freshness.State.PROVEN);
      assertThat(instance.generation()).isEqualTo(generation);
    }
  }

  /** One snapshot serves all cases, since a restore takes seconds. */
  @Test
  @Tag("openbao")
  void writesOnlyWhatTheActiveNodeOpensWhenAStandbyKeepsTransitKeysFromBeforeARestore()
      throws Exception {
    BaoServer standby = cluster.standbys().get(0);
    String policy =
        """
        path "cubbyhole/latchkey" { capabilities = ["create", "update"] }
        path "%s/*" { capabilities = ["create", "read", "update"] }
        path "transit*" { capabilities = ["read", "update"] }
        """;
    List<String> mounts = Stream.generate(() -> cluster.active().mountKv(2)).limit(3).toList();
    List<String> transits =
        Stream.generate(() -> cluster.active().mountTransit()).limit(3).toList();
    String token = tokenOf(mounts.stream().map(policy::formatted).collect(Collectors.joining()));
    for (String mount : mounts) {
      VaultInstance.await(
          () ->
              standby.exchange(standby.rootToken(), "GET", mount + "/config", null).statusCode()
                  == 200);
    }
    BiFunction<BaoServer, Integer, VaultInstance> start =
        (node, number) ->
            VaultInstance.of(
                    connection(node.uri(), token, Duration.ofMillis(200)),
                    mounts.get(number),
                    transits.get(number),
                    VaultInstance.BY_HAND,
                    Duration.ofHours(12))
                .opened();
    List<String> keys = transits.stream().map(it -> it + "/keys/latchkey.shop.orders").toList();
    try (VaultInstance rewrapped = start.apply(standby, 0);
        VaultInstance unchanged = start.apply(standby, 1);
        VaultInstance fenced = start.apply(standby, 2)) {
      byte[] snapshot = cluster.snapshot();
      keys.forEach(key -> cluster.active().post(key + "/rotate", Map.of()));
      rewrapped.rotate();
      fenced.rotate();
      cluster.active().post(keys.get(2) + "/config", Map.of("min_decryption_version", 2));
      cluster.awaitReplication();
      keys.forEach(key -> VaultInstance.await(() -> newestVersion(standby, key) == 2));
      VaultInstance.await(
          () -> standby.get(keys.get(2)).at("/data/min_decryption_version").asInt() == 2);
      byte[] ciphertext = rewrapped.aead().encrypt(TEXT, NONE);

      cluster.restore(snapshot);
      for (VaultInstance each : List.of(rewrapped, fenced)) {
        VaultInstance.await(
            () -> {
              each.rotator().refresh();
              return each.rotator().status().frozen();
            });
      }
      assertThat(newestVersion(standby, keys.get(0))).as("in the standby's cache").isEqualTo(2);

      rewrapped.rotator().perform(KeyAction.RESTORE, null, false, "unknown");
      unchanged.rotate();
      assertThatThrownBy(() -> fenced.rotator().perform(KeyAction.RESTORE, null, false, "unknown"))
          .hasMessageContaining("outdated copy of the Transit key");
      fenced.rotator().refresh();
      assertThat(fenced.rotator().status().problem())
          .contains("DO NOT RESTART", "outdated copy", keys.get(2) + "/rotate");
      cluster.active().post(keys.get(2) + "/rotate", Map.of());
      fenced.rotator().perform(KeyAction.RESTORE, null, false, "unknown");

      List<VaultInstance> running = List.of(rewrapped, unchanged, fenced);
      for (BaoServer node : List.of(cluster.active(), standby)) {
        for (int number = 0; number < running.size(); number++) {
          try (VaultInstance started = start.apply(node, number)) {
            assertThat(started.activeKey()).isEqualTo(running.get(number).activeKey());
            assertThat(running.get(number).rotator().status().problem()).isNull();
          }
        }
      }
      assertThat(rewrapped.aead().decrypt(ciphertext, NONE)).isEqualTo(TEXT);
    }
  }

  private static int newestVersion(BaoServer node, String key) {
    return node.get(key).at("/data/latest_version").asInt();
  }

  @Test
  void createsAKeysetThroughAStandbyWithoutReplication() throws Exception {
    BaoServer standby = cluster.standbys().get(0);
    cluster.cutOff(standby);
    try (VaultInstance first = instance(standby, VaultInstance.BY_HAND).opened();
        VaultInstance second = instance(cluster.active(), VaultInstance.BY_HAND).opened()) {
      assertThat(second.aead().decrypt(first.aead().encrypt(TEXT, NONE), NONE)).isEqualTo(TEXT);
    }
  }

  @Test
  @Tag("openbao")
  void isUnprovenAndPerformsNoStepWhileItsNodeIsCutOff() throws Exception {
    RotationPolicy alwaysDue =
        RotationPolicy.of("rotation.", Duration.ofMillis(1), Duration.ZERO, Duration.ZERO, false);
    BaoServer standby = cluster.standbys().get(0);
    List<BaoServer> others = cluster.nodes().stream().filter(node -> node != standby).toList();
    try (VaultInstance elsewhere = instance(cluster.active(), VaultInstance.BY_HAND).opened();
        VaultInstance behind = instance(standby, alwaysDue).opened()) {
      behind.rotator().refresh();
      cluster.awaitReplication();
      cluster.cutOff(standby);
      elsewhere.rotate();
      byte[] newer = elsewhere.aead().encrypt(TEXT, NONE);
      long old = behind.generation();
      Freshness before = behind.rotator().status().freshness();
      assertThat(elsewhere.generation()).isGreaterThan(old);
      others.forEach(BaoServer::pause);

      VaultInstance.await(
          () -> {
            behind.rotator().refresh();
            return freshness(behind) == Freshness.State.UNPROVEN;
          });
      assertThat(documentVersion(standby)).as("it still answers").isEqualTo(old);
      assertThat(behind.generation()).as("no step was taken on it").isEqualTo(old);
      assertThat(behind.rotator().status().next().blockedBy()).contains("not confirmed as current");
      assertThat(behind.rotator().status().freshness().lastProvedRead())
          .isEqualTo(before.lastProvedRead());
      assertThatThrownBy(() -> behind.rotator().perform(KeyAction.ROTATE, null, true, "unknown"))
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessageContaining("not confirmed as current");
      assertThat(behind.aead().decrypt(behind.aead().encrypt(TEXT, NONE), NONE)).isEqualTo(TEXT);

      others.forEach(BaoServer::resume);
      cluster.reconnect(standby);
      VaultInstance.await(
          () -> {
            behind.rotator().refresh();
            return freshness(behind) == Freshness.State.PROVEN
                && behind.generation() > elsewhere.generation();
          });
      assertThat(behind.aead().decrypt(newer, NONE)).isEqualTo(TEXT);
    }
  }

  @Test
  @Tag("openbao")
  @Tag("thorough")
  void showsCurrentVersionsThroughAStandbyWithoutReplicationAndNoneWhenItIsCutOff() {
    BaoServer standby = cluster.standbys().get(0);
    BaoServer active = cluster.active();
    List<BaoServer> others = cluster.nodes().stream().filter(node -> node != standby).toList();
    try (VaultConnection connection =
            connection(standby.uri(), standby.rootToken(), Duration.ofMillis(200));
        VaultConnection elsewhere =
            connection(active.uri(), active.rootToken(), Duration.ofMinutes(10))) {
      VaultKeysetStore store = new VaultKeysetStore(connection, mount, "latchkey");
      store.save(VaultInstance.ORDERS, "first", 0);
      cluster.awaitReplication();
      cluster.cutOff(standby);
      new VaultKeysetStore(elsewhere, mount, "latchkey").save(VaultInstance.ORDERS, "second", 1);

      VaultInstance.await(
          () ->
              store.versions("shop").stream()
                  .anyMatch(it -> it.newest().get(VaultInstance.ORDERS).generation() == 2));
      assertThat(documentVersion(standby)).as("by itself").isEqualTo(1);

      others.forEach(BaoServer::pause);
      VaultInstance.await(() -> showsNoVersions(store));
    }
  }

  /** False while the standby waits for the active node. */
  private static boolean showsNoVersions(VaultKeysetStore store) {
    try {
      return store.versions("shop").isEmpty();
    } catch (StoreUnavailableException ex) {
      return ex.getMessage().endsWith("may be out of date");
    }
  }

  @Test
  @Tag("openbao")
  void createsNothingWhenAbsenceIsUnproven() {
    BaoServer standby = cluster.standbys().get(0);
    VaultKeysetStore store =
        new VaultKeysetStore(
            connection(standby.uri(), tokenWithout(""), Duration.ofMillis(1)), mount, "latchkey");

    assertThatThrownBy(() -> store.load(VaultInstance.ORDERS))
        .isInstanceOf(StoreUnavailableException.class)
        .hasMessageContaining("the read may be stale");
    assertThatThrownBy(
            () ->
                new VaultSecretSource(
                        connection(standby.uri(), tokenWithout(""), Duration.ofMillis(1)),
                        PutCommand.PLAIN)
                    .read(mount + "/orders-db", null))
        .isInstanceOf(LatchkeyException.class)
        .hasMessageContaining("the read may be stale");
  }

  @Test
  @Tag("openbao")
  void needsEachCapabilityOnTheCubbyholeToProveReads() {
    BaoServer node = cluster.active();
    instance(node, VaultInstance.BY_HAND).opened().close();
    String all = ReadProofs.POLICY.toString();

    String token = tokenWithout(all);
    assertThat(proves(node, token)).isTrue();
    assertThat(proves(node, token)).as("again").isTrue();
    assertThat(proves(node, tokenWithout(""))).isFalse();
    assertThat(proves(node, tokenWithout(all.replace("\"create\", ", "")))).isFalse();
    String createOnly = tokenWithout(all.replace(", \"update\"", ""));
    assertThat(proves(node, createOnly)).isTrue();
    assertThat(proves(node, createOnly)).as("again, without update").isFalse();
  }

  /** With a single node, everything works without that line. */
  @Test
  @Tag("openbao")
  void rotatesOnlyWhenThePolicyAllowsTheCubbyhole() {
    BaoServer standby = cluster.standbys().get(0);
    String policy =
        new Policies(
                mount,
                "latchkey",
                transit,
                List.of(
                    new StorePolicies.Keyset(VaultInstance.ORDERS, KeysetAccess.OWN, false, true)),
                List.of(),
                false)
            .application();
    assertThat(policy).contains(ReadProofs.POLICY.toString());
    String whole = tokenOf(policy);
    String without = tokenOf(policy.replace(ReadProofs.POLICY.toString(), ""));
    try (VaultInstance instance =
        instance(connection(standby.uri(), whole, Duration.ofMillis(200)), VaultInstance.BY_HAND)
            .opened()) {
      instance.rotate();
    }
    cluster.awaitReplication(); // an unproven read would not even open the keyset
    try (VaultInstance denied =
        instance(connection(standby.uri(), without, Duration.ofMillis(200)), VaultInstance.BY_HAND)
            .opened()) {
      assertThatThrownBy(denied::rotate)
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessageContaining("not confirmed as current");
    }
  }

  private String tokenOf(String policy) {
    BaoServer active = cluster.active();
    String token = active.tokenWithoutDefault(active.policy(policy));
    cluster.awaitReplication();
    return token;
  }

  @Test
  @Tag("openbao")
  void provesNothingWhenTheTokenHasNoCubbyhole() {
    BaoServer node = cluster.active();
    instance(node, VaultInstance.BY_HAND).opened().close();
    String batch =
        node.post(
                "auth/token/create",
                Map.of("policies", List.of(node.policy(readDocuments())), "type", "batch"))
            .at("/auth/client_token")
            .stringValue();

    assertThat(proves(node, batch)).isFalse();
  }

  @Test
  void readsImmediatelyWithATokenFromAStandby() {
    BaoServer standby = cluster.standbys().get(0);
    instance(cluster.active(), VaultInstance.BY_HAND).opened().close();
    VaultTestConnection.AppRole role =
        VaultTestConnection.appRole(cluster.active(), readDocuments());
    cluster.awaitReplication();
    cluster.cutOff(standby);
    try (RecordingProxy proxy = RecordingProxy.before(standby)) {
      VaultConnection connection =
          VaultConnection.to(
              VaultTestConnection.settings(proxy.uri(), Duration.ofMinutes(10)), role);

      assertThat(new VaultKeysetStore(connection, mount, "latchkey").load(VaultInstance.ORDERS))
          .get()
          .matches(StoredDocument::proved);
      assertThat(proxy.requests()).filteredOn(it -> it.contains("login")).hasSize(1);
    }
  }

  private boolean proves(BaoServer node, String token) {
    try (VaultConnection connection = connection(node.uri(), token, Duration.ofMinutes(10))) {
      return new VaultKeysetStore(connection, mount, "latchkey")
          .load(VaultInstance.ORDERS)
          .orElseThrow()
          .proved();
    }
  }

  /** A token that may read documents and do what the line allows. */
  private String tokenWithout(String line) {
    return tokenOf(readDocuments() + line);
  }

  private String readDocuments() {
    return "path \"%s/*\" { capabilities = [\"read\"] }\n".formatted(mount);
  }

  private VaultInstance instance(BaoServer node, RotationPolicy policy) {
    return instance(connection(node.uri(), node.rootToken(), Duration.ofMillis(200)), policy);
  }

  private VaultInstance instance(VaultConnection connection, RotationPolicy policy) {
    return VaultInstance.of(connection, mount, transit, policy, Duration.ofHours(12));
  }

  private static VaultConnection connection(URI uri, String token, Duration proofInterval) {
    return VaultConnection.to(
        VaultTestConnection.withShortTimeouts(VaultTestConnection.settings(uri, proofInterval)),
        VaultTestConnection.token(token));
  }

  private static Freshness.State freshness(VaultInstance instance) {
    return instance.rotator().status().freshness().state();
  }

  private long documentVersion(BaoServer node) {
    return node.get(mount + "/data/latchkey/shop/orders").at("/data/metadata/version").asLong();
  }
}
