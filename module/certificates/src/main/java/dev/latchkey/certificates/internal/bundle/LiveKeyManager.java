package dev.latchkey.certificates.internal.bundle;

import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the key of the current generation. A handshake asks for the key and for its chain in two
 * calls, so the alias names the generation: both then match, even across a renewal.
 */
@AccessesKeyMaterial
final class LiveKeyManager extends X509ExtendedKeyManager {

  private final Supplier<List<Generation>> generations;

  /**
   * @param generations the current generation, followed by earlier ones
   */
  LiveKeyManager(Supplier<List<Generation>> generations) {
    this.generations = generations;
  }

  @Override
  public @Nullable String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return choose(keys -> keys.chooseClientAlias(types, issuers, socket));
  }

  @Override
  public @Nullable String chooseEngineClientAlias(
      String[] types, Principal[] issuers, SSLEngine engine) {
    return choose(keys -> keys.chooseEngineClientAlias(types, issuers, engine));
  }

  @Override
  public @Nullable String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return choose(keys -> keys.chooseServerAlias(type, issuers, socket));
  }

  @Override
  public @Nullable String chooseEngineServerAlias(
      String type, Principal[] issuers, SSLEngine engine) {
    return choose(keys -> keys.chooseEngineServerAlias(type, issuers, engine));
  }

  @Override
  public String @Nullable [] getClientAliases(String type, Principal[] issuers) {
    String alias = choose(keys -> keys.chooseClientAlias(new String[] {type}, issuers, null));
    return alias == null ? null : new String[] {alias};
  }

  @Override
  public String @Nullable [] getServerAliases(String type, Principal[] issuers) {
    String alias = choose(keys -> keys.chooseServerAlias(type, issuers, null));
    return alias == null ? null : new String[] {alias};
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(@Nullable String alias) {
    return find(alias, X509ExtendedKeyManager::getCertificateChain);
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(@Nullable String alias) {
    return find(alias, X509ExtendedKeyManager::getPrivateKey);
  }

  private @Nullable String choose(Function<X509ExtendedKeyManager, @Nullable String> choice) {
    Generation current = generations.get().get(0);
    String alias = choice.apply(current.keys());
    return alias == null ? null : prefix(current) + alias;
  }

  private <T> @Nullable T find(
      @Nullable String alias, BiFunction<X509ExtendedKeyManager, String, T> entry) {
    for (Generation each : generations.get()) {
      String prefix = prefix(each);
      if (alias != null && alias.startsWith(prefix)) {
        return entry.apply(each.keys(), alias.substring(prefix.length()));
      }
    }
    return null;
  }

  private static String prefix(Generation generation) {
    return generation.number() + ":";
  }
}
