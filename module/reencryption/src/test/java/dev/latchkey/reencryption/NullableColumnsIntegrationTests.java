package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pool keeps its connections while an operator changes a constraint. */
class NullableColumnsIntegrationTests {

  private static final SqlName PERSON = SqlName.of("person");

  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL, alter email drop not null",
    "H2, alter email drop not null",
    "MARIADB, modify email varchar(20) null"
  })
  void seesADroppedConstraintOnTheSameConnection(Database database, String change)
      throws SQLException {
    database.create("(id bigint primary key, email varchar(20) not null)");
    try (Connection connection = database.dataSource().getConnection()) {
      Dialect dialect = Dialects.of(connection);
      assertThat(dialect.mayBeNull(PERSON, List.of("id", "EMAIL"))).isFalse();

      database.execute("alter table person " + change);

      assertThat(dialect.mayBeNull(PERSON, List.of("id", "EMAIL"))).isTrue();
      assertThat(dialect.mayBeNull(PERSON, List.of("id"))).isFalse();
    }
  }
}
