package dev.latchkey.jpa.search;

import static dev.latchkey.jpa.search.SearchModel.badge;

import dev.latchkey.jpa.search.SearchModel.Member;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Query;
import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.CriteriaQuery;
import jakarta.persistence.criteria.CriteriaUpdate;
import jakarta.persistence.criteria.ParameterExpression;
import jakarta.persistence.criteria.Path;
import jakarta.persistence.criteria.Predicate;
import jakarta.persistence.criteria.Root;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.query.SelectionQuery;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Example;
import org.springframework.data.domain.ExampleMatcher;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * The ways in which applications search and assign the attributes of {@link SearchModel}. In their
 * texts, {@code ~} follows the name of an attribute, and becomes the suffix of one twin.
 */
final class SearchForms {

  /** Runs with the suffix of a twin, and returns what the application sees. */
  interface Form extends BiFunction<Session, String, Object> {}

  interface Members extends JpaRepository<Member, Long> {
    List<Member> findByEmail(@Nullable String email);

    List<Member> findByEmailPlain(@Nullable String email);

    List<Member> findByEmailIgnoreCase(String email);

    List<Member> findByEmailPlainIgnoreCase(String email);

    List<Member> findByEmailInIgnoreCase(Collection<String> emails);

    List<Member> findByEmailPlainInIgnoreCase(Collection<String> emails);

    List<Member> findByTokenNotIn(Collection<String> tokens);

    List<Member> findByTokenPlainNotIn(Collection<String> tokens);

    List<Member> findByDonorTrue();

    List<Member> findByDonorPlainTrue();

    boolean existsByHomeStreet(String street);

    boolean existsByHomePlainStreet(String street);

    Page<Member> findByCodeNot(String code, Pageable page);

    Page<Member> findByCodePlainNot(String code, Pageable page);

    @org.springframework.data.jpa.repository.Query(
        "select distinct m.id, m.email from Member m, Pet p")
    Page<Object[]> emails(Pageable page);

    @org.springframework.data.jpa.repository.Query(
        "select distinct m.id, m.emailPlain from Member m, Pet p")
    Page<Object[]> emailsPlain(Pageable page);
  }

  private static final List<String> STATE =
      List.of(
          "select id, name, email~, code~, phone~, serial~, m.home~.street from Member m",
          "select id from Member m where email~ = 'z' or code~ = 'z' or m.home~.street = 'a'",
          "select id from Member m where email~ <> 'z' or code~ <> 'z' or serial~ = 7",
          "select id from Member m where m.home~.street <> 'z'",
          "select id, name, mail~, vat~, tax~ from Firm",
          "select id from Firm where mail~ = 'z' or vat~ = 'z' or tax~ = 'z'",
          "select id from Firm where vat~ <> 'z' or tax~ <> 'z'",
          "select id, name from Vehicle where plate~ <> 'z'");

  final Map<String, Form> all = new LinkedHashMap<>();

  /**
   * Lists the forms.
   *
   * @param distinguishesCase whether the plain columns do
   * @param hasPlaintext whether the encrypted columns accept plaintext
   */
  SearchForms(boolean distinguishesCase, boolean hasPlaintext) {
    conditions();
    functionsOfValues();
    sharedParameters();
    types();
    queries();
    executions();
    statements();
    criteria();
    repositories();
    if (distinguishesCase) {
      where("lower(email~) = ?1", "Capital@x");
      where("lower(email~) <> ?1", "Capital@x");
      where("token~ = ?1", "A");
    }
    if (!hasPlaintext) {
      where("fee~ = ?1", new BigDecimal("1.5"));
      where("fee~ in (0.500, 2.5)");
    }
  }

  private void conditions() {
    for (String attribute : List.of("token~", "code~", "m.home~.street")) {
      for (String value : Arrays.asList("a", "nothing", null)) {
        where(attribute + " = ?1", value);
        where(attribute + " <> ?1", value);
        where("not (?1 = %s)".formatted(attribute), value);
        where(attribute + " not in (?1, 'b')", value);
      }
      for (List<String> values :
          List.of(List.<String>of(), List.of("a", "c"), Arrays.asList("a", null))) {
        where(attribute + " in ?1", values);
        where(attribute + " not in ?1", values);
      }
    }
    where("m.office~.street = 'aa' or m.office~.street = 'b'");
    where("token~ in ?1", IntStream.range(0, 1000).mapToObj(Integer::toHexString).toList());
    where("upper(email~) = upper(?1)", "CAPITAL@x");
    where("lower(email~) in ('capital@x', 'b@x')");
    where("token~ = lower(?1)", "B");
    where("name <> 'a@x' and token~ = 'a' and id > 0");
    where("case when token~ = ?1 then 1 else 0 end = 0", "a");
    where("sponsor.email~ = ?1", "a@x");
    where("exists (select 1 from Member s where s.sponsor = m and s.token~ = ?1)", "b");
    where("exists (select 1 from Member s where s.sponsor = m and m.token~ = ?1)", "b");
  }

