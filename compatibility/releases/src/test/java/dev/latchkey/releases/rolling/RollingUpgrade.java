package dev.latchkey.releases.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.releases.ReleaseClassPath;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/**
 * Runs the release in {@code -Dcheckout} and this build side by side, as a rolling deployment does.
 * The build does not run it: {@code .ci/rolling-upgrade} does.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RollingUpgrade {

  private static final String SERVER = "latchkey.test.server";
  private static final String NEW_KEYSET = "--latchkey.keysets.added.template=ED25519";

  private final Path checkout =
      Path.of(Objects.requireNonNull(System.getProperty("checkout"), "-Dcheckout"));
  private final PostgresServer database = PostgresServer.shared();
  private final List<String> arguments = new ArrayList<>();

  private String url;
  private Instance release;
  private Instance current;

  @BeforeEach
  void prepare(TestInfo test) throws Exception {
    String name = test.getTestMethod().orElseThrow().getName().toLowerCase(Locale.ROOT);
    Path logs = Path.of("target/rolling-upgrade", name);
    FileSystemUtils.deleteRecursively(logs);
    Files.createDirectories(logs);
    release =
        new Instance(
            "release",
            RollingApplication.class,
            ReleaseClassPath.of(checkout),
            logs.resolve("release.log"));
    current =
        new Instance(
            "current",
            RollingApplication.class,
            System.getProperty("java.class.path"),
            logs.resolve("current.log"));
    database.execute("CREATE DATABASE " + name);
    url = "jdbc:postgresql://127.0.0.1:%d/%s".formatted(database.port(), name);
    Collections.addAll(
        arguments,
        "--spring.profiles.active=keysets",
        "--spring.datasource.url=" + url,
        "--spring.datasource.username=postgres",
        "--latchkey.keysets.customers.template=AES256_GCM",
        "--latchkey.keysets.index.template=HMAC_SHA256_PRF");
  }

  @AfterEach
  void stop() throws IOException {
    System.clearProperty(SERVER);
    try {
      release.close();
    } finally {
      current.close();
    }
  }

  @Test
  void onOpenBao() throws Exception {
    onVault();
  }

  @Test
  void onHashiCorpVault() throws Exception {
    System.setProperty(SERVER, "hashicorp");
    onVault();
  }

  /** The policy is the one that the release prints, until the operator updates it. */
  private void onVault() throws Exception {
    try (BaoServer server = BaoServer.start()) {
      arguments.addAll(
          List.of(
              "--latchkey.vault.uri=" + server.uri(),
              "--latchkey.store.vault.transit-mount=" + server.mountTransit()));
      String old = release.policy(arguments);
      assertThat(old).doesNotContain(".history");
      String policy = server.policy(old);
      String updated = current.policy(with(NEW_KEYSET));
      arguments.add("--latchkey.vault.token=" + server.token(policy));
      deploy(
          () -> {
            assertThat(history().path("note").asString("")).contains("/orders.history\" {");
            assertThat(requesters()).containsOnly("not recorded");
            assertThat(ask(current, "attention").toString()).doesNotContain("history");
            server.post("sys/policies/acl/" + policy, Map.of("policy", updated));
          });

      assertThat(release.ask("attention").toString()).doesNotContain("cannot count", " of server ");
      assertThat(current.ask("attention").toString()).doesNotContain(" of server ");
    }
  }

  @Test
  void onPostgreSql(@TempDir Path work) throws Exception {
    storeKeysInTheDatabase(work);
    deploy(() -> {});
  }

  @Test
  void passesAnInterruptedRunInBothDirections(@TempDir Path work) throws Exception {
    storeKeysInTheDatabase(work);
    release.start(with("--spring.jpa.hibernate.ddl-auto=create"));
    Handover run = new Handover(new DriverManagerDataSource(url, "postgres", ""), arguments);
    run.fill(release);

    run.pass(release, current);
    run.pass(current, release);
  }

  @Test
  void pausesARunOfTheRelease(@TempDir Path work) throws Exception {
    storeKeysInTheDatabase(work);
    release.start(with("--spring.jpa.hibernate.ddl-auto=create"));
    Handover run = new Handover(new DriverManagerDataSource(url, "postgres", ""), arguments);
    run.fill(release);
    current.start(arguments);
    current.ask("version"); // waits for its startup
    run.pause(release, current);
  }

  private void storeKeysInTheDatabase(Path work) {
    Collections.addAll(
        arguments,
        "--latchkey.store.type=jdbc",
        "--latchkey.store.jdbc.initialize-schema=always",
        "--latchkey.kms.type=file",
        "--latchkey.store.file.key=" + work.resolve("kms.key"));
  }

  private void deploy(Runnable updatePermissions) throws IOException {
    Fleet fleet = new Fleet(release, current);
    release.start(with("--spring.jpa.hibernate.ddl-auto=create"));
    arguments.add("--spring.jpa.hibernate.ddl-auto=validate");
    assertThat(Path.of(release.ask("version").asString())).startsWith(checkout);
    current.start(arguments);
    assertThat(current.ask("version")).isNotEqualTo(release.ask("version"));
    fleet.exchange();
    fleet.rotate(current);
    fleet.exchange();
    fleet.rotate(release);
    fleet.changeStates(current);
    fleet.exchange();

    // the current version creates a keyset, and stores what the old policy did not allow
    updatePermissions.run();
    current.start(with(NEW_KEYSET));
    JsonNode added = current.ask("status", "added");
    fleet.exchange();
    operate(fleet, current);
    Fleet.SOON.untilAsserted(() -> assertThat(requesters()).endsWith("an operator over JMX"));
    assertThat(history().has("note")).isFalse();

    release.start(with(NEW_KEYSET));
    assertThat(release.ask("status", "added").findValuesAsString("id"))
        .hasSize(2)
        .isEqualTo(added.findValuesAsString("id"));
    fleet.exchange();
    operate(fleet, release);
    fleet.changeStates(release);
    fleet.exchange();
    assertThat(requesters()).contains("an operator over JMX").endsWith("not recorded");
  }

  /** The release neither writes nor shows the history. */
  private JsonNode history() {
    return ask(current, "status", "orders").path("history");
  }

  private List<String> requesters() {
    return history().findValuesAsString("by");
  }

  private static JsonNode ask(Instance instance, String... request) {
    try {
      return instance.ask(request);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private List<String> with(String argument) {
    List<String> all = new ArrayList<>(arguments);
    all.add(argument);
    return all;
  }

  private static void operate(Fleet fleet, Instance actor) throws IOException {
    fleet.rotate(actor);
    fleet.exchange();
    fleet.reencrypt(actor);
    fleet.exchange();
  }
}
