package dev.latchkey.jpa.rows;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.reencryption.Progress;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionSource;
import dev.latchkey.test.internal.database.MySqlServer;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** A job writes the attributes and indexes of a row together, with the results of separate runs. */
class SeveralColumnsIntegrationTests {

  private static final int ROWS = 100;

  private static final List<String> ORDER =
      List.of("address", "email_index", "email_next", "email", "name_index", "name");

  /** A statement that runs between reading the first batch and writing it. */
  private final AtomicReference<String> meanwhile = new AtomicReference<>();

  @TempDir Path keys;

  private Schema schema;
  private String[] settings = {};

  @Entity(name = "person")
  static class Person {
    @Id Long id;

    @Encrypted(value = "customers", plaintext = Plaintext.ACCEPT)
    String address;

    @Encrypted(
        value = "customers",
        plaintext = Plaintext.ACCEPT,
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"))
    String email;

    @Encrypted(
        value = "customers",
        plaintext = Plaintext.ACCEPT,
        bindTo = "id",
        index = @BlindIndex(keyset = "index"))
    String name;
  }

  @Entity(name = "person")
  static class PlainPerson {
    @Id Long id;

    @Encrypted(value = "customers", plaintext = Plaintext.WRITE)
    String address;

    @Encrypted(value = "customers", plaintext = Plaintext.WRITE)
    String email;

    @Encrypted(value = "customers", plaintext = Plaintext.WRITE, bindTo = "id")
    String name;
  }

  private record Result(long read, long changed, List<String> failed, List<?> rows) {}

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void encryptsRotatesAndDecryptsWithOneWriteEach(Database database) {
    encryptRotateAndDecrypt(database.create());
  }

  @Test
  @Tag("mysql")
  void encryptsRotatesAndDecryptsWithOneWriteEachOnMySql() {
    String url = MySqlServer.shared().url();
    new Schema(url, "root").execute("create database several_columns");
    encryptRotateAndDecrypt(new Schema(url.replace("/shop", "/several_columns"), "root"));
  }

  private void encryptRotateAndDecrypt(Schema empty) {
    create(empty);
    run(
        Person.class,
        application -> {
          schema.execute(
              "alter table person add check (id <> 1011 or name_index is null)",
              "alter table person add check (id <> 1013 or email_next is null)");
          Result disturbed =
              compare(
                  application,
                  () -> {
                    schema.execute(
                        "update person set email = 'e1' where id = 97",
                        "update person set id = 1011 where id = 11",
                        "update person set id = 1013 where id = 13");
                    meanwhile.set("update person set name = 'new' where id = 2");
                  });
          assertThat(disturbed.failed())
              .contains(
                  "97 email_index", "97 email", "1011 name_index", "1011 name", "1013 email_next");
          assertThat(application.find(Person.class, 2L).name).isEqualTo("new");

          seed();
          schema.execute("update person set email = 'e3' where id = 4"); // only 4 has an address
          assertThat(application.reencrypt("customers").rows().failed()).isOne();
          assertThat(count("person where email = 'e3' and email_index is null")).isOne();

          Result ordinary = compare(application, () -> {});
          assertThat(ordinary.failed()).isEmpty();
          // where unique indexes lock gaps, each is written alone, and then its value
          assertThat(takeMostWrites()).isEqualTo(isPostgres() ? 1 : 4);

          application.endKey("customers");
          assertThat(takeMostWrites()).isOne();
          assertThat(rows(application)).isEqualTo(ordinary.rows());

          reencryptBesideALockedRow(application);
          assertThat(rows(application)).isEqualTo(ordinary.rows());
        });
    run(PlainPerson.class, it -> it.complete("customers", KeyAction.DECRYPT, true));

    assertThat(takeMostWrites()).isOne();
    assertThat(
            count(
                "person where address <> concat('a', id) or email <> concat('e', id) or name <> concat('n', id)"))
        .isZero();
  }

  @Test
  void takesTheStepsOfAUniqueIndexWithOneWriteEach() {
    create(Database.POSTGRESQL.create());
    settings =
        new String[] {
          "latchkey.refresh.interval=200ms", "latchkey.keysets.index.rotation.propagation=1ms"
        };
    run(
        Person.class,
        application -> {
          seed();
          application.reencrypt("customers");
          assertThat(takeMostWrites()).isOne();
          long old = application.keyset("index").status().metadata().active().id();
          String withOldKey =
              "person where '%08x' in (%s)"
                  .formatted(
                      old,
                      Stream.of("email_index", "email_next", "name_index")
                          .map("encode(substr(%s, 2, 4), 'hex')"::formatted)
                          .collect(joining(", ")));
          assertThat(count(withOldKey)).isPositive();

          application.keyset("index").perform(KeyAction.ROTATE, null, false, "operator");
          await().atMost(Duration.ofMinutes(1)).until(() -> count(withOldKey) == 0);

          assertThat(takeMostWrites()).isOne();
          assertThat(separately(application).changed()).isZero();
          application.inTransaction(
              session ->
                  assertThat(
                          session
                              .createSelectionQuery(
                                  "from person where email = ?1 and name = ?2", Person.class)
                              .setParameter(1, "e97")
                              .setParameter(2, "n97")
                              .list())
                      .hasSize(1));
        });
  }

