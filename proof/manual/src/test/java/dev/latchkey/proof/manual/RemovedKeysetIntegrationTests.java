package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.action.internal.ActionRun;
import dev.latchkey.backup.internal.BackupWriter.Written;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.proof.manual.cards.Card;
import dev.latchkey.proof.manual.recovery.Accounts;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/** Follows "Remove a keyset" for a column and its unique index, and keeps three other keysets. */
class RemovedKeysetIntegrationTests {

  private static final List<String> REMOVED = List.of("cards", "cards-index");

  private final List<String> steps =
      List.of(
          Page.of("operate/destroy.md")
              .section("Remove a keyset")
              .text()
              .split("(?m)^\\d\\. ", -1));

  private ShopWithBackups shop;
  private String token;
  private Consumer<Duration> storeClock;

  /** Moves the application's clock forward. */
  static class Later implements BeanPostProcessor, EnvironmentAware {
    private Duration ahead;

    @Override
    public void setEnvironment(Environment environment) {
      ahead = Duration.parse(environment.getProperty("app.ahead", "PT0S"));
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      if (bean instanceof ApplicationTime time) {
        time.advance(ahead);
      }
      return bean;
    }
  }

  @BeforeEach
  void setUp(@TempDir Path home) throws IOException {
    shop = new ShopWithBackups(home);
    shop.setUp();
    shop.sources.add(Later.class);
    shop.configure(
        "latchkey.owner=shop-prod",
        "latchkey.refresh.interval=1s",
        "latchkey.rotation.drain=1s",
        "latchkey.keysets.cards.template=AES256_GCM",
        "latchkey.keysets.cards-index.template=HMAC_SHA256_PRF");
  }

  @Test
  void removesKeysetsFromADatabase() throws IOException {
    shop.sql.execute("alter user %1$s set search_path = %1$s, pg_catalog".formatted(shop.user));
    storeClock =
        ahead ->
            Stream.of("now", "clock_timestamp")
                .map(
                    it ->
                        "create or replace function %1$s() returns timestamptz language sql as $$select pg_catalog.%1$s() + interval '%2$s'$$"
                            .formatted(it, ahead))
                .forEach(shop.sql::execute);
    retire();
    Written backup = disableAndUndeclare();

    for (String keyset : REMOVED) {
      assertThat(shop.sql.queryForObject(lines(7, "select", keyset).get(0), String.class))
          .contains("\"protectedCounts\":{}");
      assertThat(shop.sql.update(lines(8, "delete", keyset).get(0))).isOne();
      assertThat(shop.sql.queryForList(lines(8, "select", keyset).get(0))).isEmpty();
    }

    assertOnlyTheOthersRemain();
    shop.configure("latchkey.keysets.cards.template=AES256_GCM");
    shop.configure(lines(3, "latchkey", "cards").toArray(String[]::new));
    assertThatThrownBy(shop::start).hasStackTraceContaining("cards");
    shop.recover(backup, "--apply").exitingWith(0);
    shop.start().close();
  }

  @Test
  @Tag("thorough")
  @Tag("openbao")
  void removesKeysetsFromVault() throws Exception {
    try (LaterVault vault = new LaterVault();
        Machine shell = new Machine(shop.home)) {
      vault.server.post("sys/mounts/transit", Map.of("type", "transit"));
      vault.server.post(
          "secret/data/shop", Map.of("data", Map.of("password", ShopWithBackups.PASSWORD)));
      shop.properties
          .keySet()
          .removeIf(it -> it.toString().matches("latchkey.(store|kms|master|sealed).*"));
      shop.configure(
          "latchkey.vault.uri=" + vault.address(),
          "latchkey.vault.token=" + vault.server.token("shop-prod", "late"));
      vault.server.post(
          "sys/policies/acl/late",
          Map.of("policy", "path \"secret/+/shop/late\" { capabilities = [\"read\"] }"));
      shell.variables.put("VAULT_ADDR", vault.server.uri().toString());
      shell.variables.put("VAULT_TOKEN", vault.server.rootToken());
      String writePolicy = "cd .. && latchkey policy --only vault | vault policy write shop-prod -";
      shell.type(writePolicy, 0);
      storeClock = vault::jump;
      retire();
      disableAndUndeclare();

      for (String keyset : REMOVED) {
        assertThat(shell.type(lines(7, "vault", keyset).get(0), 0))
            .contains("\"protectedCounts\":{}");
      }
      shell.type(writePolicy, 0);
      for (String keyset : REMOVED) {
        for (String line : lines(8, "vault", keyset)) {
          boolean reads = line.matches(".* (get|read) .*");
          assertThat(shell.type(line, reads ? 2 : 0).contains("No value found")).isEqualTo(reads);
        }
      }

      assertOnlyTheOthersRemain();
      assertThat(vault.server.get("transit/keys?list=true").toString())
          .contains("customers")
          .doesNotContain("cards");
    }
  }

