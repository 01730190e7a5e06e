package dev.latchkey.jpa.converter;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.converter.ConverterTwinIntegrationTests.assertComplete;
import static dev.latchkey.jpa.converter.Converters.RIGHT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.converter.Converters.Configured;
import dev.latchkey.jpa.converter.Converters.EmptyForNull;
import dev.latchkey.jpa.converter.Converters.NeverNull;
import dev.latchkey.jpa.converter.Converters.OfTenant;
import dev.latchkey.jpa.converter.Converters.OldKey;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.reencryption.Tenants;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Compares what Hibernate does around a converter with a twin that keeps {@code @Convert}. */
@ExtendWith(OutputCaptureExtension.class)
class ConverterTraitsTwinIntegrationTests {

  private static final List<String> COLUMNS =
      List.of("email", "phone", "note", "remark", "card", "tax");

  @Entity(name = "patient")
  static class Before {
    @Id Long id;

    @Convert(converter = EmptyForNull.class)
    String email;

    @Convert(converter = EmptyForNull.class)
    String phone;

    @Convert(converter = NeverNull.class)
    String note;

    @Convert(converter = NeverNull.class)
    String remark;

    @Convert(converter = Configured.class)
    String card;

    @Convert(converter = OfTenant.class)
    String tax;
  }

  @Entity(name = "patient")
  static class Moving {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index"),
        formerly = @Formerly(converter = EmptyForNull.class))
    String email;

    @Encrypted(
        value = "customers",
        bindTo = "id",
        formerly = @Formerly(converter = EmptyForNull.class))
    String phone;

    @Encrypted(value = "customers", formerly = @Formerly(converter = NeverNull.class))
    String note;

    @Encrypted(value = "customers", formerly = @Formerly(converter = NeverNull.class))
    String remark;

