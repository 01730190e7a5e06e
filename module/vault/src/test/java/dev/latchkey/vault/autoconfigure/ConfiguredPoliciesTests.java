package dev.latchkey.vault.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.ConfiguredPolicies;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Policies that are rendered without a server, a token or an application context. */
class ConfiguredPoliciesTests {

  @Test
  void containsEveryKeysetAndSecretOfTheConfiguration() {
    ConfigurableEnvironment environment =
        environment(
            "spring.application.name=shop",
            "latchkey.store.vault.mount=team/kv",
            "latchkey.keysets.orders.template=AES256_GCM",
            "latchkey.keysets.receipts.template=ED25519",
            "latchkey.keysets.receipts.create=never",
            "latchkey.keysets.prices.template=ED25519",
            "latchkey.keysets.prices.owner=catalog",
            "latchkey.keysets.prices.access=public",
            "latchkey.secrets.db.reference=vault@database/creds/orders",
            "latchkey.secrets.fixed.reference=vault@database/static-creds/reports",
            "app.payment=vault@team/kv/payments",
            "app.contact=vault@example.org",
            "app.url=https://${app.user:${vault@kv/shop#user}}@host",
            "app.key=${vault@secret/creds/key?generate=32#key}",
            "app.overridden=${vault@secret/elsewhere#key}",
            "vault@secret/elsewhere#key=plain");

    assertThat(ConfiguredPolicies.of("application", environment))
        .isEqualTo(
            """
            path "cubbyhole/latchkey" { capabilities = ["create", "update"] }
            path "team/kv/detailed-metadata/latchkey/shop" { capabilities = ["list"] } # OpenBao only
            path "team/kv/data/latchkey/shop/.changes" { capabilities = ["create", "read", "update"] } # HashiCorp Vault only
            path "team/kv/detailed-metadata/latchkey/catalog" { capabilities = ["list"] } # OpenBao only
            path "team/kv/data/latchkey/catalog/.changes" { capabilities = ["read"] } # HashiCorp Vault only
            path "team/kv/data/latchkey/shop/orders" { capabilities = ["create", "read", "update"] }
            path "team/kv/data/latchkey/shop/orders.usage" { capabilities = ["create", "read", "update"] }
            path "team/kv/data/latchkey/shop/orders.receipts" { capabilities = ["create", "read", "update"] }
            path "team/kv/data/latchkey/shop/orders.references" { capabilities = ["create", "read", "update"] }
            path "team/kv/data/latchkey/shop/orders.history" { capabilities = ["create", "read", "update"] }
            path "team/kv/metadata/latchkey/shop/orders" { capabilities = ["read"] }
            path "transit/encrypt/latchkey.shop.orders" { capabilities = ["update"] }
            path "transit/decrypt/latchkey.shop.orders" { capabilities = ["update"] }
            path "transit/keys/latchkey.shop.orders" { capabilities = ["read", "update"] }
            path "team/kv/data/latchkey/shop/receipts" { capabilities = ["read", "update"] }
            path "team/kv/data/latchkey/shop/receipts.usage" { capabilities = ["read", "update"] }
            path "team/kv/data/latchkey/shop/receipts.receipts" { capabilities = ["read", "update"] }
            path "team/kv/data/latchkey/shop/receipts.references" { capabilities = ["create", "read", "update"] }
            path "team/kv/data/latchkey/shop/receipts.history" { capabilities = ["create", "read", "update"] }
            path "team/kv/data/latchkey/shop/receipts.public" { capabilities = ["read", "update"] }
            path "team/kv/metadata/latchkey/shop/receipts" { capabilities = ["read"] }
            path "transit/encrypt/latchkey.shop.receipts" { capabilities = ["update"] }
            path "transit/decrypt/latchkey.shop.receipts" { capabilities = ["update"] }
            path "transit/keys/latchkey.shop.receipts" { capabilities = ["read"] }
            path "team/kv/data/latchkey/catalog/prices.public" { capabilities = ["read"] }
            path "kv/data/shop" { capabilities = ["read"] }
            path "secret/data/creds/key" { capabilities = ["create", "read", "update"] }
            path "secret/config" { capabilities = ["read"] }
            path "secret/metadata/creds/key" { capabilities = ["read"] }
            path "database/creds/orders" { capabilities = ["read"] }
            path "sys/leases/renew" { capabilities = ["update"] }
            path "sys/leases/revoke" { capabilities = ["update"] }
            path "database/static-creds/reports" { capabilities = ["read"] }
            path "team/kv/data/payments" { capabilities = ["read"] }
            path "team/kv/metadata/payments" { capabilities = ["read"] }
            """);
    assertThat(ConfiguredPolicies.in(environment).keySet())
        .containsExactly("application", "consumer", "public-consumer", "operator", "auditor");
  }

  @Test
  void namesThePoliciesThatThereAre() {
    ConfigurableEnvironment environment = environment("app.key=${vault@secret/app#key}");

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> ConfiguredPolicies.of("operator", environment))
        .withMessage("There is no policy 'operator' for this configuration")
        .returns("Use one of: application.", LatchkeyException::action);
  }

  @Test
  void hasNoneWhenAllSecretsAreFromOtherSources() {
    ConfigurableEnvironment environment =
        environment(
            "app.key=${dir@app#key}", "latchkey.secrets.orders-db.reference=aws@prod/orders-db");

    assertThat(ConfiguredPolicies.in(environment)).isEmpty();
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> ConfiguredPolicies.of("application", environment))
        .satisfies(
            failure ->
                assertThat(failure.action())
                    .startsWith("Nothing that the application uses has access policies."));
  }

  @Test
  void requiresAnOwnerOfKeysets() {
    ConfigurableEnvironment environment =
        environment("latchkey.keysets.orders.template=AES256_GCM");

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> ConfiguredPolicies.in(environment))
        .withMessageStartingWith("spring.application.name is not set");
  }

  private static ConfigurableEnvironment environment(String... properties) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (String property : properties) {
      String[] parts = property.split("=(?!\\d)", 2);
      map.put(parts[0], parts[1]);
    }
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("test", map));
    return environment;
  }
}
