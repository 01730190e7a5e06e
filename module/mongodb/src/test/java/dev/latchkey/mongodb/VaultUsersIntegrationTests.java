package dev.latchkey.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.Workload;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Dynamic users of HashiCorp Vault: OpenBao has no plugin for MongoDB built in. */
@Tag("thorough")
final class VaultUsersIntegrationTests {

  private static final int ROTATIONS = 20;

  @Test
  void failsNothingWhileLeasesExpire() {
    try (BaoServer vault = hashiCorpVault();
        Shop shop = shop(vault, role(vault))) {
      AtomicInteger rotations = new AtomicInteger();
      shop.secret().onRotation(value -> rotations.incrementAndGet());
      String first = shop.secret().get("username");
      Workload blocking = Workload.start(shop::increment);
      Workload reactive = Workload.start(() -> shop.incrementReactively().block());
      try (blocking;
          reactive) {
        await().atMost(Duration.ofMinutes(5)).until(() -> rotations.get() >= ROTATIONS);
      }

      assertThat(blocking.failures()).isEmpty();
      assertThat(reactive.failures()).isEmpty();
      assertThat((long) shop.count()).isEqualTo(blocking.operations() + reactive.operations());
      assertThat(MongoServer.shared().exists(first)).as("the first user exists").isFalse();
      System.out.printf(
          "MEASURED %d leases: %d operations, 0 failures%n", rotations.get(), shop.count());
    }
  }

  /** A dropped user stands for one that has not reached a secondary yet. */
  @Test
  void usesTheOldUserWhileTheServerDoesNotKnowTheNewOne() {
    try (BaoServer vault = hashiCorpVault()) {
      String path = role(vault);
      vault.post("database/roles/catalog", Map.of("default_ttl", "1h", "max_ttl", "1h"));
      try (Shop shop = shop(vault, path)) {
        shop.increment();
        shop.bean(RotatingSecrets.class).rotate("catalog");
        String late = shop.secret().get("username");
        MongoServer.shared().drop(late);

        shop.increment();
        shop.incrementReactively().block();

        assertThat(shop.count()).isEqualTo(3);
        assertThat(shop.secret().get("username")).isEqualTo(late);
      }
    }
  }

  private static Shop shop(BaoServer vault, String path) {
    return new Shop(
        "latchkey.store.type=vault",
        "latchkey.vault.uri=" + vault.uri(),
        "latchkey.vault.token=" + vault.rootToken(),
        "spring.application.name=shop",
        "latchkey.secrets.catalog.reference=vault@" + path);
  }

  private static BaoServer hashiCorpVault() {
    System.setProperty("latchkey.test.server", "hashicorp");
    try {
      return BaoServer.start();
    } finally {
      System.clearProperty("latchkey.test.server");
    }
  }

  private static String role(BaoServer vault) {
    vault.post("sys/mounts/database", Map.of("type", "database"));
    vault.post(
        "database/config/catalog",
        Map.of(
            "plugin_name",
            "mongodb-database-plugin",
            "allowed_roles",
            "*",
            "connection_url",
            "mongodb://{{username}}:{{password}}@%s/admin"
                .formatted(MongoServer.shared().address()),
            "username",
            MongoServer.ROOT,
            "password",
            MongoServer.ROOT_PASSWORD));
    vault.post(
        "database/roles/catalog",
        Map.of(
            "db_name",
            "catalog",
            "creation_statements",
            "{\"db\": \"admin\", \"roles\": [{\"role\": \"readWrite\", \"db\": \"shop\"}]}",
            "default_ttl",
            3,
            "max_ttl",
            6));
    return "database/creds/catalog";
  }
}
