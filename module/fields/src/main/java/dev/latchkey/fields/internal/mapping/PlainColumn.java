package dev.latchkey.fields.internal.mapping;

import java.util.List;

/**
 * The column of a writable attribute without {@code @Encrypted}.
 *
 * @param attribute for messages, for example {@code Customer.iban}
 * @param table with its schema and quotes, where it has them
 * @param id the columns that identify a row; may be empty
 */
public record PlainColumn(String attribute, String table, String name, List<String> id) {

  @Override
  public String toString() {
    return table + "." + name;
  }
}
