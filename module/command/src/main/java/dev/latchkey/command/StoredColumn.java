package dev.latchkey.command;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.table.internal.LiveColumn;
import dev.latchkey.fields.table.internal.TableColumn;
import dev.latchkey.fields.value.internal.StoredForm;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;

/** Whether the column of an attribute can store the ciphertexts of the rows that it has. */
final class StoredColumn {

  private StoredColumn() {}

  /** The statements that must run before its rows are encrypted; none if it is ready. */
  static List<String> preparations(TableColumn column, DataSource database) throws SQLException {
    try (Connection connection = database.getConnection()) {
      LiveColumn live =
          LiveColumn.find(connection, column.table(), column.name())
              .orElseThrow(
                  () ->
                      new LatchkeyException(
                          "There is no column %s".formatted(column),
                          "Create the table, and run the command again. If the application has a"
                              + " naming strategy of its own, request reencrypt at its rotation"
                              + " endpoint instead."));
      List<String> largeObjects =
          column.mapping().wasLargeObject() ? live.largeObjectsAsText() : List.of();
      if (!largeObjects.isEmpty()) {
        return largeObjects;
      }
      StoredForm form = column.form();
      long longest = live.stores(form) ? longest(column, connection) : 0;
      return live.statementsToStore(
          form, form.size(longest + column.declared().cipher().overhead()));
    }
  }

  /** The bytes of the longest value that is not a ciphertext in text. */
  private static long longest(TableColumn column, Connection connection) throws SQLException {
    String name = column.name();
    String plaintext =
        column.form() == StoredForm.TEXT ? " where " + name + " not like 'lk:%'" : "";
    try (Statement statement = connection.createStatement();
        ResultSet length =
            statement.executeQuery(
                "select max(octet_length(%s)) from %s%s"
                    .formatted(name, column.table(), plaintext))) {
      return length.next() ? length.getLong(1) : 0;
    }
  }
}
