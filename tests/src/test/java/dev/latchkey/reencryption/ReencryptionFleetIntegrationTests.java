package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.CompanionDocuments;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.store.Backend;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Three real processes, of which the working one is killed twice. */
final class ReencryptionFleetIntegrationTests {

  private static final int ROWS = 1000;

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final BaoServer server = BaoServer.shared();
  private final String database = PostgresServer.shared().url();
  private final DataSource dataSource = new DriverManagerDataSource(database, "postgres", "");
  private final String[] properties = {
    "spring.application.name=crm",
    "latchkey.owner=crm",
    "spring.main.banner-mode=off",
    "spring.main.keep-alive=true",
    "server.port=0",
    "management.endpoints.web.exposure.include=rotation",
    "management.endpoint.rotation.access=unrestricted",
    "spring.datasource.url=" + database,
    "spring.datasource.username=postgres",
    "latchkey.refresh.interval=1s",
    "latchkey.vault.uri=" + server.uri(),
    "latchkey.store.vault.mount=" + server.mountKv(2),
    "latchkey.store.vault.transit-mount=" + server.mountTransit(),
    "latchkey.keysets.customers.template=AES256_GCM"
  };

  @Test
  @Tag("thorough") // starts three processes
  void anotherInstanceResumesWhenTheWorkingOneIsKilled() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(KeysetAutoConfiguration.class))
        .withPropertyValues(properties)
        .withPropertyValues("latchkey.vault.token=" + server.rootToken())
        .run(this::killTwice);
  }

  private void killTwice(ApplicationContext context) throws Exception {
    Rotator rotator = context.getBean(RotationService.class).find("customers").orElseThrow();
    KeysetRegistry keys = context.getBean(KeysetRegistry.class);
    insert(keys.primitive("customers", Aead.class));
    rotator.perform(KeyAction.ROTATE, null, true, "unknown");
    List<Member> members = new ArrayList<>();
    try (Connection first = lock(ROWS / 3);
        Connection second = lock(2 * ROWS / 3)) {
      String token = token(context);
      members.add(start(token, "servlet"));
      members.add(start(token, "none"));
      members.add(start(token, "none"));
      members.forEach(Member::awaitStart);

      String response = members.get(0).request("{\"action\": \"reencrypt\"}");
      assertThat(response).contains("\"reencryption\"", "\"by\":\"anonymous\"");

      Supplier<KeysetStatus.Reencryption> progress = () -> progress(context);
      killWorkingOne(members, progress, ROWS / 3);
      first.rollback();
      killWorkingOne(members, progress, 2 * ROWS / 3);
      second.rollback();

      KeysetStatus.Reencryption end =
          await().atMost(PATIENCE).until(progress::get, KeysetStatus.Reencryption::complete);
      assertThat(end.failed()).isZero();
      assertThat(end.remaining()).isZero();
      assertThat(end.read()).isEqualTo(ROWS);
    } finally {
      members.forEach(Member::kill);
    }
    Reencryptor reencryptor = keys.reencryptor("customers");
    Reencryption<Long> ibans = ReencryptionMember.ibans(reencryptor, dataSource, ROWS);
    assertThat(ibans.countByKey().of(reencryptor.primaryKeyId())).isEqualTo(ROWS);
  }

  /** As every instance sees it. */
  private static KeysetStatus.Reencryption progress(ApplicationContext context) {
    KeysetStore store = context.getBean(Backend.class).keysets();
    return new CompanionDocuments(store, ReencryptionDocument.KIND)
        .load(new KeysetId("crm", "customers"))
        .map(document -> JobState.read(document.content()).status(List.of(), false, null))
        .orElseThrow();
  }

  /** Kills the instance that has come to a row, and cannot change it yet. */
  private static void killWorkingOne(
      List<Member> members, Supplier<KeysetStatus.Reencryption> progress, int row) {
    String instance =
        await()
            .atMost(PATIENCE)
            .until(progress::get, it -> it.read() >= row - ReencryptionMember.BATCH)
            .instance();
    Member working =
        members.stream()
            .filter(each -> String.valueOf(instance).endsWith("/" + each.process().pid()))
            .findFirst()
            .orElseThrow();
    working.kill();
    members.remove(working);
  }

  /** What the printed policy allows is sufficient. */
  private String token(ApplicationContext context) {
    return server.tokenIn(
        "",
        ConfiguredPolicies.of("application", (ConfigurableEnvironment) context.getEnvironment()));
  }

  private void insert(Aead aead) throws Exception {
    try (Connection connection = dataSource.getConnection()) {
      connection
          .createStatement()
          .execute("create table account (id bigint primary key, iban bytea not null)");
      try (PreparedStatement statement =
          connection.prepareStatement("insert into account values (?, ?)")) {
        for (long id = 1; id <= ROWS; id++) {
          statement.setLong(1, id);
          statement.setBytes(2, aead.encrypt(new byte[] {1}, new byte[0]));
          statement.addBatch();
        }
        statement.executeBatch();
      }
    }
  }

  private Connection lock(int row) throws SQLException {
    Connection connection = dataSource.getConnection();
    connection.setAutoCommit(false);
    connection
        .createStatement()
        .execute("select 1 from account where id = %d for update".formatted(row));
    return connection;
  }

  private Member start(String token, String type) {
    List<String> command = new ArrayList<>();
    command.add("-Xmx128m");
    command.add(ReencryptionMember.class.getName());
    Stream.of(properties).map("--"::concat).forEach(command::add);
    command.add("--spring.main.web-application-type=" + type);
    ProcessBuilder builder = JavaProcess.of(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("LATCHKEY_VAULT_TOKEN", token);
    try {
      return new Member(builder.start(), new CompletableFuture<>());
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** One process. */
  private record Member(Process process, CompletableFuture<Integer> started) {

    Member {
      Thread reader = new Thread(() -> read(process, started), "member-" + process.pid());
      reader.setDaemon(true);
      reader.start();
    }

    private static void read(Process process, CompletableFuture<Integer> started) {
      try (BufferedReader output = process.inputReader()) {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
          if (line.startsWith("port ")) {
            started.complete(Integer.valueOf(line.substring("port ".length())));
          } else {
            System.out.println(process.pid() + ": " + line);
          }
        }
      } catch (IOException ex) {
        // killed
      }
      started.completeExceptionally(new AssertionError("The process ended"));
    }

    int awaitStart() {
      return started.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    String request(String body) {
      URI uri =
          URI.create("http://127.0.0.1:%d/actuator/rotation/customers".formatted(awaitStart()));
      try {
        return HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(uri)
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build(),
                HttpResponse.BodyHandlers.ofString())
            .body();
      } catch (IOException ex) {
        throw new UncheckedIOException(ex);
      } catch (InterruptedException ex) {
        throw new IllegalStateException(ex);
      }
    }

    void kill() {
      process.destroyForcibly();
      process.onExit().join();
    }
  }
}
