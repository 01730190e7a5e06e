package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.hibernate.annotations.NaturalId;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The next column and the twins of unique keys, in schemas that Hibernate generates. */
class NextColumnSchemaIntegrationTests {

  @TempDir Path keys;

  @Entity(name = "Client")
  @Table(
      uniqueConstraints = {
        @UniqueConstraint(
            name = "\"One Code\"",
            columnNames = {"shop", "code"}),
        @UniqueConstraint(columnNames = {"code", "zip"}),
        @UniqueConstraint(columnNames = {"shop", "seat"})
      },
      indexes = @Index(name = "one_card", columnList = "zip, card", unique = true))
  static class Client {
    @Id Long id;
    String shop;
    String seat;

    @Column(unique = true)
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", nextColumn = "code_next"))
    String code;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", nextColumn = "zip_next"))
    String zip;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "cards", nextColumn = "card_next"))
    String card;

    @NaturalId
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "login_next"))
    String login;
  }

  @Entity(name = "Guest")
  static class Guest {
    @Id Long id;

    @Column(unique = true)
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "guests"))
    String email;

    @Column(unique = true)
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "guests"))
    String phone;
  }

  @Entity(name = "Party")
  @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
  static class Party {
    @Id Long id = 1L;

    @Column(unique = true)
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email = "a";
  }

  @Entity(name = "Firm")
  static class Firm extends Party {}

  @Entity(name = "Party")
  static class EarlierParty {
    @Id Long id = 1L;

    @Column(unique = true)
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "a";
  }

  private ApplicationContextRunner version(Schema schema, String action, Class<?>... entities) {
    return Application.version(schema, keys, entities)
        .withPropertyValues(
            "latchkey.keysets.cards.template=HMAC_SHA256_PRF",
            "latchkey.keysets.guests.template=HMAC_SHA256_PRF",
            "spring.jpa.hibernate.ddl-auto=" + action,
            "spring.jpa.properties.hibernate.hbm2ddl.halt_on_error=true");
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void givesEachUniqueKeyItsTwins(Database database) throws SQLException {
    Schema schema = database.create();
    run(
        version(schema, "create-only", Client.class, Guest.class, Party.class, Firm.class),
        application -> {});

    assertThat(uniqueKeys(schema, "client"))
        .containsExactlyInAnyOrder(
            "id",
            "shop seat",
            "email_index",
            "email_next",
            "login_index",
            "login_next",
            "shop code_index",
            "shop code_next",
            "code_index zip_index",
            "code_next zip_next",
            "zip_index card_index",
            "zip_index card_next",
            "zip_next card_index",
            "zip_next card_next");
    assertThat(uniqueKeys(schema, "guest"))
        .as("without a next column")
        .containsExactlyInAnyOrder("id", "email_index", "phone_index");
    for (String table : List.of("party", "firm")) {
      assertThat(uniqueKeys(schema, table))
          .containsExactlyInAnyOrder("id", "email_index", "email_next");
    }
    if (database == Database.POSTGRESQL) {
      assertThat(
              schema
                  .jdbc()
                  .sql(
                      "select indexdef from pg_indexes where schemaname = current_schema and tablename <> 'guest'"
                          + " and indexdef ~ 'UNIQUE.*_(index|next)'")
                  .query(String.class)
                  .list())
          .allMatch(each -> each.endsWith("IS NOT NULL)"))
          .anyMatch(each -> each.contains("\"One Code\""))
          .anyMatch(each -> each.contains("\"One Code_next\""));
    }
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(names = "H2")
  void givesEachUniqueKeyItsTwinsOnH2(Database database) throws SQLException {
    givesEachUniqueKeyItsTwins(database);
  }

  @Test
  void isAddedToAnExistingTableOnPostgreSql() throws SQLException {
    isAddedToAnExistingTable(Database.POSTGRESQL);
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(names = {"H2", "MARIADB"})
  void isAddedToAnExistingTable(Database database) throws SQLException {
    Schema schema = database.create();
    run(version(schema, "update", EarlierParty.class), it -> it.save(new EarlierParty()));
    assertThat(uniqueKeys(schema, "party")).containsExactlyInAnyOrder("id", "email_index");

    run(version(schema, "update", Party.class), it -> it.awaitReencryption("index"));
    List<String> added = uniqueKeys(schema, "party");
    assertThat(added).containsExactlyInAnyOrder("id", "email_index", "email_next");
    run(version(schema, "update", Party.class), application -> {});
    assertThat(uniqueKeys(schema, "party")).isEqualTo(added);

    run(
        version(schema, "validate", Party.class),
        application -> {
          schema.execute("update party set email_index = null");
          Party duplicate = new Party();
          duplicate.id = 2L;
          assertThatThrownBy(() -> application.save(duplicate))
              .hasCauseInstanceOf(ConstraintViolationException.class);
        });
  }

  /** The columns of each unique key, as the driver reports them. */
  private static List<String> uniqueKeys(Schema schema, String table) throws SQLException {
    Map<String, String> byName = new TreeMap<>();
    try (Connection connection = DriverManager.getConnection(schema.url(), schema.user(), "")) {
      DatabaseMetaData catalog = connection.getMetaData();
      String name = catalog.storesUpperCaseIdentifiers() ? table.toUpperCase(Locale.ROOT) : table;
      try (ResultSet parts =
          catalog.getIndexInfo(connection.getCatalog(), connection.getSchema(), name, true, true)) {
        while (parts.next()) {
          byName.merge(
              parts.getString("INDEX_NAME"),
              parts.getString("COLUMN_NAME").toLowerCase(Locale.ROOT),
              (before, part) -> before + " " + part);
        }
      }
    }
    return List.copyOf(byName.values());
  }
}