  private void functionsOfValues() {
    for (String value : Arrays.asList("a", "  B", "\tb", null)) {
      where("token~ = lower(trim(cast(?1 as string)))", value);
      where("cast(?1 as string) is null or code~ <> cast(?1 as string)", value);
      where("code~ = coalesce(?1, 'c')", value);
    }
    where("email~ = lower(trim(from ?1)) or name = trim(from ?1)", " a@x ");
    where("lower(email~) = trim(lower(?1))", " CAPITAL@x ");
    where("token~ in (trim(leading '0' from ?1), trim(trailing '0' from ?2))", "00a", "0b0");
    where("email~ = concat(?1, '@', ?2) or email~ = ?3 || '@x'", "a", "x", "b");
    all.put(
        "a trimmed named parameter",
        (session, twin) ->
            ids(
                session
                    .createQuery(
                        "from Member where token~ = lower(trim(:e))".replace("~", twin),
                        Member.class)
                    .setParameter("e", " A ")
                    .list()));
    where("token~ = replace(?1, '-', '')", "-a-");
    where("serial~ = cast(?1 as Long)", 1L);
    where("born~ = cast(?1 as LocalDate)", LocalDate.of(2000, 1, 1));
    change(
        "update Member set email~ = lower(trim(from ?1)), phone~ = trim(from ?1) where id = 2",
        " Z ");
    criteria(
        "trim", (builder, token) -> builder.equal(token, builder.trim(builder.literal(" a "))));
  }

  private void sharedParameters() {
    where("name = ?1 or email~ = ?1", "a@x");
    where("email~ = ?1 or name = ?1", "a@x");
    where("email~ = ?1 or upper(name) = upper(?1)", "a@x");
    where("upper(name) = upper(?1) or email~ = ?1", "a@x");
    where("email~ = ?1 or name like concat(?1, '%')", "a@x");
    where("email~ in ?1 or name in ?1", List.of("a@x", "q"));
    where("token~ = ?1 or code~ = ?1 or codePlain = ?1", "a");
    where("?1 is null or token~ = ?1", "a");
    where("?1 is null or token~ = ?1", (Object) null);
    where("serial~ = ?1 or id = ?1 + 1", 1L);
    where("shift~ = ?1 or (shiftPlain = ?1 and id > 0)", DayOfWeek.MONDAY);
    where("?1 is null or shift~ = ?1", DayOfWeek.MONDAY);
  }

  private void types() {
    where("serial~ = ?1", 1L);
    where("serial~ in (0, 2, -1)");
    where("badge~ = ?1", badge(1));
    where("born~ <> ?1", LocalDate.of(2000, 1, 1));
    where("born~ = date 2000-01-02");
    where("shift~ in ?1", List.of(DayOfWeek.MONDAY, DayOfWeek.TUESDAY));
    where("shift~ = java.time.DayOfWeek.MONDAY");
    where("digest~ = ?1", (Object) new byte[] {1, 7});
    where("digest~ <> ?1", (Object) new byte[] {0, 7});
    where("donor~ = false");
  }

