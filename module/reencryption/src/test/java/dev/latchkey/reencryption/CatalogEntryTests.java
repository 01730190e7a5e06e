package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.Database.H2;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CatalogEntryTests {

  private Connection connection;

  @BeforeEach
  void createTable() throws SQLException {
    H2.create(
        "(id bigint primary key, name varchar(40), twice bigint generated always as (id * 2))");
    H2.execute("create view labels as select id, name as label from person");
    connection = H2.dataSource().getConnection();
  }

  @AfterEach
  void dropTable() throws SQLException {
    connection.close();
    H2.execute("drop table if exists person cascade");
  }

  @Test
  void keepsTheGivenNamesWhenTheyAreOfATable() throws SQLException {
    CatalogEntry entry = entry("person", "name");

    assertThat(entry.storedTable().text()).isEqualTo("person");
    assertThat(entry.storedName().text()).isEqualTo("name");
  }

  @Test
  void namesTheStoredColumnWhenAViewRenamesIt() throws SQLException {
    CatalogEntry entry = entry("labels", "label");

    assertThat(entry.storedTable().name()).isEqualToIgnoringCase("person");
    assertThat(entry.storedName().name()).isEqualTo("NAME");
    assertThat(requireNonNull(entry.stored()).table().name()).isEqualTo("PERSON");
  }

  @Test
  void describesTheStoringTableWhenAskedThroughAView() throws SQLException {
    CatalogEntry entry = entry("labels", "label");

    assertThat(requireNonNull(entry.shape()).room()).isEqualTo(40);
    assertThat(entry.generatedColumns()).extracting(each -> each.name()).containsExactly("TWICE");
  }

  @Test
  void knowsNoStorageWhenAViewComputesTheColumn() throws SQLException {
    H2.execute("create view people as select id, lower(name) as name from person");
    CatalogEntry entry = entry("people", "name");

    assertThat(entry.stored()).isNull();
    assertThat(entry.storedTable().text()).isEqualTo("people");
    assertThat(entry.generatedColumns()).isEmpty();
    assertThat(entry.readers()).isEmpty();
    assertThat(requireNonNull(entry.blindSpot(/* asTenant= */ false)).cause())
        .endsWith("is a view that may leave out rows or values");
  }

  private CatalogEntry entry(String table, String column) throws SQLException {
    return CatalogEntry.of(Dialects.of(connection), table, column);
  }
}
