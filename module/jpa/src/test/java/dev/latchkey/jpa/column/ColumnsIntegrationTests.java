package dev.latchkey.jpa.column;

import static dev.latchkey.fields.annotation.Plaintext.ACCEPT;
import static dev.latchkey.jpa.Application.follow;
import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.Entities;
import dev.latchkey.reencryption.Tenants;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import jakarta.validation.constraints.Size;
import java.nio.file.Path;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.DynamicInsert;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.envers.Audited;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.DataAccessException;

/** Columns that cannot store a ciphertext, and the statements that alter them. */
@ExtendWith(OutputCaptureExtension.class)
class ColumnsIntegrationTests {

  private static final String CREATE = "spring.jpa.hibernate.ddl-auto=create-only";

  @TempDir Path keys;

  @Entity(name = "Memo")
  @DynamicUpdate
  static class Memo {
    @Id Long id;
    String title;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    String body;

    static Memo of(long id, String body) {
      Memo memo = new Memo();
      memo.id = id;
      memo.body = body;
      return memo;
    }
  }

  private static Schema memos(Database database, String body) {
    return database
        .create()
        .execute(
            "create table memo (id bigint primary key, title varchar(9), body %s)".formatted(body));
  }

  @ParameterizedTest
  @EnumSource
  void writesNoCiphertextThatDoesNotFit(Database database) {
    String text = "x".repeat(200);
    Schema schema =
        memos(database, "varchar(255) not null")
            .execute("insert into memo values (1, null, '%s'), (2, null, 'short')".formatted(text));
    run(
        version(schema, keys, Memo.class),
        application -> {
          assertThat(application.reencrypt("customers"))
              .extracting("complete", "reencrypted", "failed")
              .containsExactly(true, 1L, 1L);
          application.inTransaction(session -> session.find(Memo.class, 1L).title = "other");
          assertThat(application.find(Memo.class, 1L).body).isEqualTo(text);
          application.save(Memo.of(3, "x".repeat(156)));

          assertThat(
                  refusal(
                      () ->
                          application.inTransaction(
                              session -> session.find(Memo.class, 2L).body = "x".repeat(157))))
              .hasMessageContaining("Memo.body cannot be saved: its ciphertext has 259 characters")
              .hasMessageContaining("memo.body");
          follow(refusal(() -> application.save(Memo.of(4, text))), schema);

          application.save(Memo.of(4, text));
          assertThat(application.reencrypt("customers").failed()).isZero();
          assertThat(application.find(Memo.class, 1L).body).isEqualTo(text);
          assertThat(application.find(Memo.class, 2L).body).isEqualTo("short");
          assertThat(application.find(Memo.class, 4L).body).isEqualTo(text);
        });
    assertThatExceptionOfType(DataAccessException.class)
        .as("not null remains")
        .isThrownBy(() -> schema.execute("insert into memo values (9, null, null)"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          POSTGRESQL | varchar(20) default 'NEW' check (body ~ '^[A-Z]+$') | has room for 20 characters
          H2         | enum('OLD', 'NEW')                                  | which cannot store
          MARIADB    | varchar(255) check (body in ('OLD', 'NEW'))         | has a check constraint
          LENIENT_MARIADB | enum('OLD', 'NEW') not null comment 'it''s'    | which cannot store
          """)
  void printsStatementsThatMakeAColumnSuitable(Database database, String column, String problem) {
    Schema schema = memos(database, column).execute("insert into memo values (1, null, 'OLD')");
    ApplicationContextRunner version = version(schema, keys, Memo.class);

    LatchkeyException refusal = refusal(version);
    assertThat(refusal).hasMessageContainingAll("memo.body", "Memo.body", problem);
    follow(refusal, schema);

    run(
        version,
        application -> {
          application.save(Memo.of(2, "NEW"));
          assertThat(application.reencrypt("customers").reencrypted()).isOne();
          assertThat(application.find(Memo.class, 1L).body).isEqualTo("OLD");
          assertThat(application.find(Memo.class, 2L).body).isEqualTo("NEW");
        });
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          POSTGRESQL | varchar(255) check (body in ('OLD', 'NEW'))         | has a check constraint
          H2         | varchar(255) check (body regexp '^[A-Z]{3}$')      | has a check constraint
          MARIADB    | text, constraint known check (body in ('OLD'))      | has a check constraint
          """)
  void printsStatementsForFurtherCheckConstraints(
      Database database, String column, String problem) {
    printsStatementsThatMakeAColumnSuitable(database, column, problem);
  }

  @Test
  void replacesADomainWhoseConstraintRejectsCiphertexts() {
    Schema schema =
        Database.POSTGRESQL
            .create()
            .execute(
                "create domain email as text check (value like '%@%')",
                "create table memo (id bigint primary key, title text, body email)");
    ApplicationContextRunner version = version(schema, keys, Memo.class);

    follow(refusal(version), schema);

    run(version, application -> application.save(Memo.of(1, "a@b.c")));
    assertThat(schema.text("select body from memo")).startsWith("lk:");
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void refusesAColumnToWhichAForeignKeyRefers(Database database) {
    Schema schema =
        memos(database, "varchar(255) unique")
            .execute(
                "create table copy (body varchar(255),"
                    + " foreign key (body) references memo (body) on update set null)",
                "insert into memo values (1, null, 'text')",
                "insert into copy values ('text')");
    ApplicationContextRunner version = version(schema, keys, Memo.class);

    LatchkeyException refusal = refusal(version);
    assertThat(refusal).hasMessageContaining("has a foreign key that refers to it");
    follow(refusal, schema);
    assertThat(refusal(version)).hasMessageContaining("Column memo.body has a unique constraint");
    run(version.withPropertyValues("latchkey.fields.plaintext.memo.body=write"), recording -> {});

    run(
        version,
        application -> assertThat(application.reencrypt("customers").reencrypted()).isOne());
    assertThat(schema.text("select body from copy")).isEqualTo("text");
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(names = "H2")
  void refusesAColumnToWhichAForeignKeyRefersOnH2(Database database) {
    refusesAColumnToWhichAForeignKeyRefers(database);
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void keepsAForeignKeyThatFollowsTheCiphertext(Database database, CapturedOutput output) {
    Schema schema =
        memos(database, "varchar(255) unique")
            .execute(
                "create table copy (body varchar(255),"
                    + " foreign key (body) references memo (body) on update cascade)",
                "insert into memo values (1, null, 'text')",
                "insert into copy values ('text')");
    run( // records the column, whose unique key has to stay
        version(schema, keys, Memo.class)
            .withPropertyValues("latchkey.fields.plaintext.memo.body=write"),
        application -> {});

    run(
        version(schema, keys, Memo.class),
        application -> {
          application.endKey("customers");
          application.inTransaction(session -> session.find(Memo.class, 1L).body = "other");
        });

    assertThat(schema.text("select c.body from copy c join memo m on m.body = c.body"))
        .startsWith("lk:");
    assertThat(output).contains("Column memo.body is used by a foreign key that copies it");
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(names = "H2")
  void keepsAForeignKeyThatFollowsTheCiphertextOnH2(Database database, CapturedOutput output) {
    keepsAForeignKeyThatFollowsTheCiphertext(database, output);
  }

  @Entity(name = "Memo")
  static class Foreign {
    @Id Long id;

    @Column(name = "Ärger")
    @Encrypted("customers")
    String trouble;
  }

  @Test
  void findsANameAndAnIndexAsTheJobDoes(CapturedOutput output) {
    Schema schema =
        memos(Database.POSTGRESQL, "text, Ärger varchar(60)")
            .execute("create unique index on memo (lower(Ärger))");

    LatchkeyException refusal =
        refusal(
            version(schema, keys, Foreign.class)
                .withPropertyValues(
                    "spring.jpa.hibernate.naming.physical-strategy="
                        + "org.hibernate.boot.model.naming.PhysicalNamingStrategyStandardImpl"));

    assertThat(refusal).hasMessageContaining("Memo.Ärger has a unique constraint");
    assertThat(output).contains("Memo.Ärger is a character varying(60)");
  }

  @Entity(name = "Memo")
  static class UuidAsText {
    @Id Long id;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    UUID body;
  }

  @Entity(name = "Memo")
  static class UuidAsBytes {
    @Id Long id;

    @JdbcTypeCode(SqlTypes.VARBINARY)
    @Encrypted(value = "customers", plaintext = ACCEPT)
    UUID body;
  }

  @Test
  void neverConvertsBytesToText() {
    Schema schema =
        memos(Database.LENIENT_MARIADB, "binary(16)")
            .execute("insert into memo values (1, null, x'a0eebc999c0b4ef8bb6d6bb9bd380a11')");

    LatchkeyException refusal = refusal(version(schema, keys, UuidAsText.class));
    assertThat(refusal).hasMessageContaining("@JdbcTypeCode(SqlTypes.VARBINARY)");
    follow(refusal, schema);

    run(
        version(schema, keys, UuidAsText.class),
        application -> assertThat(application.reencrypt("customers").failed()).isOne());
    run(
        version(schema, keys, UuidAsBytes.class),
        application -> {
          assertThat(application.reencrypt("customers").reencrypted()).isOne();
          assertThat(application.find(UuidAsBytes.class, 1L).body)
              .hasToString("a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11");
        });
  }

  @Entity(name = "Contact")
  static class Contact {
    @Id String kind;
    @Id Long person;

    @Encrypted(value = "customers", plaintext = ACCEPT)
    String body;
  }

  @Test
  void reachesAllRowsWithAnEnumInTheirIdAndKeepsTheirTimestamps() {
    Schema schema =
        Database.MARIADB
            .create()
            .execute(
                "create table contact (kind enum('PHONE', 'POST', 'EMAIL'), person bigint, body text,"
                    + " changed datetime default '2020-01-01' on update current_timestamp,"
                    + " primary key (kind, person))",
                "insert into contact (kind, person, body)"
                    + " select kinds.seq, seq_1_to_300.seq, 'text' from seq_1_to_3 kinds, seq_1_to_300");

    run(
        version(schema, keys, Contact.class),
        application -> assertThat(application.reencrypt("customers").reencrypted()).isEqualTo(900));

    assertThat(schema.text("select count(*) from contact where body not like 'lk:%'"))
        .isEqualTo("0");
    assertThat(schema.text("select year(max(changed)) from contact")).isEqualTo("2020");
  }

  @Test
  void printsTheStatementBeforeHibernateValidatesTheSchema() {
    Schema schema = memos(Database.POSTGRESQL, "jsonb");
    ApplicationContextRunner version =
        version(schema, keys, Memo.class)
            .withPropertyValues("spring.jpa.hibernate.ddl-auto=validate");

    follow(refusal(version), schema);

    run(version, application -> application.save(Memo.of(1, "text")));
    assertThat(schema.text("select body from memo")).startsWith("lk:");
  }

  @ParameterizedTest
  @EnumSource(names = {"H2", "POSTGRESQL", "MARIADB"})
  void startsWithConstraintsThatCiphertextsSatisfy(Database database, CapturedOutput output) {
    Schema schema =
        memos(
            database, "varchar(60) check (length(body) > 0), check (title is null or body <> '')");

    run(
        version(schema, keys, Memo.class),
        application -> application.save(Memo.of(1, "123456789")));

    assertThat(output).contains("with room for 9 bytes of the plaintext of");
  }

  @Entity(name = "Memo")
  static class LargeMemo {
    @Id Long id;

    @Lob
    @Encrypted(value = "customers", plaintext = ACCEPT)
    String body;
  }

  /** In a column of text, the numbers are what an earlier {@code alter table} has left. */
  @ParameterizedTest
  @CsvSource({"oid, which cannot store", "varchar(255), contains the numbers of large objects"})
  void movesLargeObjectsIntoTheColumn(String type, String problem) {
    Schema schema =
        memos(Database.POSTGRESQL, type)
            .execute("insert into memo values (1, null, lo_from_bytea(0, 'a long secret'))");
    String number = schema.text("select body from memo");
    ApplicationContextRunner version = version(schema, keys, LargeMemo.class);

    LatchkeyException refusal = refusal(version);
    assertThat(refusal).hasMessageContaining(problem);
    follow(refusal, schema);

    run(
        version,
        application -> {
          assertThat(application.reencrypt("customers").reencrypted()).isOne();
          assertThat(application.find(LargeMemo.class, 1L).body).isEqualTo("a long secret");
          schema.execute("insert into memo values (2, null, lo_from_bytea(0, 'later'))");
          assertThat(application.reencrypt("customers").failed()).isOne();
        });
    assertThat(schema.text("select count(*) from pg_largeobject where loid = " + number))
        .isEqualTo("0");
  }

  @Test
  void asksTheTenantWhetherANumberIsALargeObject() {
    Schema tenant =
        memos(Database.POSTGRESQL, "text")
            .execute("insert into memo values (1, null, '42'), (2, null, lo_from_bytea(0, 'a'))");
    String number = tenant.text("select body from memo where id = 2");
    Tenants tenants =
        Tenants.perTransaction(
            () -> List.of(tenant.text("select current_schema")),
            (name, connection) -> {
              try (Statement select = connection.createStatement()) {
                select.execute("set local search_path to " + name);
              }
            });

    run(
        version(Database.POSTGRESQL.create(), keys, LargeMemo.class)
            .withBean(Tenants.class, () -> tenants),
        application -> assertThat(application.reencrypt("customers").failed()).isOne());

    assertThat(tenant.text("select body from memo where id = 1")).startsWith("lk:");
    assertThat(tenant.text("select body from memo where id = 2")).isEqualTo(number);
  }

  @Embeddable
  static class Street {
    @Encrypted("customers")
    String street;
  }

  @Entity(name = "Letter")
  @Audited
  static class Letter {
    @Id Long id = 1L;

    @Size(max = 200)
    @Encrypted("customers")
    String subject = "漢".repeat(200);

    @Size(max = 600)
    @Encrypted(value = "customers", bindTo = "id")
    String summary = "漢".repeat(600);

    @Column(length = 1000)
    @Encrypted("customers")
    String body = "😀".repeat(1000);

    @Column(length = 1000)
    @Encrypted("customers")
    byte[] scan = new byte[1000];

    @Column(length = 2500)
    @Encrypted("customers")
    String appendix = "漢".repeat(2500);

    @JdbcTypeCode(SqlTypes.CHAR)
    @Encrypted("customers")
    String code = "short";

    @JdbcTypeCode(SqlTypes.CLOB)
    @Encrypted("customers")
    String archive = "漢".repeat(30_000);

    @JdbcTypeCode(SqlTypes.JSON)
    @Encrypted("customers")
    Map<String, String> details = Map.of("text", "漢".repeat(3_000));

    Street address = new Street();
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void createsColumnsForEveryValueOfTheDeclaredLength(Database database, CapturedOutput output) {
    Letter letter = new Letter();
    letter.address.street = "漢".repeat(255);
    run(
        version(database.create(), keys, Letter.class).withPropertyValues(CREATE),
        application -> {
          application.save(letter);
          application.endKey("customers");
          assertThat(application.find(Letter.class, 1L))
              .usingRecursiveComparison()
              .isEqualTo(letter);
        });
    assertThat(output).doesNotContain("Other values are refused");
  }

  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(names = "H2")
  void createsColumnsForEveryValueOfTheDeclaredLengthOnH2(
      Database database, CapturedOutput output) {
    createsColumnsForEveryValueOfTheDeclaredLength(database, output);
  }

  @Entity(name = "Ticket")
  @DynamicInsert
  static class Ticket {
    @Id Long id = 1L;

    @ColumnDefault("'unknown'")
    @Encrypted("customers")
    String holder;
  }

  @ParameterizedTest
  @EnumSource(names = {"H2", "POSTGRESQL", "MARIADB"})
  void refusesAnInsertThatWouldStoreThePlaintextOfADefault(
      Database database, CapturedOutput output) {
    Schema schema = database.create();
    run(
        version(schema, keys, Ticket.class).withPropertyValues(CREATE),
        application -> {
          assertThat(output).contains("Column ticket.holder has a default");
          Ticket named = new Ticket();
          named.id = 2L;
          named.holder = "Alice";
          application.save(named);

          LatchkeyException refusal = refusal(() -> application.save(new Ticket()));
          assertThat(refusal).hasMessageContaining("Ticket.holder cannot be saved: it is null");
          follow(refusal, schema);

          application.save(new Ticket());
          assertThat(application.find(Ticket.class, 1L).holder).isNull();
        });
  }

  @Entity(name = "Memo")
  static class IndexedMemo {
    @Id Long id = 1L;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "hash", keyset = "index"))
    String body = "text";

    byte[] hash;
  }

  @Test
  void refusesAColumnThatWouldPadAnIndex() {
    Schema schema = memos(Database.LENIENT_MARIADB, "text, hash binary(32)");
    ApplicationContextRunner version = version(schema, keys, IndexedMemo.class);

    follow(refusal(version), schema);

    run(version, application -> application.save(new IndexedMemo()));
    assertThat(schema.text("select length(hash) from memo")).isEqualTo("21");
  }

  @Entity(name = "Memo")
  static class TransformedMemo {
    @Id Long id;

    @ColumnTransformer(write = "upper(?)")
    @Encrypted("customers")
    String body;
  }

  @Test
  void refusesAnExpressionThatChangesTheCiphertext() {
    assertThat(refusal(Entities.with(TransformedMemo.class)))
        .hasMessageContaining("body cannot be encrypted: @ColumnTransformer");
  }
}
