package dev.latchkey.jpa.search;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MapKey;
import jakarta.persistence.OneToMany;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.query.sqm.mutation.internal.inline.InlineMutationStrategy;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Statements for an entity with several tables, which Hibernate executes with a strategy. */
class BulkStatementTests {

  @Embeddable
  static class Site {
    @Encrypted("customers")
    String street = "Main Street";
  }

  @Embeddable
  static class Payment {
    String currency;
  }

  @Embeddable
  static class Card extends Payment {
    @Encrypted("customers")
    String pan;
  }

  @Entity(name = "Till")
  static class Till {
    @Id Long id;
    Payment payment;
  }

  @Entity(name = "Party")
  @Inheritance(strategy = InheritanceType.JOINED)
  static class Party {
    @Id Long id = 1L;
    String city;
    @ManyToOne Party partner;
    @ElementCollection List<String> tags;
  }

  @Entity(name = "Firm")
  static class Firm extends Party {
    @Encrypted("customers")
    @Column(length = 20)
    String mail = "a@example.com";

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "vatIndex", keyset = "index"))
    String vat = "V-1";

    byte[] vatIndex;

    @Encrypted(value = "customers", bindTo = "id")
    String iban = "DE02";

    Site site = new Site();

    String note = "b@example.com";

    @ManyToOne Firm owner;

    @OneToMany(mappedBy = "owner")
    @MapKey(name = "mail")
    Map<String, Firm> branches;
  }

  public record Pair(String city, String mail) {}

  private static void withFirm(Consumer<Application> test) {
    run(
        Entities.with(Party.class, Firm.class, Till.class, Payment.class, Card.class)
            .withPropertyValues("latchkey.keysets.index.template=HMAC_SHA256_PRF"),
        application -> {
          application.save(new Firm());
          test.accept(application);
        });
  }

  private static void execute(String statement, Object parameter, Application application) {
    application.inTransaction(
        session -> {
          var query = session.createQuery(statement, null);
          if (statement.contains("?1")) {
            query.setParameter(1, parameter);
          }
          var _ = statement.startsWith("select") ? query.list() : query.executeUpdate();
        });
  }

  @Test
  void refusesEveryStatementThatWouldUseACiphertextOrStorePlaintext() {
    withFirm(
        application -> {
          for (String statement :
              List.of(
                  "delete from Firm where mail <> ?1",
                  "delete from Party p where p.id in (select id from Firm where mail <> ?1)",
                  "delete from Party p where treat(p as Firm).mail <> ?1",
                  "update Firm set city = 'Oslo' where mail <> ?1",
                  "update Party p join Firm f on f.mail <> ?1 set p.city = 'Oslo'",
                  "update Firm set iban = ?1",
                  "update Firm set mail = concat(city, ?1)",
                  "update Firm set vat = city",
                  "update Firm set city = mail",
                  "insert into Firm (id, mail) values (2, ?1)",
                  "insert into Party (id, city) select 2, mail from Firm",
                  "insert into Firm (id) values (1) on conflict (id) do update set mail = city",
                  "select f from Firm f join f.branches b where key(b) = ?1",
                  "select f from Firm f join f.branches b order by index(b)",
                  "select f from Firm f where f.branches[?1].id = 2",
                  "select f from Firm f where ?1 in indices(f.branches)",
                  "select f from Firm f where maxindex(f.branches) = ?1",
                  "select f from Firm f join f.site s order by s",
                  "select p from Party p join treat(p.partner as Firm) f on f.mail = ?1",
                  "select distinct payment from Till",
                  "select first_value(id) filter (where mail = ?1) over () from Firm",
                  "select new dev.latchkey.jpa.search.BulkStatementTests$Pair(city, mail as m) from Firm"
                      + " order by m")) {
            assertThat(refusal(() -> execute(statement, "a@example.com", application)))
                .as(statement)
                .hasMessageContaining("queries can only select it or test it for null");
          }
          assertThat(refusal(() -> execute("update Party set id = 2", null, application)))
              .hasMessageContaining("Firm.iban is bound to id, which a statement cannot change");
          assertThat(application.find(Firm.class, 1L).mail).isEqualTo("a@example.com");
        });
  }

  @Test
  void executesWhatNeedsNoComparisonAndNoIndex() {
    withFirm(
        application -> {
          execute("update Firm set mail = ?1", "b@example.com", application);
          execute("update Firm set vat = null, vatIndex = null, iban = null", null, application);
          execute("update Firm set site = null", null, application);
          execute("insert into Firm (id, mail) values (2, null)", null, application);
          execute("delete from Firm where id = 2", null, application);
          application.inTransaction(
              session -> {
                var update = session.getCriteriaBuilder().createCriteriaUpdate(Firm.class);
                update.from(Firm.class);
                session.createMutationQuery(update.set("iban", (Object) null)).executeUpdate();
              });
          execute("select key(b) from Firm f join f.branches b", null, application);

          assertThat(application.find(Firm.class, 1L))
              .extracting(firm -> firm.mail, firm -> firm.vat, firm -> firm.iban, firm -> firm.site)
              .containsExactly("b@example.com", null, null, null);
          assertThat(stored(application)).startsWith("lk:");
          assertThat(
                  refusal(() -> execute("update Firm set mail = ?1", "b".repeat(999), application)))
              .hasMessageContaining("Firm.mail cannot be saved: its ciphertext has");
        });
  }

  @Test
  void comparesThePlaintextOfAParameterThatItAlsoAssigns() {
    withFirm(
        application -> {
          execute("update Firm set mail = ?1 where note = ?1", "b@example.com", application);

          assertThat(application.find(Firm.class, 1L).mail).isEqualTo("b@example.com");
          assertThat(stored(application)).startsWith("lk:");
        });
  }

  @Test
  void storesNoPlaintextOfAParameterWithItsOwnType() {
    withFirm(
        application -> {
          application.inTransaction(
              session ->
                  session
                      .createMutationQuery("update Firm set mail = ?1")
                      .setParameter(1, "b@example.com", String.class)
                      .executeUpdate());

          assertThat(stored(application)).startsWith("lk:");
        });
  }

  @Test
  void executesStatementsWithTheInlineStrategy() {
    run(
        Entities.with(Party.class, Firm.class)
            .withPropertyValues(
                "latchkey.keysets.index.template=HMAC_SHA256_PRF",
                "spring.jpa.properties.hibernate.query.mutation_strategy="
                    + InlineMutationStrategy.class.getName()),
        application -> {
          application.save(new Firm());

          execute("update Firm set city = ?1", "Oslo", application);
          execute("update Firm set vat = 'V-2' where vat = ?1", "V-1", application);
          execute("update Firm set mail = ?1 where vat = 'V-2'", "b@example.com", application);

          assertThat(application.find(Firm.class, 1L))
              .extracting(firm -> firm.city, firm -> firm.vat, firm -> firm.mail)
              .containsExactly("Oslo", "V-2", "b@example.com");
        });
  }

  @Embeddable
  static class Grade {
    String scale = "A";

    @Column(insertable = false)
    @ColumnDefault("'none'")
    @Encrypted("customers")
    String mark;
  }

  @Entity(name = "Pupil")
  static class Pupil {
    @Id Long id = 1L;
    Grade grade = new Grade();
  }

  @Test
  void refusesAnInsertThatLeavesOutAColumnWithADefault() {
    run(
        Entities.with(Pupil.class),
        application -> {
          assertThat(refusal(() -> execute("insert into Pupil (id) values (1)", null, application)))
              .hasMessageContaining("would store the default of pupil.mark as plaintext");
          assertThat(refusal(() -> application.save(new Pupil())))
              .hasMessageContaining("would store the default of pupil.mark as plaintext");
        });
  }

  private static String stored(Application application) {
    return application
        .context()
        .getBean(JdbcClient.class)
        .sql("select mail from firm")
        .query(String.class)
        .single();
  }
}