    @Encrypted(value = "customers", formerly = @Formerly(converter = Configured.class))
    String card;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index"),
        formerly = @Formerly(converter = OfTenant.class))
    String tax;
  }

  @TempDir Path keys;

  private Schema schema;

  private void createTable(Schema empty, String bytes) {
    schema =
        empty.execute(
            "create table patient (id bigint primary key, %s varchar(1500), email_index %2$s, tax_index %2$s)"
                .formatted(String.join(" varchar(1500), ", COLUMNS), bytes));
  }

  private ApplicationContextRunner version(Class<?> entity) {
    return Application.version(schema, keys, entity)
        .withBean(OldKey.class, () -> RIGHT)
        .withBean(PropertySourcesPlaceholderConfigurer.class)
        .withBean(
            Tenants.class,
            () -> Tenants.of(() -> List.of("clinic"), (name, task) -> asTenant(task)));
  }

  private ApplicationContextRunner moving(String mode) {
    return version(Moving.class)
        .withPropertyValues(
            COLUMNS.stream()
                .map(each -> "latchkey.fields.plaintext.patient.%s=%s".formatted(each, mode))
                .toArray(String[]::new));
  }

  private static void withKey(ApplicationContextRunner version, Consumer<Application> test) {
    run(version.withPropertyValues("old.key=password"), test);
  }

  private static void asTenant(Runnable task) {
    OfTenant.KEY.set(RIGHT);
    try {
      task.run();
    } finally {
      OfTenant.KEY.remove();
    }
  }

  /** Saves a row with values, a row with nulls, and a row with empty texts. */
  private static void save(Application application, Supplier<Object> entity) {
    long id = 0;
    for (String value : Arrays.asList("value", null, "")) {
      Object patient = entity.get();
      DirectFieldAccessor fields = new DirectFieldAccessor(patient);
      fields.setPropertyValue("id", ++id);
      COLUMNS.forEach(each -> fields.setPropertyValue(each, value));
      asTenant(() -> application.save(patient));
    }
  }

  /** Leaves out the attributes whose NULL is known to read differently. */
  private static List<Object> values(Application application, Class<?> type) {
    List<Object> values = new ArrayList<>();
    asTenant(
        () -> {
          for (long id = 1; id <= 3; id++) {
            DirectFieldAccessor fields = new DirectFieldAccessor(application.find(type, id));
            List.of("email", "phone", "card", "tax")
                .forEach(each -> values.add(fields.getPropertyValue(each)));
          }
        });
    return values;
  }

  private List<Map<String, Object>> stored() {
    return new JdbcTemplate(new DriverManagerDataSource(schema.url(), schema.user(), ""))
        .queryForList("select %s from patient order by id".formatted(String.join(", ", COLUMNS)));
  }

  @Test
  void storesAndReadsWhatTheTwinDoesOnPostgreSql(CapturedOutput output) {
    createTable(Database.POSTGRESQL.create(), "bytea");
    moveAndReturn();

    assertThat(output).doesNotContain("cannot be read");
  }

  @Test
  @Tag("mysql")
  void storesAndReadsWhatTheTwinDoesOnMySql() {
    createTable(ConverterTwinIntegrationTests.mySql("converter_traits"), "varbinary(21)");
    moveAndReturn();
  }

  private void moveAndReturn() {
    List<Object> expected = new ArrayList<>();
    withKey(
        version(Before.class),
        twin -> {
          save(twin, Before::new);
          expected.addAll(values(twin, Before.class));
        });
    List<Map<String, Object>> ofTwin = stored();
    schema.execute("delete from patient");

    withKey(
        moving("write"),
        writing -> {
          save(writing, Moving::new);
          assertComplete(writing.reencrypt("customers"));
          assertThat(stored()).isEqualTo(ofTwin);
          assertThat(values(writing, Moving.class)).isEqualTo(expected);

          withKey(
              moving("accept"),
              accepting -> {
                assertThat(values(accepting, Moving.class)).isEqualTo(expected);
                assertComplete(accepting.reencrypt("customers"));
                assertThat(values(accepting, Moving.class)).isEqualTo(expected);
              });
        });
    assertThat(stored().get(0).values()).allMatch(it -> it.toString().startsWith("lk:"));
    assertThat(
            schema.text(
                "select count(*) from patient where email is null and phone is null and email_index is null"))
        .isEqualTo("2");

    withKey(
        moving("write"),
        writing -> {
          Moving evidence = new Moving();
          evidence.id = 4L;
          COLUMNS.forEach(
              each -> new DirectFieldAccessor(evidence).setPropertyValue(each, "value"));
          asTenant(() -> writing.save(evidence));
          assertThatThrownBy(
                  () ->
                      writing
                          .keyset("customers")
                          .perform(KeyAction.DECRYPT, null, false, "unknown"))
              .hasMessageContaining("as the text of Configured or")
              .hasMessageNotContaining("plaintext");
          assertComplete(writing.complete("customers", KeyAction.DECRYPT, true));
        });
    assertThat(stored().subList(0, 3)).isEqualTo(ofTwin);
  }

  @Test
  void namesANotNullConstraintAndWarnsOnceOfAValueForNull(CapturedOutput output) {
    createTable(Database.POSTGRESQL.create(), "bytea");
    schema.execute(
        "alter table patient alter email set not null",
        "insert into patient (id, email) values (1, '')");

    withKey(
        moving("accept"),
        it -> {
          assertThat(it.find(Moving.class, 1L).note).isNull();
          assertThat(it.reencrypt("customers").failures())
              .singleElement()
              .matches(row -> row.reason().contains("NOT NULL constraint"));
          schema.execute("alter table patient alter email drop not null");
          assertComplete(it.reencrypt("customers"));
        });

    assertThat(output)
        .containsOnlyOnce("NULL now reads as null")
        .contains("NeverNull returns a value for NULL");
  }

  @Test
  void failsStartupWithoutThePropertyAsTheTwinDoes() {
    createTable(Database.POSTGRESQL.create(), "bytea");

    version(Before.class).run(context -> assertThat(context).hasFailed());
    for (String mode : List.of("write", "accept")) {
      assertThat(Application.refusal(moving(mode)))
          .hasMessageContainingAll("Configured", "the property old.key is not set");
    }
    moving("refuse").run(context -> assertThat(context).hasNotFailed());
  }
}
