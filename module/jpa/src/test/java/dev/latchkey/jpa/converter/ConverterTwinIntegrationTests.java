package dev.latchkey.jpa.converter;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.converter.Converters.Cbc;
import dev.latchkey.jpa.converter.Converters.Ecb;
import dev.latchkey.jpa.converter.Converters.Habit;
import dev.latchkey.jpa.converter.Converters.HexGcm;
import dev.latchkey.jpa.converter.Converters.Jasypt;
import dev.latchkey.jpa.converter.Converters.Level;
import dev.latchkey.jpa.converter.Converters.Levels;
import dev.latchkey.jpa.converter.Converters.OldKey;
import dev.latchkey.jpa.converter.Converters.PrefixedGcm;
import dev.latchkey.jpa.converter.Converters.StaticHolder;
import dev.latchkey.jpa.converter.Converters.Transit;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.test.internal.database.MySqlServer;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.envers.AuditReaderFactory;
import org.hibernate.envers.Audited;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Eight converters are replaced, and restored. After each step, the application gives the results
 * of a twin that keeps {@code @Convert}, and no value has reached the database.
 */
class ConverterTwinIntegrationTests {

  private static final List<String> COLUMNS =
      List.of("email", "iban", "note", "phone", "tax", "card", "grade", "scan");
  private static final List<String> INDEXED = List.of("email", "note", "grade");
  private static final List<String> TABLES = List.of("customer", "customer_aud");

  /** The version without Latchkey. */
  @Entity(name = "customer")
  @Audited
  static class Before {
    @Id Long id;

    @Convert(converter = Ecb.class)
    @Column(length = 1500)
    String email;

    @Convert(converter = Cbc.class)
    @Column(length = 1500)
    String iban;

    @Convert(converter = PrefixedGcm.class)
    @Column(length = 1500)
    String note;

    @Convert(converter = HexGcm.class)
    @Column(length = 1500)
    String phone;

    @Convert(converter = Jasypt.class)
    @Column(length = 1500)
    String tax;

    @Convert(converter = Transit.class)
    @Column(length = 1500)
    String card;

    @Convert(converter = Levels.class)
    @Column(length = 1500)
    Level grade;

    @Convert(converter = StaticHolder.class)
    @Column(length = 1500)
    byte[] scan;
  }

  /** The version during the move. */
  @Entity(name = "customer")
  @Audited
  static class Moving {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index"),
        formerly = @Formerly(converter = Ecb.class))
    String email;