  /** Writes cards with two keys, and follows steps 1 to 4. */
  private void retire() throws IOException {
    shop.sources.add(Card.Feature.class);
    try (ConfigurableApplicationContext instance = shop.start()) {
      token = ShopWithBackups.register(instance);
      EntityManagerFactory entities = instance.getBean(EntityManagerFactory.class);
      entities.runInTransaction(it -> it.persist(new Card()));
      ShopWithBackups.force(KeyAction.ROTATE, "cards", instance);
      entities.runInTransaction(it -> it.persist(new Card()));
    }
    goToDay(2);
    shop.sources.remove(Card.Feature.class);
    shop.sql.execute("drop table card");
    run(lines(2, "java", "cards").get(0));
    run(lines(2, "java", "cards").get(1));
    run(lines(2, "java", "cards-index").get(1).replace("card.number", "card.number_index"));
    for (String keyset : REMOVED) {
      shop.configure(lines(3, "latchkey", keyset).toArray(String[]::new));
    }
    run(lines(4, "java", "cards-index").get(0) + " --latchkey.force=true");
    run(lines(4, "java", "cards").get(0));
  }

  /** Follows steps 5 and 6 after the wait, and returns a backup of step 5. */
  private Written disableAndUndeclare() throws IOException {
    goToDay(10);
    Written backup;
    try (ConfigurableApplicationContext instance = shop.start()) {
      RotationStatus status = instance.getBean(RotationStatus.class);
      for (String keyset : REMOVED) {
        await()
            .untilAsserted(
                () ->
                    assertThat(status.keysets().get(keyset).metadata().keys())
                        .map(KeyMetadata::state)
                        .containsOnly(KeyState.DISABLED, KeyState.ACTIVE, KeyState.PENDING));
      }
      backup = shop.backUp(instance);
    }
    assertThat(run(lines(5, "java", "cards").get(0)).lines())
        .filteredOn(it -> it.startsWith("cards "))
        .anyMatch(it -> it.contains("disabled"))
        .noneMatch(it -> it.contains("retired"));
    shop.properties.keySet().removeIf(it -> it.toString().contains(".cards"));
    shop.configure();
    assertThat(run(lines(5, "java", "cards").get(1)))
        .contains("Keys of cards: ", "Keys of cards-index: ");
    return backup;
  }

  private void goToDay(int day) throws IOException {
    storeClock.accept(Duration.ofDays(day));
    shop.configure("app.ahead=" + Duration.ofDays(day));
  }

  private void assertOnlyTheOthersRemain() {
    try (ConfigurableApplicationContext instance = shop.start()) {
      assertThat(shop.backUp(instance).text()).doesNotContain("cards", "Not checked");
      assertThat(instance.getBean(Accounts.class).emailOf(token)).endsWith("@example.org");
    }
  }

  /** The lines in the blocks of a step that begin with a word. */
  private List<String> lines(int step, String word, String keyset) {
    List<String> lines =
        new Page("step", steps.get(step).replaceAll("(?m)^ +", ""))
            .blocks().stream()
                .flatMap(it -> it.text().lines())
                .filter(it -> it.startsWith(word))
                .map(it -> it.replace("cards", keyset))
                .toList();
    assertThat(lines).isNotEmpty();
    return lines;
  }

  private String run(String line) {
    String[] words =
        line.replace("\"", "").replace("/backups", shop.home.toString()).split(" (?=--)", -1);
    return ActionRun.of(shop.application(), Stream.of(words).skip(1).toList()).exitingWith(0);
  }
}
