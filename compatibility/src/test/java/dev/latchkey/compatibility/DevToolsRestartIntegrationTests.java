package dev.latchkey.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import org.junit.jupiter.api.Test;

/** The threads of a connection to Vault must not keep the classes of an earlier start. */
final class DevToolsRestartIntegrationTests {

  @Test
  void keepsKeysInVaultAndNoThreadWhenDevToolsRestartsTheApplication() throws Exception {
    BaoServer server = BaoServer.shared();
    String[] inVault = {
      "--latchkey.owner=shop",
      "--latchkey.vault.uri=" + server.uri(),
      "--latchkey.vault.token=" + server.rootToken(),
      "--latchkey.store.vault.mount=" + server.mountKv(2),
      "--latchkey.store.vault.transit-mount=" + server.mountTransit()
    };

    byte[] ciphertext = DevToolsRestartTests.restart("encrypt", new byte[] {7}, inVault);

    assertThat(DevToolsRestartTests.restart("decrypt", ciphertext, inVault)).containsExactly(7);
  }
}
