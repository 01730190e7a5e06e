package dev.latchkey.property.internal;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Optional;

/**
 * Names the module that a configuration needs, for messages about one that is missing. A module
 * that is on the class path registers itself, and need not be listed here.
 */
public final class Modules {

  /** By group of properties, and by prefix of references. */
  private static final Map<String, String> ARTIFACTS =
      Map.ofEntries(
          entry("aws@", "latchkey-aws-secrets-manager"),
          entry("dir@", "latchkey-directory"),
          entry("ssm@", "latchkey-aws-parameter-store"),
          entry("latchkey.aws", "latchkey-aws-secrets-manager"),
          entry("latchkey.certificates", "latchkey-certificates"),
          entry("latchkey.datasource", "latchkey-hikari"),
          entry("latchkey.datasources", "latchkey-hikari"),
          entry("latchkey.directory", "latchkey-directory"),
          entry("latchkey.fields", "latchkey-fields"),
          entry("latchkey.kafka", "latchkey-kafka"),
          entry("latchkey.kms.aws", "latchkey-kms-aws"),
          entry("latchkey.kms.master-key", "latchkey-sealed"),
          entry("latchkey.kms.pkcs11", "latchkey-kms-pkcs11"),
          entry("latchkey.mail", "latchkey-mail"),
          entry("latchkey.mongodb", "latchkey-mongodb"),
          entry("latchkey.oauth2", "latchkey-oauth2-client"),
          entry("latchkey.r2dbc", "latchkey-r2dbc"),
          entry("latchkey.rabbitmq", "latchkey-rabbitmq"),
          entry("latchkey.redis", "latchkey-redis"),
          entry("latchkey.reencryption", "latchkey-reencryption"),
          entry("latchkey.security", "latchkey-security"),
          entry("latchkey.store.jdbc", "latchkey-store-jdbc"),
          entry("latchkey.vault", "latchkey-vault"));

  private Modules() {}

  /**
   * The Maven coordinates of a module.
   *
   * @param name a group such as {@code latchkey.redis}, or a prefix such as {@code dir@}
   */
  public static Optional<String> of(String name) {
    return Optional.ofNullable(ARTIFACTS.get(name)).map("dev.latchkey:"::concat);
  }
}
