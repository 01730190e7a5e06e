package dev.latchkey.vault.internal.login;

import dev.latchkey.vault.internal.client.SilentRestClient;
import java.util.function.BiFunction;
import org.springframework.util.ClassUtils;
import org.springframework.vault.authentication.ClientAuthentication;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestOperations;

/**
 * Selects the constructor of a login that works in the version of Spring Vault on the class path.
 * Up to 4.0.3, a login with a {@code RestClient} sends no body. Since 4.1, a login with a template
 * logs its body.
 */
final class SpringVaultLogin {

  static final String SINCE_4_1 = "org.springframework.vault.client.VaultClient";

  private SpringVaultLogin() {}

  static <O> ClientAuthentication of(
      O options,
      RestOperations operations,
      BiFunction<O, RestOperations, ClientAuthentication> withTemplate,
      BiFunction<O, RestClient, ClientAuthentication> withClient) {
    return ClassUtils.isPresent(SINCE_4_1, ClientAuthentication.class.getClassLoader())
        ? withClient.apply(options, SilentRestClient.of(operations))
        : withTemplate.apply(options, operations);
  }
}
