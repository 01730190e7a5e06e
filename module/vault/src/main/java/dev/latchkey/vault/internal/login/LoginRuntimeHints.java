package dev.latchkey.vault.internal.login;

import dev.latchkey.vault.internal.client.SilentRestClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;

/** Keeps the types in native images whose presence the logins check, and the proxies of logins. */
final class LoginRuntimeHints implements RuntimeHintsRegistrar {

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    List.of(
            VaultPlatformLogin.AWS,
            VaultPlatformLogin.GOOGLE_CLOUD,
            VaultPlatformLogin.BOUNCY_CASTLE)
        .forEach(type -> hints.reflection().registerTypeIfPresent(classLoader, type));
    SilentRestClient.PROXIED.forEach(hints.proxies()::registerJdkProxy);
  }
}
