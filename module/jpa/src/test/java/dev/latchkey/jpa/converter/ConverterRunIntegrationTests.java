package dev.latchkey.jpa.converter;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.converter.Converters.RIGHT;
import static dev.latchkey.jpa.converter.Converters.WRONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.fields.internal.watch.KnownRows;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.converter.Converters.Cbc;
import dev.latchkey.jpa.converter.Converters.Habit;
import dev.latchkey.jpa.converter.Converters.OldKey;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionSource;
import dev.latchkey.reencryption.Tenants;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.hibernate.annotations.SQLDelete;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** A run replaces the only copy of a value, so it does not trust the converter. */
@ExtendWith(OutputCaptureExtension.class)
class ConverterRunIntegrationTests {

  private static final String LACKS_KEY = "probably lacks the old key";
  private static final Cbc CONVERTER = new Cbc(RIGHT, Habit.THROWS);

  @Entity(name = "payee")
  static class Before {
    @Id Long id;

    @Convert(converter = Cbc.class)
    String email;

    @Convert(converter = Cbc.class)
    String iban;
  }

  @Entity(name = "payee")
  @SQLDelete(sql = "update payee set iban = 'erased' where id = ?")
  static class Moving {
    @Id Long id;

    /** Has no converter, and leads the pass that also writes the later columns. */
    @Encrypted("customers")
    String alias;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", nextColumn = "email_next"),
        formerly = @Formerly(converter = Cbc.class))
    String email;