  private void queries() {
    select("select m.id, s.id from Member m left join m.sponsor s on s.token~ = ?1", "a");
    select("select m.id from Member m left join m.sponsor s where s.token~ <> ?1", "a");
    select("select id, token~ = ?1 from Member", "a");
    select("select count(*) filter (where token~ = ?1), count(phone~) from Member", "a");
    select(
        "select id from Member where token~ = ?1 union select id from Firm where vat~ = ?1", "a");
    select("with a as (select id as i from Member where token~ = 'a') select i from a");
    select("select distinct m.id, m.phone~, m.sponsor.email~ from Member m, Pet p");
    select("select distinct s.id, s.phone~ from Member m join m.sponsored s, Pet p");
    select("select m.phone~, count(*) from Member m, Pet p group by m.id, m.phone~");
    select("select count(*) from Member group by case when token~ = 'a' then 1 else 0 end");
    select("select count(distinct m.id, m.email~) from Member m, Pet p");
    select("select count(*) from (select distinct m.id as i, m.phone~ as n from Member m, Pet p)");
    where("exists (select s.phone~ from Member s where s.sponsor = m)");
    all.put(
        "the count of distinct rows",
        (session, twin) ->
            session
                .createSelectionQuery(
                    "select distinct m.id, m.email~ from Member m, Pet p".replace("~", twin),
                    Object[].class)
                .getResultCount());
    select("select id from Party where mail~ = ?1", "a");
    select("select id from Firm where mail~ <> ?1 and tax~ <> 'q'", "a");
    select("select id from Party p where treat(p as Firm).vat~ = ?1", "a");
    select("select id from Cat where chip~ = ?1", "a");
    select("select id from Pet p where treat(p as Dog).chip~ = ?1", "a");
    select("select id from Vehicle where plate~ in ('a', 'b')");
    select("select id from Vehicle v where treat(v as Car).plate~ <> 'a'");
    all.put(
        "subselect fetching",
        (session, twin) ->
            session
                .createQuery("from Member where token~ <> ?1".replace("~", twin), Member.class)
                .setParameter(1, "a")
                .list()
                .stream()
                .map(each -> Hibernate.unproxy(each, Member.class))
                .map(each -> each.id + " " + ids(each.sponsored))
                .sorted()
                .toList());
  }

  private void executions() {
    String fetching =
        "from Member m left join fetch m.sponsored where m.token~ <> ?1 order by m.id";
    execution("a page of a fetch join", fetching, query -> ids(query.setMaxResults(3).list()));
    String query = "from Member where token~ <> ?1 order by id";
    execution("a count", query, SelectionQuery::getResultCount);
    execution(
        "a lock", query, each -> ids(each.setLockMode(LockModeType.PESSIMISTIC_WRITE).list()));
    execution(
        "a stream",
        query,
        each -> {
          try (Stream<Member> members = each.getResultStream()) {
            return ids(members.toList());
          }
        });
  }

  private void execution(String name, String text, Function<SelectionQuery<Member>, Object> run) {
    all.put(
        name,
        (session, twin) ->
            run.apply(
                session
                    .createSelectionQuery(text.replace("~", twin), Member.class)
                    .setParameter(1, "a")));
  }

  private void statements() {
    change("update Member set name = 'z' where token~ = ?1", "a");
    change("update Member set phone~ = ?1 where id = 1", "z");
    change("update Member set email~ = ?1 where email~ <> ?1", "z");
    change("update Member set email~ = ?1, name = upper(?1) where id = 2", "z");
    change("update Member set code~ = 'z', serial~ = 7L where code~ in ('a', 'b')");
    change("update Member set email~ = ?1, code~ = null where id = 1", (Object) null);
    change("update Member m set m.home~.street = lower(?1) where id = 2", "Z");
    change("update Member m set m.home~ = null where id = 1");
    change("update Firm set name = 'z' where vat~ = ?1 or mail~ = ?1", "a");
    change("update Firm set vat~ = ?1, mail~ = ?1, name = upper(?1) where tax~ = 'a'", "z");
    change("update Firm set tax~ = ?1 where id in (1, 4)", "z");
    change("update Firm set vat~ = null, tax~ = null where id in (1, 4)");
    change("update Vehicle set plate~ = ?1 where plate~ in ('a', 'b')", "z");
    change("insert into Member (id) values (1) on conflict (id) do update set email~ = ?1", "z");
    change("delete from Party where mail~ in ?1", List.of("a", "b"));
    change("delete from Vehicle where plate~ <> ?1", "a");
    change("insert into Member (id, name) select id + 50, name from Member where token~ = ?1", "a");
    change("insert into Firm (id, name) select id + 50, name from Member where token~ = ?1", "a");
  }

