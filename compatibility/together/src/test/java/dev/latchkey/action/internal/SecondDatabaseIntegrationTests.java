package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.test.BaoServer;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** A second deployment has the keysets of the first, and a database of its own. */
@Tag("thorough") // loads the application nine times
@ExtendWith(OutputCaptureExtension.class)
final class SecondDatabaseIntegrationTests {

  @Test
  void warnsUntilTheSharingIsDeclaredOrTheDatabaseIsForgotten(CapturedOutput log) {
    try (BaoServer vault = BaoServer.start()) {
      Deployment shop = new Deployment(vault);
      shop.properties.put("latchkey.refresh.interval", "300ms");
      String staging = "staging_" + shop.schema;
      shop.database.execute("CREATE DATABASE %s OWNER %s".formatted(staging, shop.schema));
      try (ConfigurableApplicationContext ignored = shop.start()) {
        awaitName("database ", shop, vault);
      }
      assertThat(log).doesNotContain("keyset-shared");

      shop.properties.put("spring.jpa.hibernate.ddl-auto", "create");
      shop.properties.put(
          "spring.datasource.url",
          "jdbc:postgresql://127.0.0.1:%s/%s".formatted(shop.database.port(), staging));
      try (ConfigurableApplicationContext ignored = shop.start()) {
        awaitName(staging, shop, vault);
        await().untilAsserted(() -> assertThat(log).containsPattern("WARN.*keyset-shared"));
      }

      shop.properties.put("spring.datasource.url", shop.database.url());
      assertThat(shop.jar("action=status", "rotation.several-databases=true"))
          .contains("[exit code 0]");
      String status = shop.jar("action=status");
      assertThat(status).containsOnlyOnce("(keyset-shared)");
      assertThat(List.of("users", "emails"))
          .allSatisfy(
              it ->
                  assertThat(shop.jar("action=status", "keyset=" + it)).contains("[exit code 4]"));
      List<String[]> advice =
          Pattern.compile("action=forget --latchkey\\.(keyset=\\w+) '?--latchkey\\.data='?([^']+)'")
              .matcher(status)
              .results()
              .map(it -> new String[] {"action=forget", it.group(1), "data=" + it.group(2)})
              .toList();
      assertThat(advice).as(status).hasSize(2);
      advice.forEach(each -> assertThat(shop.jar(each)).contains(staging, "[exit code 0]"));

      assertThat(shop.jar("action=status")).contains("[exit code 0]");
    }
  }

  private static void awaitName(String name, Deployment shop, BaoServer vault) {
    for (String keyset : List.of("users", "emails")) {
      String path = "%s/data/latchkey/shop/%s.references".formatted(shop.mount, keyset);
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(vault.get(path).toString()).contains(name));
    }
  }
}