  private void reencryptBesideALockedRow(Application application) {
    long old = application.rotate("customers");
    application.inTransaction(
        session -> {
          session
              .createNativeQuery("select id from person where id = 2 for update", Long.class)
              .list();
          application.keyset("customers").perform(KeyAction.REENCRYPT, null, false, "operator");
          await().atMost(Duration.ofMinutes(1)).until(() -> count("history") > 0);
        });
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> application.keyset("customers").status().reencryption().complete());
    application.destroy("customers", old);
    schema.execute("delete from history where id = 2");
    assertThat(takeMostWrites()).isOne();
  }

  private Result compare(Application application, Runnable preparation) {
    seed();
    preparation.run();
    Result expected = separately(application);
    seed();
    preparation.run();

    KeysetStatus.Reencryption job = application.reencrypt("customers");

    List<String> failed =
        job.failures().stream()
            .map(it -> it.id() + " " + it.data().replaceAll(".*\\.", ""))
            .toList();
    assertThat(new Result(job.read(), job.reencrypted(), failed, rows(application)))
        .isEqualTo(expected);
    assertThat(count("history where lost")).as("ciphertexts without an index").isZero();
    return expected;
  }

  private Result separately(Application application) {
    long read = 0;
    long changed = 0;
    List<String> failed = new ArrayList<>();
    for (String column : ORDER) {
      Reencryption<?> data =
          application.context().getBean(ReencryptionSource.class).reencryptions().stream()
              .filter(it -> it.what().endsWith("." + column))
              .findFirst()
              .orElseThrow();
      Progress<?> end =
          data.run(text -> failed.add(text.replaceAll(".*?ID (\\d+) .*", "$1 " + column)));
      read += end.read();
      changed += end.reencrypted();
    }
    return new Result(read, changed, failed, rows(application));
  }

  /** The values as the application reads them, which of them are encrypted, and their indexes. */
  private List<?> rows(Application application) {
    List<String> rows = new ArrayList<>();
    application.inTransaction(
        session ->
            session
                .createSelectionQuery("from person order by id", Person.class)
                .setReadOnly(true)
                .list()
                .forEach(it -> rows.add(it.address + it.email + it.name)));
    schema
        .jdbc()
        .sql(
            "select left(address, 3) a, left(email, 3) e, left(name, 3) n, email_index, email_next, name_index from person order by id")
        .query()
        .listOfRows()
        .forEach(row -> rows.add(Arrays.deepToString(row.values().toArray())));
    return rows;
  }

  private void create(Schema empty) {
    schema = empty;
    String record =
        "insert into history values (new.id, new.email like 'lk:%' and new.email_index is null"
            + " or new.name like 'lk:%' and new.name_index is null)";
    String trigger = "create trigger recording after update on person for each row ";
    schema.execute(
        """
        create table person (id bigint primary key, address text, email text, name text,
          email_index %1$s unique, email_next %1$s unique, name_index %1$s)
        """
            .formatted(isPostgres() ? "bytea" : "varbinary(21)"),
        "create table history (id bigint, lost boolean)",
        isPostgres()
            ? "create function recording() returns trigger language plpgsql as $$ begin %s; return null; end $$; %s execute function recording()"
                .formatted(record, trigger)
            : trigger + record);
  }

  private void seed() {
    schema.execute(
        "delete from person",
        "delete from history",
        "insert into person (id, address, email, name) values "
            + IntStream.rangeClosed(1, ROWS)
                .mapToObj(
                    id ->
                        "(%s, %s, %s, %s)"
                            .formatted(id, value("a", id, 3), value("e", id, 5), value("n", id, 7)))
                .collect(joining(", ")));
  }

  private static String value(String prefix, int id, int nullEvery) {
    return id % nullEvery == 0 ? "null" : "'%s%s'".formatted(prefix, id);
  }

  private boolean isPostgres() {
    return schema.url().startsWith("jdbc:postgresql");
  }

  private long count(String rows) {
    return Long.parseLong(schema.text("select count(*) from " + rows));
  }

  private int takeMostWrites() {
    String most = schema.text("select count(*) from history group by id order by 1 desc limit 1");
    schema.execute("delete from history");
    return Integer.parseInt(most);
  }

  private void run(Class<?> entity, Consumer<Application> test) {
    BeanPostProcessor watching =
        new BeanPostProcessor() {
          @Override
          public Object postProcessAfterInitialization(Object bean, String name) {
            return bean instanceof DataSource pool ? new Watching(pool) : bean;
          }
        };
    Application.run(
        Application.version(schema, keys, entity)
            .withPropertyValues(
                "latchkey.fields.count-interval=0",
                "latchkey.reencryption.allowed-triggers=recording")
            .withPropertyValues(settings)
            .withInitializer(context -> context.getBeanFactory().addBeanPostProcessor(watching)),
        application -> {
          if (entity == Person.class) { // else the first run of the index could meet the rows
            application.awaitReencryption("index");
          }
          test.accept(application);
        });
  }

  private final class Watching extends DelegatingDataSource {

    Watching(DataSource pool) {
      super(pool);
    }

    @Override
    public Connection getConnection() throws SQLException {
      Connection connection = super.getConnection();
      return (Connection)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Connection.class},
              (proxy, method, arguments) -> {
                if (method.getName().equals("prepareStatement")
                    && arguments[0].toString().matches("update .*|.* skip locked")
                    && meanwhile.get() != null) {
                  schema.execute(meanwhile.getAndSet(null));
                }
                return AopUtils.invokeJoinpointUsingReflection(connection, method, arguments);
              });
    }
  }
}
