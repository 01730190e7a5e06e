package dev.latchkey.architecture.violations.command;

import java.sql.Connection;
import java.sql.SQLException;

final class CommandWithSql {

  void send(Connection connection) throws SQLException {
    connection.prepareStatement("select 1").close();
  }
}
