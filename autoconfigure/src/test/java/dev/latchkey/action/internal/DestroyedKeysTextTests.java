package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.action.internal.Shop.Result;
import dev.latchkey.key.rotation.internal.RotationService;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** What the actions say about keys that are destroyed. */
@Tag("slow")
final class DestroyedKeysTextTests {

  private static final String COMPROMISED = "key=compromised";

  private final Shop shop = new Shop();

  @BeforeEach
  void allowDestructionsImmediately() {
    shop.properties.add("latchkey.keysets.orders.rotation.decrypt-for=1d");
    shop.properties.add("latchkey.keysets.orders.rotation.destroy-after=1ms");
  }

  @Test
  void saysThatTheKeysAreDestroyedWhenAnInstanceWroteTheReceiptsFirst() {
    shop.deploy();
    act("action=compromise", "keyset=orders");
    act("action=schedule-destroy", "keyset=orders", COMPROMISED);
    try (ConfigurableApplicationContext instance = shop.application().run()) {
      for (int key = 0; key < 2; key++) {
        instance.getBean(RotationService.class).refresh();
      }
    }

    assertThat(act("action=destroy", "all-keysets=true", COMPROMISED))
        .contains(
            "All compromised keys of keyset orders are destroyed",
            "Keyset tokens has no compromised key that is scheduled");

    act("action=compromise", "keyset=orders");
    Result afterAnotherLeak = shop.act("action=destroy", "keyset=orders", COMPROMISED);

    assertThat(afterAnotherLeak.code()).isEqualTo(4);
    assertThat(afterAnotherLeak.out()).contains("not scheduled").doesNotContain("are destroyed");
  }

  @Test
  void printsReceiptsOnlyAfterDestroyAndInTheStatusOfOneKeyset() {
    for (int destruction = 0; destruction < 2; destruction++) {
      long key = shop.deploy();
      act("action=rotate", "keyset=orders");
      act("action=schedule-destroy", "keyset=orders", "key=" + key);
      assertThat(act("action=destroy", "keyset=orders", "key=" + key))
          .containsOnlyOnce("Verified at")
          .contains("Key %s: destruction requested by".formatted(key), "Copies may remain");
    }

    assertThat(List.of(act("action=rotate", "keyset=orders"), act("action=status")))
        .allSatisfy(
            it ->
                assertThat(it)
                    .contains("destroyed")
                    .doesNotContain("Verified at", "Copies may remain", "destruction requested"));
    assertThat(act("action=status", "keyset=orders").lines())
        .filteredOn(it -> it.contains("Verified at"))
        .hasSize(2);
    assertThat(
            shop.act("action=rotate", "keyset=orders", "format=json").json().findValues("receipt"))
        .hasSize(2);
  }

  private String act(String... options) {
    Result result = shop.act(options);
    assertThat(result.code()).as(result.out()).isZero();
    return result.out();
  }
}
