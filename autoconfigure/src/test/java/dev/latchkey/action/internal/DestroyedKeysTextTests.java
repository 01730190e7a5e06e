package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.action.internal.Shop.Result;
import dev.latchkey.key.rotation.internal.RotationService;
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

  private String act(String... options) {
    Result result = shop.act(options);
    assertThat(result.code()).as(result.out()).isZero();
    return result.out();
  }
}
