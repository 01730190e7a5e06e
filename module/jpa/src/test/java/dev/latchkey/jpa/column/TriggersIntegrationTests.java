package dev.latchkey.jpa.column;

import static dev.latchkey.fields.annotation.Plaintext.ACCEPT;
import static dev.latchkey.jpa.Application.follow;
import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PrimaryKeyJoinColumn;
import jakarta.persistence.SecondaryTable;
import java.nio.file.Path;
import org.hibernate.annotations.DynamicUpdate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A trigger destroys no value, and one that leaves the column alone keeps working. */
class TriggersIntegrationTests {

  private static final String CHANGED = "Firm.mail cannot be saved: the database has changed";

  @TempDir Path keys;

  @Entity(name = "Firm")
  @SecondaryTable(name = "contact", pkJoinColumns = @PrimaryKeyJoinColumn(name = "firm"))
  @DynamicUpdate
  static class Firm {
    @Id Long id;

    @Column(table = "contact")
    String city;

    @Column(table = "contact")
    @Encrypted(value = "customers", plaintext = ACCEPT, bindTo = "id")
    String mail = "Info@Example.com";

    static Firm in(long id, String city) {
      Firm firm = new Firm();
      firm.id = id;
      firm.city = city;
      return firm;
    }
  }

  private static Schema firms(Database database) {
    return database
        .create()
        .execute(
            "create table firm (id bigint primary key)",
            "create table contact (firm bigint primary key, city text, mail text)",
            "create table history (mail text)");
  }

  private static Schema withTrigger(Database database, String statement) {
    Schema schema = firms(database);
    if (database == Database.POSTGRESQL) {
      return schema.execute(
          "create function tidy() returns trigger language plpgsql as $$ begin %s; return new; end $$"
              .formatted(statement.replace("set ", "")),
          "create trigger tidy before insert or update on contact for each row execute function tidy()");
    }
    String trigger = "create trigger tidy_%1$s before %1$s on contact for each row %2$s";
    return schema.execute(
        trigger.formatted("insert", statement), trigger.formatted("update", statement));
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void failsStartupWhenATriggerChangesEveryValue(Database database) {
    Schema schema = withTrigger(database, "set new.mail = lower(new.mail)");
    ApplicationContextRunner version = version(schema, keys, Firm.class);

    LatchkeyException refusal = refusal(version);
    assertThat(refusal).hasMessageContainingAll("contact.mail has a trigger tidy", "Firm.mail");
    follow(refusal, schema);

    run(
        version,
        application -> {
          application.save(Firm.in(1, "Bonn"));
          assertThat(application.find(Firm.class, 1L).mail).isEqualTo("Info@Example.com");
        });
  }

  @Test
  void rollsBackWhenATriggerChangesSomeValues() {
    Schema schema =
        withTrigger(
                Database.POSTGRESQL,
                "insert into history values (new.mail);"
                    + " if new.city = 'Loud' then new.mail = upper(new.mail); end if")
            .execute(
                "insert into firm values (9)", "insert into contact values (9, 'Ulm', 'plain')");
    run(
        version(schema, keys, Firm.class)
            .withPropertyValues("spring.jpa.properties.hibernate.jdbc.batch_size=10"),
        application -> {
          application.save(Firm.in(1, "Bonn"));
          application.inTransaction(session -> session.find(Firm.class, 9L).city = "Kiel");

          assertThat(refusal(() -> application.save(Firm.in(2, "Loud"))))
              .hasMessageContaining(CHANGED);
          assertThat(
                  refusal(
                      () ->
                          application.inTransaction(
                              session -> session.find(Firm.class, 1L).city = "Loud")))
              .hasMessageContaining(CHANGED);
          assertThat(
                  refusal(
                      () ->
                          application
                              .factory()
                              .inStatelessTransaction(
                                  session -> session.update(Firm.in(1, "Loud")))))
              .hasMessageContaining(CHANGED);

          assertThat(
                  refusal(
                      () ->
                          application.inTransaction(
                              session ->
                                  session
                                      .createMutationQuery("update Firm set city = 'Loud'")
                                      .executeUpdate())))
              .hasMessageContaining("Firm.mail cannot be saved by a bulk statement");

          assertThat(application.find(Firm.class, 1L).mail).isEqualTo("Info@Example.com");
          assertThat(application.find(Firm.class, 2L)).isNull();
        });
    assertThat(schema.text("select count(*) from history")).isEqualTo("3");
  }

  @Entity(name = "Contact")
  static class Contact {
    @Id Long firm = 1L;

    @Column(updatable = false)
    String city = "Bonn";

    @Encrypted(value = "customers", bindTo = "city")
    String mail = "Info@Example.com";
  }

  @Test
  void rollsBackWhenATriggerChangesWhatAValueIsBoundTo() {
    Schema schema = withTrigger(Database.POSTGRESQL, "new.city = upper(new.city)");
    run(
        version(schema, keys, Contact.class),
        application ->
            assertThat(refusal(() -> application.save(new Contact())))
                .hasMessageContaining("does not have the city to which it is bound"));
    assertThat(schema.text("select count(*) from contact")).isEqualTo("0");
  }

  @Test
  void rollsBackWhenATriggerIsHiddenFromTheUser() {
    Schema schema =
        withTrigger(
            Database.MARIADB, "set new.mail = if(new.city = 'Low', lower(new.mail), new.mail)");
    String user = schema.text("select database()").substring(0, 20);
    schema.execute(
        "create user " + user,
        "grant select, insert, update on %s.* to %s"
            .formatted(schema.text("select database()"), user));
    run(
        version(new Schema(schema.url(), user), keys, Firm.class),
        application -> {
          application.save(Firm.in(1, "Bonn"));

          assertThat(refusal(() -> application.save(Firm.in(2, "Low"))))
              .hasMessageContaining(CHANGED);
        });
    assertThat(schema.text("select count(*) from contact")).isEqualTo("1");
  }
}
