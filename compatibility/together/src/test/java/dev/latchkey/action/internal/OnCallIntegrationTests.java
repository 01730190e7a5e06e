package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The advice of an action, with Hibernate and a real database. */
final class OnCallIntegrationTests {

  private static final String STATUS = "action=status";

  private final Deployment shop = new Deployment(BaoServer.shared());

  @Test
  void namesTheNextStepOfTheWayBackAfterADecryption() {
    shop.start().close();
    shop.database.execute("CREATE TABLE %1$s.copy AS TABLE %1$s.account".formatted(shop.schema));
    shop.properties.put("latchkey.fields.plaintext.account.email", "write");

    assertThat(
            List.of(
                shop.jar("action=decrypt", "keyset=users", "force=true"),
                shop.jar(STATUS),
                shop.jar(STATUS, "format=json")))
        .allSatisfy(
            it ->
                assertThat(it)
                    .contains("--decrypt --migration", "without @Encrypted")
                    .doesNotContain("=accept", "action=reencrypt", "take the next step"));

    shop.database.execute(
        "UPDATE %1$s.account a SET email = c.email FROM %1$s.copy c WHERE a.id = c.id AND a.id = 'ann'"
            .formatted(shop.schema));
    assertThat(shop.jar(STATUS))
        .contains("repeat the decryption")
        .containsOnlyOnce("--latchkey.action=decrypt")
        .doesNotContain("without @Encrypted");

    assertThat(shop.jar("action=reencrypt", "keyset=users"))
        .contains("=accept")
        .doesNotContain("way back");
  }

  @Test
  void saysWhyTheApplicationHasNoDatabase() {
    shop.start().close();
    shop.properties.put(
        "spring.datasource.url",
        "jdbc:postgresql://127.0.0.1:%s/canary".formatted(BaoServer.freePort()));
    assertThat(shop.jar(STATUS))
        .contains("\nActive profiles: prod.\nThe database is not reachable")
        .doesNotContain("canary");

    shop.properties.put("spring.datasource.url", "${DATABASE_URL_OF_PRODUCTION}");
    assertThat(shop.jar(STATUS)).contains("The URL of the database is missing or invalid");
  }
}
