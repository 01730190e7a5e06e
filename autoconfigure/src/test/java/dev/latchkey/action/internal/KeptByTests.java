package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.action.internal.Shop.Result;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What people are told about a key that rows keep past its {@code decrypt-for}. */
@ExtendWith(OutputCaptureExtension.class)
final class KeptByTests {

  static final class Cards implements KeyReferences {
    long rows = 7;
    int queries;

    @Override
    public long count(KeysetId keyset, long keyId) {
      queries++;
      return rows;
    }

    @Override
    public String what() {
      return "cards";
    }
  }

  @Test
  void namesTheRowsOnlyAfterTheLimitAndLogsThemOnce(CapturedOutput log) {
    new ApplicationContextRunner()
        .withUserConfiguration(Shop.Latchkey.class)
        .withPropertyValues(
            "latchkey.store.type=memory",
            "latchkey.keysets.orders.template=AES256_GCM",
            "latchkey.keysets.orders.rotation.decrypt-for=2d")
        .run(
            context -> {
              ApplicationTime time = context.getBean(ApplicationTime.class);
              RotationOperations operations = context.getBean(RotationOperations.class);
              KeysetOwner orders =
                  context.getBean(RotationService.class).owned("orders").orElseThrow();
              Cards cards = new Cards();
              orders.data().add(ReferenceSource.of(cards).withUniqueness(() -> false));
              String id = Long.toString(orders.data().metadata().active().id());
              Supplier<RotationDescriptor.Key> old =
                  () ->
                      operations.status(List.of()).keysets().get("orders").keys().stream()
                          .filter(it -> it.id().equals(id))
                          .findFirst()
                          .orElseThrow();
              orders.perform(KeyAction.ROTATE, null, true, "test");
              orders.perform(KeyAction.COUNT, null, false, "test");
              assertThat(old.get().references().count()).isEqualTo(7);
              assertThat(old.get().keptBy()).isNull();
              int before = cards.queries;

              for (int check = 0; check < 2; check++) {
                time.advance(Duration.ofDays(3));
                orders.refresh();
              }

              String keptBy =
                  "cards keep it past decrypt-for. To move them, run the action \"reencrypt\"";
              assertThat(old.get().keptBy()).isEqualTo(keptBy);
              assertThat(operations.status(List.of()).keysets().get("orders").keys())
                  .filteredOn(it -> it.keptBy() != null)
                  .hasSize(1);
              assertThat(operations.status(List.of()).status()).isEqualTo("ok");
              assertThat(log)
                  .containsOnlyOnce("key %s still decrypts, because %s".formatted(id, keptBy));
              assertThat(cards.queries - before).as("one for each check").isEqualTo(2);

              cards.rows = 0;
              time.advance(Duration.ofDays(1));
              orders.refresh();

              assertThat(old.get().state()).isEqualTo(KeyState.DISABLED);
              assertThat(old.get().keptBy()).isNull();
            });
  }

  @Test
  void promisesNoStepOfAnInstanceInTheLineOfTheKey() {
    Shop shop = new Shop();
    shop.properties.add("latchkey.keysets.orders.rotation.decrypt-for=1ms");
    shop.sources.add(Cards.class);
    long old = shop.deploy();
    shop.act("action=rotate", "keyset=orders");

    Result status = shop.act("action=status");

    assertThat(status.code()).isZero();
    assertThat(status.out())
        .containsPattern(old + " +retired .* 7 +cards .* keep it past decrypt-for.* your own code")
        .doesNotContain("by a running instance");
    assertThat(shop.act("action=status", "format=json").json().findValuesAsString("keptBy"))
        .singleElement()
        .asString()
        .startsWith("cards");
    assertThat(shop.act("action=rewrap", "keyset=orders").out())
        .as("an action that counts nothing")
        .contains("disabled by a running instance, unless rows keep it");
  }
}
