package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.action.internal.MasterKeyChange.Wrapped;
import dev.latchkey.action.internal.Shop.Result;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.key.KeysetId;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The first lines of a status that is ok, and the rewrap that they offer. */
final class UnderWayTests {

  private final Shop shop = new Shop();

  static class AHundredDaysLater {
    AHundredDaysLater(ApplicationTime time) {
      time.advance(Duration.ofDays(100));
    }
  }

  @Test
  void saysThatThereIsNoBackupAndNothingElse() {
    shop.deploy();

    Result status = shop.act("action=status");

    assertThat(status.code()).isZero();
    assertThat(status.out().lines().limit(3)).anyMatch(it -> it.startsWith("Last backup: none"));
    assertThat(status.out()).doesNotContain("overdue", "Master key");
  }

  @Test
  void namesOnlyTheRotationThatIsOverdue() {
    shop.properties.add("latchkey.keysets.tokens.rotation.period=200d");
    shop.deploy();
    shop.sources.add(AHundredDaysLater.class);

    assertThat(shop.act("action=status").out().lines().limit(10))
        .filteredOn(it -> it.contains("overdue"))
        .singleElement()
        .asString()
        .contains("Rotation of orders", "(10 days ago)", "Keep an instance running");
  }

  @Test
  void hasTheFirstLinesOfTheStatusInItsJson() {
    shop.deploy();
    shop.sources.add(AHundredDaysLater.class);

    assertThat(shop.act("action=status", "format=json").json().path("notes").toString())
        .contains("Last backup: none is configured", "Rotation of orders: overdue");
  }

  @Test
  void rewrapsAllKeysetsAndNamesThoseThatAFailureLeaves() {
    shop.deploy();
    shop.denied = "tokens";
    Result failed = shop.act("action=rewrap");
    Result forAProgram = shop.act("action=rewrap", "format=json");
    shop.denied = "";
    Result repeated = shop.act("action=rewrap", "format=json");

    assertThat(failed.code()).isOne();
    assertThat(failed.out()).contains("Permission denied", "Keysets that are left: tokens.");
    assertThat(forAProgram.json().path("error").asString()).contains("Permission denied");
    assertThat(forAProgram.json().at("/notes/0").asString()).contains("tokens. Keep the old key");
    assertThat(repeated.code()).isZero();
    assertThat(repeated.json().path("keysets").propertyNames()).containsExactly("orders", "tokens");
    assertThat(shop.written).map(KeysetId::name).contains("orders", "tokens");
  }

  @Test
  void keepsTheOldMasterKeyWhileOnlyTheSealedFileNeedsIt() {
    assertThat(advice("k1", new Wrapped("orders", "k2", true)))
        .contains("the sealed file needs k1", "Keep both keys", "Neither", "may leave", "offline")
        .doesNotContain("Run:", "remove");
  }

  @Test
  void keepsTheOldMasterKeyForAKeysetOfAnotherOwner() {
    assertThat(advice("k2", new Wrapped("invoices", "k1", false)))
        .contains("still need k1: invoices (its owner rewraps it)")
        .doesNotContain("Run:", "remove");
  }

  @Test
  void saysThatBothMasterKeysAreNeededOnlyIfEachOpensSomething() {
    Wrapped orders = new Wrapped("orders", "k1", true);

    assertThat(advice(null, orders)).contains("k1: orders.").doesNotContain("Neither");
    assertThat(advice(null, orders, new Wrapped("tokens", "k2", true)))
        .contains("k1: orders.", "Neither");
    assertThat(advice("k1", orders)).contains("k1: orders.").doesNotContain("Neither");
    assertThat(advice("k2")).contains("remove the old key k1", "offline");
  }

  private static String advice(@Nullable String sealedFor, Wrapped... keysets) {
    return String.join(
        "\n",
        new MasterKeyChange(List.of("k2", "k1"), sealedFor, List.of(keysets))
            .lines(new JarCommands("java -jar shop.jar")));
  }
}