    @Encrypted(value = "customers", formerly = @Formerly(converter = Cbc.class))
    String iban;
  }

  @TempDir Path keys;

  private final Schema schema = table();

  private static Schema table() {
    return Database.POSTGRESQL
        .create()
        .execute(
            "create table payee (id bigint primary key, alias text, email text, iban text, email_index bytea, email_next bytea)");
  }

  private static void seed(Schema schema, long from, long to, Cbc converter) {
    List<Object[]> rows =
        LongStream.rangeClosed(from, to)
            .mapToObj(
                id ->
                    new Object[] {
                      id, converter.encrypt("secret" + id), converter.encrypt("secret " + id)
                    })
            .toList();
    new JdbcTemplate(
            new DriverManagerDataSource(
                schema.url() + "&reWriteBatchedInserts=true", schema.user(), ""))
        .batchUpdate("insert into payee (id, alias, email, iban) values (?, 'alias', ?, ?)", rows);
  }

  private static String digest(Schema schema) {
    return schema.text(
        "select md5(string_agg(xmin::text || payee::text, '' order by id)) from payee");
  }

  private ApplicationContextRunner moving(String mode, OldKey key, Habit habit) {
    return Application.version(schema, keys, Moving.class)
        .withBean(OldKey.class, () -> key)
        .withBean(Habit.class, () -> habit)
        .withPropertyValues(
            "latchkey.fields.plaintext.payee.alias=" + mode,
            "latchkey.fields.plaintext.payee.email=" + mode,
            "latchkey.fields.plaintext.payee.iban=" + mode);
  }

  @ParameterizedTest
  @EnumSource
  void changesNoByteWithAWrongKey(Habit habit, CapturedOutput output) {
    assertNoChangeWithAWrongKey(3_000, habit, output);
  }

  /** With a wrong key, about 400 of the 100,000 rows have valid padding. */
  @Test
  @Tag("thorough")
  void changesNoByteOfALargeTableWithAWrongKey(CapturedOutput output) {
    assertNoChangeWithAWrongKey(100_000, Habit.RETURNS_ITS_INPUT, output);
  }

  private void assertNoChangeWithAWrongKey(int rows, Habit habit, CapturedOutput output) {
    seed(schema, 1, rows, CONVERTER);
    schema.execute(
        "insert into payee (id, email, iban) select -i, '', '' from generate_series(1, 300) i");
    String before = digest(schema);

    run(
        moving("accept", WRONG, habit),
        application -> {
          for (String keyset : List.of("customers", "index")) {
            assertThat(refusal(application.keyset(keyset)))
                .contains("Nothing was written", "Cbc", LACKS_KEY, "Supply the key")
                .doesNotContain("secret");
          }
        });

    assertThat(digest(schema)).isEqualTo(before);
    assertThat(output).doesNotContainPattern("secret[ \\d]\\S");
  }

  /** The run may have started automatically. A request then resumes it, and starts no new run. */
  private static String refusal(Rotator keyset) {
    keyset.perform(KeyAction.REENCRYPT, null, false, "unknown");
    return await()
        .until(() -> keyset.status().reencryption(), run -> run.complete() || run.problem() != null)
        .problem();
  }

  @Test
  void changesNoByteInTheModeWriteOrWithoutAKey() {
    seed(schema, 1, 3, CONVERTER);
    String before = digest(schema);

    run(
        moving("write", new OldKey(null), Habit.RETURNS_ITS_INPUT),
        application -> {
          assertThat(application.reencrypt("customers").problem())
              .contains(LACKS_KEY, "ID 1, ID 2, ID 3");
          for (Reencryption<?> each :
              application.context().getBean(ReencryptionSource.class).reencryptions()) {
            if (!each.what().endsWith("alias")) {
              assertThatThrownBy(each::run).hasMessageContaining(LACKS_KEY);
            }
          }
        });

    assertThat(digest(schema)).isEqualTo(before);
  }

  @Test
  void takesTheWayBackOnlyWithARowThatProvesTheKey() {
    seed(schema, 1, 5, CONVERTER);
    run(
        moving("accept", RIGHT, Habit.THROWS),
        it -> assertThat(it.reencrypt("customers").failed()).isZero());
    String moved = digest(schema);

    run(
        moving("write", WRONG, Habit.THROWS),
        it ->
            assertThat(it.complete("customers", KeyAction.DECRYPT, true).problem())
                .contains("Save one value through an instance in the mode write"));
    assertThat(digest(schema)).isEqualTo(moved);

    seed(schema, 6, 6, CONVERTER);
    String withEvidence = digest(schema);
    run(
        moving("write", WRONG, Habit.RETURNS_ITS_INPUT),
        it -> resume(it, KeyAction.DECRYPT, LACKS_KEY));
    assertThat(digest(schema)).isEqualTo(withEvidence);

    run(moving("write", RIGHT, Habit.THROWS), it -> resume(it, KeyAction.DECRYPT, null));
    run(
        moving("write", RIGHT, Habit.THROWS),
        it ->
            assertThatThrownBy(
                    () -> it.keyset("customers").perform(KeyAction.DECRYPT, null, false, "unknown"))
                .hasMessageContaining("as plaintext or the text of Cbc"));
    assertThat(CONVERTER.decrypt(schema.text("select iban from payee where id = 5")))
        .isEqualTo("secret 5");
  }

  /** Resumes a run, and waits for a problem with some text, or else for its end. */
  private static void resume(Application application, KeyAction action, String problem) {
    application.keyset("customers").perform(action, null, true, "unknown");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> application.keyset("customers").status().reencryption(),
            run ->
                problem == null ? run.complete() : String.valueOf(run.problem()).contains(problem));
  }

  @Test
  void triesTheRowsOfEachTenant() {
    Schema other = table();
    seed(schema, 1, 300, CONVERTER);
    seed(other, 1, 3, new Cbc(WRONG, Habit.THROWS));
    String before = digest(other);
    ThreadLocal<String> tenant = ThreadLocal.withInitial(() -> "first");
    AbstractRoutingDataSource router =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return tenant.get();
          }
        };
    router.setTargetDataSources(
        Map.of(
            "first", new DriverManagerDataSource(schema.url(), schema.user(), ""),
            "second", new DriverManagerDataSource(other.url(), other.user(), "")));
    Tenants tenants =
        Tenants.of(
            () -> List.of("first", "second"),
            (name, task) -> {
              tenant.set(name);
              try {
                task.run();
              } finally {
                tenant.remove();
              }
            });

    run(
        moving("accept", RIGHT, Habit.THROWS)
            .withBean(DataSource.class, () -> router)
            .withBean(Tenants.class, () -> tenants),
        it ->
            assertThat(it.reencrypt("customers").problem())
                .contains("of tenant second", LACKS_KEY));

    assertThat(digest(other)).isEqualTo(before);
  }

  @Test
  void movesTheRowsBehindPlaintextAndCountsTheRest() {
    schema.execute(
        "insert into payee (id, iban) select i, 'plain ' || i from generate_series(1, 250) i");
    seed(schema, 251, 600, CONVERTER);

    run(
        moving("accept", RIGHT, Habit.RETURNS_ITS_INPUT),
        application -> {
          KeysetStatus.Reencryption run = application.reencrypt("customers");
          assertThat(run.failed()).isEqualTo(250);
          assertThat(run.failures().get(0).reason()).contains("save it through the application");
          assertThat(application.find(Moving.class, 1L).iban).isEqualTo("plain 1");
          assertThat(status(application).plaintext().rows()).isEqualTo(250);
          assertThat(status(application).converter()).isEqualTo("Cbc");

          long old = application.rotate("customers");
          assertThat(application.reencrypt("customers").problem())
              .as("the rest blocks no rotation")
              .isNull();
          for (KeyAction ending : List.of(KeyAction.DISABLE, KeyAction.SCHEDULE_DESTROY)) {
            assertThatThrownBy(
                    () -> application.keyset("customers").perform(ending, old, false, "unknown"))
                .hasMessageContaining("written by Cbc, which may use this keyset");
          }

          application.inTransaction(
              session ->
                  session
                      .createMutationQuery("update payee set iban = 'checked' where id <= 250")
                      .executeUpdate());
          assertThat(application.reencrypt("customers").failed()).isZero();
          assertThat(status(application).nextStep().toString())
              .containsSubsequence(
                  "No row needs Cbc",
                  "remove",
                  "payee.iban",
                  "remove the @Formerly that names the converter",
                  "Keep the old key");
          application.destroy("customers", old);
        });
  }

  private static ColumnStatus status(Application application) {
    KnownRows rows = application.context().getBean(KnownRows.class);
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              rows.inspect();
              return rows.columns("customers").stream()
                  .filter(it -> it.data().endsWith("iban"))
                  .findFirst()
                  .orElseThrow();
            },
            it -> it.plaintext() != null);
  }

  @Test
  void leavesADamagedRowThatTheConverterHides() {
    seed(schema, 1, 5, CONVERTER);
    String damaged = new Cbc(WRONG, Habit.THROWS).encrypt("secret");
    schema.execute(
        "update payee set email = '%1$s', iban = '%1$s' where id = 3".formatted(damaged));

    run(
        moving("accept", RIGHT, Habit.RETURNS_A_PLACEHOLDER),
        it -> assertThat(it.reencrypt("customers").problem()).isNull());

    assertThat(
            schema.text("select string_agg(id::text, ',') from payee where iban not like 'lk:%'"))
        .isEqualTo("3");
    assertThat(schema.text("select email from payee where email_index is null")).isEqualTo(damaged);
  }

  @Test
  void passesOnNoTextOfTheConverter(CapturedOutput output) {
    seed(schema, 1, 3, CONVERTER);
    schema.execute("update payee set iban = 'damaged' where id = 2");

    run(
        moving("write", RIGHT, Habit.THROWS_THE_VALUE),
        application -> {
          Throwable read = catchThrowable(() -> application.find(Moving.class, 2L));
          Throwable write =
              catchThrowable(
                  () ->
                      application.inTransaction(
                          session -> session.find(Moving.class, 1L).iban = "rejected secret"));
          for (Throwable each : List.of(read, write)) {
            assertThat(each)
                .hasStackTraceContaining("Cbc threw java.lang.IllegalArgumentException");
            each.printStackTrace();
          }
          System.out.println(application.context().getBean(KnownRows.class).problems());
        });

    assertThat(output).doesNotContain("secret damaged", "rejected secret");
  }

  @Test
  void encryptsWhatSqlAssignsWithoutTheConverter() {
    seed(schema, 1, 1, CONVERTER);

    run(
        moving("accept", RIGHT, Habit.RETURNS_A_PLACEHOLDER),
        application -> {
          application.inTransaction(session -> session.remove(session.find(Moving.class, 1L)));
          assertThat(application.find(Moving.class, 1L).iban).isEqualTo("erased");
        });
  }

  @Test
  void losesNoWriteBesideOtherVersionsAndARunThatIsCutOff() {
    seed(schema, 1, 1_500, CONVERTER);
    Map<Long, String> saved = new HashMap<>();
    Wire wire = new Wire();
    wire.updatesLeft.set(3);
    ApplicationContextRunner before =
        Application.version(schema, keys, Before.class)
            .withBean(OldKey.class, () -> RIGHT)
            .withBean(Habit.class, () -> Habit.THROWS);

    run(
        moving("write", RIGHT, Habit.THROWS),
        writing -> {
          run(
              before,
              old ->
                  whileWriting(
                      old,
                      Before.class,
                      saved,
                      () -> assertThat(writing.reencrypt("index").complete()).isTrue()));
          assertThat(writing.reencrypt("index").complete()).isTrue();
        });
    run(
        moving("accept", RIGHT, Habit.THROWS)
            .withInitializer(context -> context.getBeanFactory().addBeanPostProcessor(wire)),
        it ->
            whileWriting(
                it,
                Moving.class,
                saved,
                () -> assertThat(it.reencrypt("customers").problem()).isNotNull()));
    assertThat(schema.text("select count(distinct iban like 'lk:%') from payee")).isEqualTo("2");

    String halfway = digest(schema);
    run(moving("accept", WRONG, Habit.THROWS), it -> resume(it, KeyAction.REENCRYPT, LACKS_KEY));
    assertThat(digest(schema)).isEqualTo(halfway);

    run(
        moving("accept", RIGHT, Habit.THROWS),
        accepting -> {
          run(
              moving("write", RIGHT, Habit.THROWS)
                  .withPropertyValues("latchkey.refresh.interval=1h"),
              writing ->
                  whileWriting(
                      writing,
                      Moving.class,
                      saved,
                      () -> resume(accepting, KeyAction.REENCRYPT, null)));
          assertThat(accepting.reencrypt("customers").failed()).isZero();
        });
    run(
        moving("refuse", new OldKey(null), Habit.THROWS),
        it ->
            it.inTransaction(
                session ->
                    assertThat(session.createQuery("from payee", Moving.class).list())
                        .hasSize(1_500)
                        .allSatisfy(
                            row ->
                                assertThat(row.iban)
                                    .isEqualTo(saved.getOrDefault(row.id, "secret " + row.id)))));
  }

  private static void whileWriting(
      Application writer, Class<?> type, Map<Long, String> saved, Runnable task) {
    AtomicBoolean isDone = new AtomicBoolean();
    CompletableFuture<Void> writes =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; i == 0 || !isDone.get(); i++) {
                long id = 1 + (saved.size() + i) * 7L % 1_000;
                String value = "secret change " + System.nanoTime();
                writer.inTransaction(
                    session ->
                        new DirectFieldAccessor(session.find(type, id))
                            .setPropertyValue("iban", value));
                saved.put(id, value);
              }
            });
    try {
      task.run();
    } finally {
      isDone.set(true);
      writes.join();
    }
  }
}
