package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.machine.Machine;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code secret put} stores all of its input, or nothing. */
final class SecretInputTests {

  private static final String KEY = "-----BEGIN KEY-----\ncanary\n-----END KEY-----";

  private SealedProject shop;

  @BeforeEach
  void createProject(@TempDir Path home) {
    shop = new SealedProject(home);
    shop.useKey("first.key");
  }

  @Test
  void storesSeveralLinesWithTheirFinalLineBreaks() {
    for (String file : new String[] {KEY, KEY + "\n", KEY + "\n\n", "\n" + KEY + "\n"}) {
      assertThat(stored("key", file)).isEqualTo("key: " + file + "\n");
    }
  }

  @Test
  void storesOneLineWithoutItsFinalLineBreaks() {
    for (String ending : new String[] {"", "\n", "\r\n", "\n\n", "\r\n\r\n"}) {
      assertThat(stored("key", " a b " + ending)).isEqualTo("key:  a b \n");
    }
  }

  @Test
  void ignoresBlankLinesAfterTheLastField() {
    assertThat(stored("user key", "shop\r\nsecret\r\n\r\n  \n").lines())
        .containsExactlyInAnyOrder("user: shop", "key: secret");
  }

  @Test
  void refusesMoreLinesThanFields() {
    Run run = shop.put("secret/db user key", "shop\n" + KEY + "\n");

    assertThat(run.code()).isOne();
    assertThat(run.err()).contains("has 4 lines for 2 fields").doesNotContain("canary");
    assertThat(shop.sealed()).content().doesNotContain("secret/db");
  }

  private String stored(String fields, String input) {
    assertThat(shop.put("--replace secret/db " + fields, input).code()).isZero();
    return Machine.text(shop.ok("secret get --reveal secret/db")).replaceFirst("Store: .*\n$", "");
  }
}