    @Encrypted(value = "customers", bindTo = "id", formerly = @Formerly(converter = Cbc.class))
    String iban;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index"),
        formerly = @Formerly(converter = PrefixedGcm.class))
    String note;

    @Encrypted(value = "customers", formerly = @Formerly(converter = HexGcm.class))
    String phone;

    @Encrypted(value = "customers", formerly = @Formerly(converter = Jasypt.class))
    String tax;

    @Encrypted(value = "customers", formerly = @Formerly(converter = Transit.class))
    String card;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index"),
        formerly = @Formerly(converter = Levels.class))
    Level grade;

    @Encrypted(value = "customers", formerly = @Formerly(converter = StaticHolder.class))
    @JdbcTypeCode(SqlTypes.VARCHAR)
    byte[] scan;
  }

  /** The version that knows no converter. */
  @Entity(name = "customer")
  @Audited
  static class After {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;

    @Encrypted(value = "customers", bindTo = "id")
    String iban;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String note;

    @Encrypted("customers")
    String phone;

    @Encrypted("customers")
    String tax;

    @Encrypted("customers")
    String card;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    Level grade;

    @Encrypted("customers")
    @JdbcTypeCode(SqlTypes.VARCHAR)
    byte[] scan;
  }

  @TempDir Path keys;

  private final Wire wire = new Wire();
  private Schema schema;
  private Application twin;
  private long lastId;

  @Test
  void givesTheResultsOfTheTwinOnPostgreSql() {
    moveAndReturn(Database.POSTGRESQL.create(), Database.POSTGRESQL.create(), "bytea");
  }

  @Test
  @Tag("mysql")
  void givesTheResultsOfTheTwinOnMySql() {
    moveAndReturn(mySql("converter_moved"), mySql("converter_twin"), "varbinary(21)");
  }

  static Schema mySql(String name) {
    String url = MySqlServer.shared().url();
    new Schema(url, "root").execute("create database " + name);
    return new Schema(url.replace("/shop", "/" + name), "root");
  }

  private void moveAndReturn(Schema moved, Schema ofTwin, String bytes) {
    StaticHolder.key = Converters.RIGHT;
    schema = moved;
    String create = "spring.jpa.hibernate.ddl-auto=create";
    run(
        version(ofTwin, Before.class).withPropertyValues(create),
        other -> {
          twin = other;
          run(watched(Before.class).withPropertyValues(create), this::changeAndCompare);
          String length = bytes.equals("bytea") ? "" : "(200)";
          Stream.of(schema, ofTwin)
              .forEach(
                  each ->
                      each.execute(
                          "create unique index by_email on customer (email%s)".formatted(length)));
          TABLES.forEach(
              table ->
                  INDEXED.forEach(
                      each ->
                          schema.execute(
                              "alter table %s add %s_index %s".formatted(table, each, bytes))));
          Application.follow(refusal(moving("accept")), schema); // drops the check of the enum
          move();
          goBack();
        });
    assertThat(wire.leaks).isEmpty();
  }

  private void move() {
    inMode(
        "write",
        writing -> {
          run(watched(Before.class), this::changeAndCompare);
          changeAndCompare(writing);
          assertThat(refusal(() -> ids(writing, "note = ?1", "secret note 1")))
              .hasMessageContaining("rows written by PrefixedGcm, which this query could miss");
          assertComplete(writing.reencrypt("customers"));
          assertThat(count("like")).isZero();
          schema.execute("create unique index by_email_index on customer (email_index)");
          inMode(
              "accept",
              accepting -> {
                changeAndCompare(accepting);
                changeAndCompare(writing);
                assertDuplicateIsRefused(accepting);
                assertDuplicateIsRefused(writing);
                assertComplete(accepting.reencrypt("customers"));
                assertThat(count("not like")).isZero();
                compare(accepting);
              });
        });
    run(
        watched(After.class),
        after -> {
          changeAndCompare(after);
          assertDuplicateIsRefused(after);
          assertThat(ids(after, "note = ?1", "secret note 1")).containsExactly(1L);
        });
  }

  private void goBack() {
    inMode(
        "write",
        writing -> {
          changeAndCompare(writing);
          assertComplete(writing.complete("customers", KeyAction.DECRYPT, true));
        });
    assertThat(count("like")).isZero();
    run(watched(Before.class), this::changeAndCompare);
  }

  static void assertComplete(KeysetStatus.Reencryption run) {
    assertThat(run.problem()).isNull();
    assertThat(run.failures()).isEmpty();
    assertThat(run.complete()).isTrue();
  }

  /** Counts the values that are, or are not, like a ciphertext of Latchkey. */
  private long count(String like) {
    return TABLES.stream()
        .flatMap(
            table ->
                COLUMNS.stream()
                    .map(
                        each ->
                            "select count(*) from %s where %s %s 'lk:%%'"
                                .formatted(table, each, like)))
        .mapToLong(query -> Long.parseLong(schema.text(query)))
        .sum();
  }

  private void assertDuplicateIsRefused(Application application) {
    for (long original : List.of(1L, lastId - 1)) {
      for (Application each : List.of(twin, application)) {
        Object duplicate = create(each, 1000);
        new DirectFieldAccessor(duplicate)
            .setPropertyValue("email", "secret%s@x".formatted(original));
        assertThatThrownBy(() -> each.save(duplicate))
            .satisfiesAnyOf(
                ex -> assertThat(ex).isInstanceOf(ConstraintViolationException.class),
                ex -> assertThat(ex).hasCauseInstanceOf(ConstraintViolationException.class));
      }
    }
  }

  private void changeAndCompare(Application application) {
    long id = lastId + 1;
    lastId += 2;
    for (Application each : List.of(twin, application)) {
      each.save(create(each, id));
      Object sparse = BeanUtils.instantiateClass(type(each));
      new DirectFieldAccessor(sparse).setPropertyValue("id", id + 1);
      new DirectFieldAccessor(sparse).setPropertyValue("phone", "");
      each.save(sparse);
      each.inTransaction(
          session -> {
            new DirectFieldAccessor(session.find(type(each), Math.max(2, id - 1)))
                .setPropertyValue("iban", "secret, changed in step " + id);
            session
                .createMutationQuery("update customer set tax = ?1 where email = ?2")
                .setParameter(1, "secret of step " + id)
                .setParameter(2, "secret1@x")
                .executeUpdate();
          });
    }
    compare(application);
  }

  private static Object create(Application application, long id) {
    Object customer = BeanUtils.instantiateClass(type(application));
    DirectFieldAccessor fields = new DirectFieldAccessor(customer);
    fields.setPropertyValue("id", id);
    Stream.of("iban", "note", "phone", "card")
        .forEach(each -> fields.setPropertyValue(each, "secret %s %s".formatted(each, id)));
    fields.setPropertyValue("email", "secret%s@x".formatted(id));
    fields.setPropertyValue("tax", "secret Grüße 😀");
    fields.setPropertyValue("grade", id % 4 == 1 ? Level.SECRET_LOW : Level.SECRET_HIGH);
    fields.setPropertyValue("scan", ("secret" + id).getBytes(UTF_8));
    return customer;
  }

  private void compare(Application application) {
    assertThat(results(application)).isEqualTo(results(twin));
  }

  private List<Object> results(Application application) {
    List<Object> results = new ArrayList<>();
    Class<?> type = type(application);
    application.inTransaction(
        session -> {
          for (long id = 1; id <= lastId; id++) {
            results.add(values(session.find(type, id)));
            var history = AuditReaderFactory.get(session);
            List<String> revisions = new ArrayList<>();
            for (Number revision : history.getRevisions(type, id)) {
              revisions.add(values(history.find(type, id, revision)).toString());
            }
            Collections.sort(revisions); // each instance has its own range of revision numbers
            results.add(revisions);
          }
        });
    for (long id = 1; id <= lastId; id++) {
      results.add(ids(application, "email = ?1", "secret%s@x".formatted(id)));
    }
    results.add(ids(application, "email <> ?1", "secret1@x"));
    results.add(ids(application, "email in ?1", List.of("secret1@x", "secret3@x", "secret@y")));
    results.add(ids(application, "email is null or grade = ?1", Level.SECRET_HIGH));
    assertThat(results).contains(List.of(1L));
    return results;
  }

  private static List<String> values(Object customer) {
    return COLUMNS.stream()
        .map(new DirectFieldAccessor(customer)::getPropertyValue)
        .map(each -> each instanceof byte[] bytes ? new String(bytes, UTF_8) : String.valueOf(each))
        .toList();
  }

  private static List<Long> ids(Application application, String condition, Object argument) {
    String query = "select id from customer where %s order by id".formatted(condition);
    return application
        .factory()
        .fromTransaction(
            session -> session.createQuery(query, Long.class).setParameter(1, argument).list());
  }

  private static Class<?> type(Application application) {
    return application.factory().getMetamodel().entity("customer").getJavaType();
  }

  private void inMode(String mode, Consumer<Application> test) {
    run(moving(mode), test);
  }

  private ApplicationContextRunner moving(String mode) {
    return watched(Moving.class)
        .withPropertyValues(
            COLUMNS.stream()
                .map(each -> "latchkey.fields.plaintext.customer.%s=%s".formatted(each, mode))
                .toArray(String[]::new));
  }

  private ApplicationContextRunner watched(Class<?> entity) {
    return version(schema, entity)
        .withInitializer(context -> context.getBeanFactory().addBeanPostProcessor(wire));
  }

  private ApplicationContextRunner version(Schema database, Class<?> entity) {
    return Application.version(database, keys, entity)
        .withBean(OldKey.class, () -> Converters.RIGHT)
        .withBean(Habit.class, () -> Habit.THROWS);
  }
}
