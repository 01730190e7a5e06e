package dev.latchkey.jpa.search;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.hibernate.CacheMode;
import org.hibernate.envers.AuditReaderFactory;
import org.hibernate.envers.Audited;
import org.hibernate.envers.query.AuditEntity;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** What a search refuses, and how it treats rotations and the query cache. */
@Tag("slow")
class SearchLimitsTests {

  record Card(String number) {}

  @Entity(name = "Login")
  @Audited
  static class Login {
    @Id Long id = 1L;
    String name = "Alice";

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "a@x";

    @Encrypted(
        value = "customers",
        plaintext = Plaintext.ACCEPT,
        index = @BlindIndex(keyset = "index"))
    String token = "t";

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    BigDecimal fee;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    OffsetDateTime seen;

    @Encrypted("customers")
    Card card;
  }

  @Entity(name = "Country")
  static class Country {
    @Id Long id = 1L;
    String email = "post@example.com";
  }

  private static void withLogin(Consumer<Application> test) {
    run(
        Entities.with(Login.class, Country.class)
            .withPropertyValues(
                "latchkey.keysets.index.template=HMAC_SHA256_PRF",
                "spring.jpa.properties.hibernate.generate_statistics=true",
                "spring.jpa.properties.hibernate.session.events.log=false",
                "spring.jpa.properties.hibernate.cache.use_query_cache=true",
                "spring.jpa.properties.hibernate.javax.cache.missing_cache_strategy=create",
                "spring.jpa.properties.hibernate.cache.region.factory_class=jcache"),
        application -> {
          application.save(new Login());
          application.save(new Country());
          test.accept(application);
        });
  }

  private static List<?> where(String condition, Object value, Application application) {
    return application
        .factory()
        .fromSession(
            session ->
                session
                    .createQuery("select id from Login where " + condition, Long.class)
                    .setParameter(1, value)
                    .list());
  }

  @Test
  void refusesWhatAnIndexCannotAnswerAndFindsNothingByACiphertext() {
    withLogin(
        application -> {
          for (String condition :
              List.of(
                  "email like ?1",
                  "email > ?1",
                  "name = ?1 order by email",
                  "email = token and name = ?1",
                  "email in (?1, name)",
                  "trim(email) = ?1",
                  "email = concat(?1, name)",
                  "email = cast(?1 as String(2))",
                  "name = ?1 and 1 = (select count(distinct l.name, l.email) from Login l)",
                  "name = ?1 and 1 = (select count(*) from (select distinct l.email as e from Login l) d)",
                  "1 = (select count(*) from (select l.email as e from Login l) d where d.e = ?1)",
                  "email in (select name from Login where name = ?1)")) {
            assertThat(refusal(() -> where(condition, "a@x", application)))
                .as(condition)
                .hasMessageContaining("test it for null, or search for equal values");
          }
          Map.of(
                  "lower(email) = 'a' and name = ?1",
                      "the query ignores case, but the index does not",
                  "fee = 7.5 and name = ?1", "does not treat 7.5 and 7.50 as equal")
              .forEach(
                  (condition, reason) ->
                      assertThat(refusal(() -> where(condition, "a", application)))
                          .hasMessageContaining(reason));
          assertThat(refusal(() -> where("seen = ?1", OffsetDateTime.MIN, application)))
              .hasMessageContaining("equal values of OffsetDateTime can have different indexes");
          application.inTransaction(
              session ->
                  assertThat(
                          refusal(
                              () ->
                                  AuditReaderFactory.get(session)
                                      .createQuery()
                                      .forRevisionsOfEntity(Login.class, true, false)
                                      .add(AuditEntity.property("email").eq("a@x"))
                                      .getResultList()))
                      .hasMessageContaining("Login.email is encrypted"));

          JdbcClient jdbc = application.context().getBean(JdbcClient.class);
          for (String column : List.of("email", "token")) {
            String stored =
                jdbc.sql("select %s from login".formatted(column)).query(String.class).single();
            assertThat(where(column + " = ?1", stored, application)).isEmpty();
          }
        });
  }

  @Test
  void assignsAValueOfAnyTypeUnlessAnotherUseWouldGetItsCiphertext() {
    withLogin(
        application -> {
          Card card = new Card("4111");
          application.inTransaction(
              session ->
                  session
                      .createMutationQuery("update Login set card = ?1")
                      .setParameter(1, card)
                      .executeUpdate());
          assertThat(application.find(Login.class, 1L).card).isEqualTo(card);

          assertThat(
                  refusal(
                      () ->
                          application.inTransaction(
                              session ->
                                  session
                                      .createMutationQuery(
                                          "update Login set card = ?1, name = str(?1)")
                                      .setParameter(1, card)
                                      .executeUpdate())))
              .hasMessageContaining("a statement needs a separate parameter");
        });
  }

  @Test
  void findsTheRowsOfEveryKeyFromACachedPlan() {
    withLogin(
        application -> {
          for (long id = 2; id < 8; id++) {
            assertThat(where("email = ?1", "a@x", application)).hasSize((int) id - 1);
            application.rotate("index");
            Login login = new Login();
            login.id = id;
            application.save(login);
          }
          assertThat(where("email = ?1", "a@x", application)).hasSize(7);
          List<String> many =
              IntStream.range(0, 500).mapToObj(n -> "a@" + (char) ('x' - n % 9)).toList();
          assertThat(where("email in ?1", many, application)).hasSize(7);
        });
  }

  @Test
  void cachesOnlyTheQueriesThatUseNoEncryptedColumn() {
    withLogin(
        application -> {
          Statistics statistics = application.factory().getStatistics();
          for (String query :
              List.of(
                  "from Login",
                  "select email from Login",
                  "select id from Login where email = 'a@x'",
                  "from Country",
                  "select name from Login",
                  "select count(*) from Login")) {
            statistics.clear();
            for (CacheMode mode : List.of(CacheMode.REFRESH, CacheMode.NORMAL)) {
              application.inTransaction(
                  session ->
                      assertThat(
                              session
                                  .createQuery(query, Object.class)
                                  .setCacheable(true)
                                  .setCacheMode(mode)
                                  .list())
                          .hasSize(1));
            }
            long expected = query.contains("email") || query.equals("from Login") ? 0 : 1;
            assertThat(statistics.getQueryCachePutCount()).as(query).isEqualTo(expected);
            assertThat(statistics.getQueryCacheHitCount()).as(query).isEqualTo(expected);
          }
        });
  }
}
