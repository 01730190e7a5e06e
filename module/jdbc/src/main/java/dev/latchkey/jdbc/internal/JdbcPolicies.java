package dev.latchkey.jdbc.internal;

import dev.latchkey.key.KeysetAccess;
import dev.latchkey.store.StorePolicies;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Renders the privileges that an application needs on the table of keysets. It never deletes rows.
 * Even an owner that creates no keyset inserts the documents next to it.
 *
 * @param table name of the table, which may include its schema
 * @since 0.1
 */
public record JdbcPolicies(String table) implements StorePolicies {

  @Override
  public Map<String, String> texts(Access access) {
    Map<String, String> texts = new LinkedHashMap<>();
    boolean writes = access.keysets().stream().anyMatch(JdbcPolicies::isOwn);
    if (!access.keysets().isEmpty()) {
      texts.put("application", grant(writes ? "SELECT, INSERT, UPDATE" : "SELECT", table));
    }
    if (writes) {
      texts.put("consumer", grant("SELECT", table));
    }
    if (access.keysets().stream().anyMatch(it -> isOwn(it) && it.publicKeys())) {
      texts.put("public-consumer", grant("SELECT", table));
    }
    if (!access.keysets().isEmpty()) {
      texts.put("auditor", grant("SELECT", table));
    }
    return texts;
  }

  private static boolean isOwn(Keyset keyset) {
    return keyset.access() == KeysetAccess.OWN;
  }

  static String grant(String privileges, String table) {
    return "GRANT %s ON %s TO <user>;\n".formatted(privileges, table);
  }
}
