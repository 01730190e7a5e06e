package dev.latchkey.jpa.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Entities;
import dev.latchkey.jpa.query.internal.RepositoryMethods;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.NamedQuery;
import java.lang.reflect.Method;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.FilterType;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.jpa.repository.QueryRewriter;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.data.repository.NoRepositoryBean;
import org.springframework.data.repository.Repository;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.ReflectionUtils;

/** Startup names exactly those methods with JPQL that fail when they are called. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class DeclaredQueriesTests {

  @Entity(name = "person")
  @NamedQuery(name = "Person.named", query = "from person order by email")
  @NamedQuery(name = "Person.overridden", query = "from person order by email")
  @NamedQuery(name = "Person.namedSearch", query = "from person where email = ?1")
  static class Person {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;
  }

  @Entity(name = "invitation")
  static class Invitation {
    @Id Long id;
    String email;
  }

  static class ById implements QueryRewriter {
    @Override
    public String rewrite(String query, Sort sort) {
      return query.replace("email", "id");
    }
  }

  @NoRepositoryBean
  interface Addressed<T> extends Repository<T, Long> {
    @Query("select e from #{#entityName} e where e.email like %?1%")
    List<T> inherited(String part);
  }

  interface Invitations extends Addressed<Invitation> {
    @Query("select i from invitation i where i.email in (select p.email from person p)")
    List<Invitation> accepted();
  }

  @Transactional
  interface People extends Addressed<Person> {
    @Query("select p from person p where p.email in (select i.email from invitation i)")
    List<Person> invited();

    @Query("select p from person p join invitation i on i.email = p.email")
    List<Person> joined();

    @Query("select count(distinct p.email) from person p")
    long distinct();

    @Query("select p.email as address from person p order by address")
    List<String> sortedByAlias();

    @Query("select p.email from person p union select q.email from person q")
    List<String> union();

    @Query("select p from person p where p.email > :#{[0].trim()}")
    List<Person> afterExpression(String email);

    @Query(
        value = "select p from person p",
        countQuery = "select count(distinct email) from person")
    Page<Person> counted(Pageable page);

    @Modifying
    @Query("update person set email = lower(email)")
    void fold();

    List<Person> named();

    List<Person> namedSearch(String email);

    @Query("from person")
    List<Person> overridden();

    @Query("select p from person p where p.email = ?#{[0].trim()} or p.email is null")
    List<Person> byExpression(String email);

    @Query("select p.email from person p")
    Page<String> paged(Pageable page);

    @Query(value = "from person", countQuery = "select count(distinct email) from person")
    List<Person> neverCounted();

    @Modifying
    @Query("update person set email = ?1")
    void assign(String email);

    @Query(value = "select p from person p order by p.email", queryRewriter = ById.class)
    List<Person> rewritten();

    @NativeQuery("select id from person order by email /* ciphertext */")
    List<Long> inSql();
  }

  @EnableJpaRepositories(
      considerNestedRepositories = true,
      includeFilters =
          @ComponentScan.Filter(type = FilterType.ASSIGNABLE_TYPE, classes = Addressed.class))
  static class OnlyThese {}

  @Test
  void areListedAndNotExecuted(CapturedOutput output) {
    Entities.with(Person.class, Invitation.class)
        .withUserConfiguration(OnlyThese.class)
        .withPropertyValues(
            "latchkey.keysets.index.template=HMAC_SHA256_PRF",
            "spring.jpa.properties.hibernate.generate_statistics=true")
        .run(
            context -> {
              SessionFactory factory =
                  context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
              assertThat(factory.getStatistics().getPrepareStatementCount()).isZero();
              assertThat(context.getBean(RepositoryMethods.class).problems())
                  .hasSize(11)
                  .allMatch(each -> each.kind().name().equals("query-refused"));
              assertThat(output).doesNotContain("A query is refused");

              List<String> failing =
                  Stream.of(People.class, Invitations.class)
                      .flatMap(type -> failing(type, context.getBean(type)))
                      .toList();

              assertThat(
                      Pattern.compile("The repository method (\\S+) will fail: \\S*Person.email")
                          .matcher(output.getAll())
                          .results()
                          .map(found -> found.group(1)))
                  .containsExactlyInAnyOrderElementsOf(failing)
                  .hasSize(11);
              assertThat(output).containsOnlyOnce("A query is refused");
            });
  }

  private static Stream<String> failing(Class<?> type, Object repository) {
    return Stream.of(type.getMethods())
        .filter(method -> isRefused(method, repository))
        .map(method -> type.getSimpleName() + "." + method.getName());
  }

  private static boolean isRefused(Method method, Object repository) {
    Object[] arguments =
        Stream.of(method.getParameterTypes())
            .map(type -> type == String.class ? "ann@a" : PageRequest.of(1, 1))
            .toArray();
    ReflectionUtils.makeAccessible(method);
    Throwable failure = catchThrowable(() -> method.invoke(repository, arguments));
    if (failure != null) {
      assertThat(failure).hasRootCauseInstanceOf(LatchkeyException.class);
    }
    return failure != null;
  }
}
