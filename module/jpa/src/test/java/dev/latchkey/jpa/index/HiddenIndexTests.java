package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.SecondaryTable;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import jakarta.persistence.Version;
import jakarta.persistence.metamodel.Attribute;
import java.time.Instant;
import java.util.List;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.SQLInsert;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The column of an index that no attribute maps. */
class HiddenIndexTests {

  private static ApplicationContextRunner with(Class<?>... entities) {
    return Entities.with(entities)
        .withPropertyValues("latchkey.keysets.index.template=HMAC_SHA256_PRF");
  }

  @Embeddable
  record Phone(
      String kind,
      @Encrypted(value = "customers", index = @BlindIndex(keyset = "index")) String line) {}

  @Entity(name = "Client")
  @DynamicUpdate
  @Table(
      uniqueConstraints =
          @UniqueConstraint(
              name = "one_code",
              columnNames = {"shop", "code"}),
      indexes = @Index(name = "by_line", columnList = "line"))
  @SecondaryTable(name = "client_tax")
  static class Client {
    @Id Long id = 1L;
    @Version int version;
    String shop = "north";

    @Column(unique = true)
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "a@example.com";

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", column = "codeHash"))
    String code = "c";

    @Column(table = "client_tax", name = "\"Tax\"")
    @Encrypted(value = "customers", bindTo = "id", index = @BlindIndex(keyset = "index"))
    String tax = "t";

    @CreationTimestamp
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    Instant created;

    Phone phone = new Phone("home", "555");
  }

  private static <T> List<T> select(String sql, Class<T> type, Application application) {
    return application.context().getBean(JdbcClient.class).sql(sql).query(type).list();
  }

  private static void assertIndex(String sql, Object value, Application application) {
    assertThat(select(sql, byte[].class, application).get(0))
        .as(sql)
        .isEqualTo(
            value == null
                ? null
                : application.context().getBean(BlindIndexes.class).of("index").toStore(value));
  }

  @Test
  void isWrittenWithItsValueAndOnlyThen() {
    run(
        with(Client.class),
        application -> {
          Client saved = new Client();
          application.save(saved);
          assertIndex("select email_index from client", "a@example.com", application);
          assertIndex("select code_hash from client", "c", application);
          assertIndex("select line_index from client", "555", application);
          assertIndex("select created_index from client", saved.created, application);
          assertIndex("select \"Tax_index\" from client_tax", "t", application);

          application.inTransaction(
              session -> {
                session.merge(saved);
                assertThat(session.isDirty()).isFalse();
              });
          assertThat(application.find(Client.class, 1L).version).isZero();

          application.inTransaction(
              session -> {
                Client loaded = session.find(Client.class, 1L);
                loaded.email = "b@example.com";
                loaded.phone = null;
                loaded.tax = "u";
              });
          assertIndex("select email_index from client", "b@example.com", application);
          assertIndex("select code_hash from client", "c", application);
          assertIndex("select line_index from client", null, application);
          assertIndex("select \"Tax_index\" from client_tax", "u", application);
          assertThat(application.factory().getMetamodel().entity(Client.class).getAttributes())
              .map(Attribute::getName)
              .containsExactlyInAnyOrder(
                  "id", "version", "shop", "email", "code", "tax", "created", "phone");
        });
  }

  @Test
  void getsTheConstraintsOfItsValueAndADatabaseIndex() {
    run(
        with(Client.class),
        application -> {
          application.save(new Client());
          Client other = new Client();
          other.id = 2L;
          other.shop = "south";
          assertThatThrownBy(() -> application.save(other))
              .hasCauseInstanceOf(ConstraintViolationException.class);
          other.shop = "north";
          other.email = "b@example.com";
          assertThatThrownBy(() -> application.save(other))
              .hasCauseInstanceOf(ConstraintViolationException.class)
              .hasMessageContaining("ONE_CODE");
          other.shop = "south";
          application.save(other);

          assertThat(
                  select(
                      "select column_name from information_schema.index_columns where"
                          + " ordinal_position = 1 and table_name like 'CLIENT%'",
                      String.class, application))
              .contains("EMAIL_INDEX", "CODE_HASH", "LINE_INDEX", "CREATED_INDEX", "Tax_index")
              .doesNotContain("EMAIL", "LINE")
              .containsOnlyOnce("LINE_INDEX", "EMAIL_INDEX");
        });
  }

  @Entity
  static class Leftover {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;

    byte[] emailIndex;
  }

  @Entity
  @SQLInsert(sql = "insert into handwritten (email, id) values (?, ?)")
  static class Handwritten {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;
  }

  @Test
  void failsStartupWhenItsColumnCannotBeWritten() {
    assertThat(refusal(with(Leftover.class)))
        .hasMessageContaining("cannot be indexed: another attribute has the column email_index");
    assertThat(refusal(with(Handwritten.class)))
        .hasMessageContaining("cannot be indexed: @SQLInsert or @SQLUpdate does not write");
  }
}