  private void criteria() {
    criteria("equal", (builder, token) -> builder.equal(token, "a"));
    criteria("not", (builder, token) -> builder.equal(token, "a").not());
    criteria("notEqual", (builder, token) -> builder.notEqual(token, builder.literal("a")));
    criteria("in", (builder, token) -> token.in(List.of("a", "b")));
    criteria("not in", (builder, token) -> builder.not(token.in("a", "b")));
    criteria("as", (builder, token) -> builder.equal(token.as(String.class), "c"));
    all.put(
        "criteria with a shared parameter",
        (session, twin) -> {
          CriteriaBuilder builder = session.getCriteriaBuilder();
          CriteriaQuery<Member> query = builder.createQuery(Member.class);
          Root<Member> member = query.from(Member.class);
          ParameterExpression<String> login = builder.parameter(String.class);
          query.where(
              builder.or(
                  builder.equal(member.get("email" + twin), login),
                  builder.equal(builder.lower(member.get("name")), builder.lower(login))));
          return ids(session.createQuery(query).setParameter(login, "a@x").list());
        });
    all.put(
        "criteria update",
        (session, twin) -> {
          CriteriaBuilder builder = session.getCriteriaBuilder();
          CriteriaUpdate<Member> update = builder.createCriteriaUpdate(Member.class);
          Root<Member> member = update.from(Member.class);
          update.set("email" + twin, "z").where(builder.equal(member.get("code" + twin), "b"));
          return List.of(session.createMutationQuery(update).executeUpdate(), state(session, twin));
        });
  }

  private void criteria(String name, BiFunction<CriteriaBuilder, Path<String>, Predicate> where) {
    all.put(
        "criteria " + name,
        (session, twin) -> {
          CriteriaQuery<Member> query = session.getCriteriaBuilder().createQuery(Member.class);
          Path<String> token = query.from(Member.class).get("token" + twin);
          return ids(
              session
                  .createQuery(query.where(where.apply(session.getCriteriaBuilder(), token)))
                  .setQueryPlanCacheable(true)
                  .list());
        });
  }

  private void repositories() {
    derived("findByEmail~", "a@x");
    derived("findByEmail~", (Object) null);
    derived("findByEmail~IgnoreCase", "capital@X");
    derived("findByEmail~InIgnoreCase", List.of("A@x", "capital@x"));
    derived("findByToken~NotIn", List.of("a", "b"));
    derived("findByDonor~True");
    all.put(
        "the total of a distinct page",
        (session, twin) ->
            ReflectionTestUtils.<Page<?>>invokeMethod(
                    members(session), "emails" + twin, PageRequest.of(0, 2))
                .getTotalElements());
    derived("existsByHome~Street", "b");
    derived("findByCode~Not", "a", PageRequest.of(0, 2, Sort.by("id")));
    all.put(
        "query by example",
        (session, twin) -> {
          Member probe = new Member();
          ReflectionTestUtils.setField(probe, "email" + twin, "A@X");
          Example<Member> example = Example.of(probe, ExampleMatcher.matching().withIgnoreCase());
          return ids(members(session).findAll(example));
        });
  }

  private void derived(String method, Object... arguments) {
    all.put(
        method + Arrays.toString(arguments),
        (session, twin) -> {
          Object found =
              ReflectionTestUtils.invokeMethod(
                  members(session), method.replace("~", twin), arguments);
          if (found instanceof Page<?> page) {
            return List.of(page.getTotalElements(), ids(page.getContent()));
          }
          return found instanceof List<?> list ? ids(list) : found;
        });
  }

  private static Members members(Session session) {
    return new JpaRepositoryFactory(session).getRepository(Members.class);
  }

  /**
   * A member is a proxy, with empty fields, if the database returns a row that refers to it first.
   */
  private static List<Long> ids(List<?> members) {
    return members.stream().map(each -> ((Member) Hibernate.unproxy(each)).id).sorted().toList();
  }

  private void where(String condition, Object... parameters) {
    select("select id from Member m where " + condition, parameters);
  }

  private void select(String query, Object... parameters) {
    all.put(name(query, parameters), (session, twin) -> rows(session, twin, query, parameters));
  }

  private void change(String statement, Object... parameters) {
    all.put(
        name(statement, parameters),
        (session, twin) ->
            List.of(
                query(session, twin, statement, parameters).executeUpdate(), state(session, twin)));
  }

  private static String name(String query, Object[] parameters) {
    return "%s %.60s".formatted(query, Arrays.deepToString(parameters));
  }

  private static List<Object> state(Session session, String twin) {
    List<Object> state = new ArrayList<>();
    STATE.forEach(each -> state.add(rows(session, twin, each)));
    return state;
  }

  private static List<String> rows(
      Session session, String twin, String query, Object... parameters) {
    List<?> rows = query(session, twin, query, parameters).getResultList();
    return rows.stream().map(row -> Arrays.deepToString(new Object[] {row})).sorted().toList();
  }

  private static Query query(Session session, String twin, String text, Object[] parameters) {
    Query query = session.createQuery(text.replace("~", twin), null);
    for (int i = 0; i < parameters.length; i++) {
      query.setParameter(i + 1, parameters[i]);
    }
    return query;
  }
}
