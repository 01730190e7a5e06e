package dev.latchkey.jpa.index;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.internal.watch.KnownRows;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.reencryption.Tenants;
import jakarta.persistence.DiscriminatorColumn;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Table;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.DynamicInsert;
import org.hibernate.annotations.SoftDelete;
import org.hibernate.annotations.TenantId;
import org.hibernate.cfg.MultiTenancySettings;
import org.hibernate.context.spi.TenantSchemaMapper;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.support.DataAccessUtils;
import org.springframework.dao.support.PersistenceExceptionTranslator;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** A unique key rejects what it rejected before, while old rows still lack their current index. */
class DuplicatesIntegrationTests {

  private static final String ACCEPT = "latchkey.fields.accept-plaintext=true";
  private static final int OLD_ROWS = 12;

  @TempDir Path keys;

  /** The statements that the test's own thread has prepared. */
  private final List<String> sent = new ArrayList<>();

  @Entity(name = "club")
  static class Club {
    @Id Long id;
  }

  @MappedSuperclass
  abstract static class Person {
    @Id Long id;
    @ManyToOne Club club;
    boolean gone;

    abstract void set(String attribute, String value);
  }

  @Entity(name = "person")
  static class PlainPerson extends Person {
    String email;
    String login;
    String phone;
    String nick;

    @Override
    void set(String attribute, String value) {
      switch (attribute) {
        case "email" -> email = value;
        case "login" -> login = value;
        case "phone" -> phone = value;
        default -> nick = value;
      }
    }
  }

  @Embeddable
  static class Profile {
    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "folded", normalization = Normalization.CASE_FOLD))
    String nick;
  }

  @Entity(name = "person")
  static class EncryptedPerson extends Person {
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String login;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String phone;

    @Embedded Profile profile;

    @Override
    void set(String attribute, String value) {
      switch (attribute) {
        case "email" -> email = value;
        case "login" -> login = value;
        case "phone" -> phone = value;
        default -> {
          profile = new Profile();
          profile.nick = value;
        }
      }
    }
  }

  /**
   * Creates the table with four kinds of keys, and with old rows. No attribute maps {@code banned}
   * or {@code left_on}.
   *
   * @param suffix of the columns that the keys cover
   */
  private static Schema people(Database database, String suffix) {
    boolean isPostgres = database == Database.POSTGRESQL;
    String text = database == Database.H2 ? "varchar_ignorecase(1500)" : "varchar(700)";
    String active = "not gone and not banned and left_on is null";
    Schema schema =
        database
            .create()
            .execute(
                "create table club (id bigint primary key)",
                "insert into club values (1), (2)",
                """
                create table person (id bigint primary key, club_id bigint, gone boolean,
                  banned boolean default false, left_on date, email varchar(700), login varchar(700),
                  phone varchar(700), nick %2$s, email_index %1$s, login_index %1$s,
                  phone_index %1$s, nick_index %1$s)"""
                    .formatted(isPostgres ? "bytea" : "varbinary(21)", text),
                "create unique index one_email on person (email%s)".formatted(suffix),
                "create unique index one_login on person (club_id, login%s)".formatted(suffix),
                "create unique index one_nick on person (%s)"
                    .formatted(isPostgres && suffix.isEmpty() ? "lower(nick)" : "nick" + suffix));
    if (isPostgres) {
      schema.execute(
          "create unique index one_phone on person (phone%s) where %s".formatted(suffix, active));
    } else {
      schema.execute(
          "alter table person add alive int generated always as (case when %s then 1 end)"
              .formatted(active),
          "create unique index one_phone on person (phone%s, alive)".formatted(suffix));
    }
    for (int id = 1; id <= OLD_ROWS; id++) {
      schema.execute(
          ("insert into person (id, club_id, gone, banned, email, login, phone, nick)"
                  + " values (%1$s, %2$s, %3$s, %4$s, 'v%1$s', 'v%1$s', 'v%1$s', 'V%1$s')")
              .formatted(id, id % 3 == 0 ? "null" : id % 3, id % 4 == 0, id % 5 == 0));
    }
    return schema;
  }

  @ParameterizedTest
  @EnumSource(names = {"H2", "POSTGRESQL", "MARIADB"})
  void rejectsTheSameWritesAsATableWithoutEncryption(Database database) {
    String batches = "spring.jpa.properties.hibernate.jdbc.batch_size=20";
    run(
        version(people(database, ""), keys.resolve("twin"), PlainPerson.class, Club.class)
            .withPropertyValues(batches),
        twin ->
            run(
                watched(people(database, "_index"), EncryptedPerson.class, Club.class)
                    .withPropertyValues(
                        ACCEPT, batches, "latchkey.keysets.folded.template=HMAC_SHA256_PRF"),
                encrypted -> {
                  Random random = new Random(7);
                  Set<String> rejected = new HashSet<>();
                  compare(
                      "a value that another row gives up in the same batch",
                      (session, any) -> {
                        find(session, 1, any).set("email", "free");
                        find(session, 2, any).set("email", "v1");
                      },
                      twin,
                      encrypted);
                  for (int step = 0; step < 150; step++) {
                    if (step == 120) {
                      assertThat(encrypted.reencrypt("customers").failed()).isZero();
                    }
                    Write write = Write.random(step, random);
                    if (!compare(write.toString(), write::apply, twin, encrypted) && step < 120) {
                      rejected.add(write.attribute);
                    }
                  }
                  assertThat(rejected).contains("email", "login", "phone", "nick");
                  assertThat(sent).noneMatch(it -> it.contains("for update"));
                }));
  }

  /** Inserts a row, or changes one of the old rows. */
  private record Write(long id, String attribute, String value, long club, boolean gone, int kind) {

    static Write random(int step, Random random) {
      int kind = random.nextInt(8);
      return new Write(
          kind < 6 ? 100 + step : 1 + random.nextInt(OLD_ROWS),
          List.of("email", "login", "phone", "nick").get(random.nextInt(4)),
          "v" + (1 + random.nextInt(OLD_ROWS + 2)),
          random.nextInt(3),
          random.nextInt(4) == 0,
          kind);
    }

    void apply(Session session, Supplier<Person> created) {
      Person person = kind < 6 ? created.get() : find(session, id, created);
      if (kind == 7 && !attribute.equals("phone")) {
        bulk(session);
        return;
      }
      person.id = id;
      person.club = club == 0 ? null : session.getReference(Club.class, club);
      person.gone = gone;
      if (kind != 7) {
        person.set(attribute, value);
      }
      session.persist(person);
    }

    private void bulk(Session session) {
      String path = attribute.equals("nick") ? "email" : attribute;
      session
          .createMutationQuery("update person set %s = ?1 where id = ?2".formatted(path))
          .setParameter(1, value)
          .setParameter(2, id)
          .executeUpdate();
    }
  }

  private static Person find(Session session, long id, Supplier<Person> ofType) {
    return session.find(ofType.get().getClass(), id);
  }

  /** Returns whether both have accepted the write. */
  private static boolean compare(
      String what,
      BiConsumer<Session, Supplier<Person>> write,
      Application twin,
      Application encrypted) {
    boolean expected = accepts(twin, session -> write.accept(session, PlainPerson::new));
    assertThat(accepts(encrypted, session -> write.accept(session, EncryptedPerson::new)))
        .as(what)
        .isEqualTo(expected);
    return expected;
  }

  private static boolean accepts(Application application, Consumer<Session> write) {
    try {
      application.inTransaction(write);
      return true;
    } catch (RuntimeException ex) {
      assertThat(
              DataAccessUtils.translateIfNecessary(
                  ex.getCause() instanceof ConstraintViolationException cause ? cause : ex,
                  application.context().getBean(PersistenceExceptionTranslator.class)))
          .isInstanceOf(DataIntegrityViolationException.class);
      return false;
    }
  }

  @Entity(name = "account")
  static class Account {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    Long id;

    int visits;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;

    Account with(String address) {
      email = address;
      return this;
    }
  }

  private static Schema accounts(String key) {
    return Database.POSTGRESQL
        .create()
        .execute(
            "create table account (id bigserial primary key, visits int default 0, deleted boolean,"
                + " email text, email_index bytea)",
            key,
            "insert into account (email, deleted) values ('ann@x', false), ('bob@x', true)");
  }

  private static Schema accounts() {
    return accounts("create unique index one_email on account (email_index)");
  }

  private static boolean saves(String email, Application application) {
    return accepts(application, session -> session.persist(new Account().with(email)));
  }

  @Test
  void searchesOnlyForChangedValuesAndOnlyUntilTheRunIsComplete() {
    ApplicationContextRunner version =
        watched(accounts(), Account.class).withPropertyValues(ACCEPT);
    run(
        version,
        application -> {
          assertThatThrownBy(() -> application.save(new Account().with("ann@x")))
              .isInstanceOfSatisfying(
                  ConstraintViolationException.class,
                  it -> assertThat(it.getConstraintName()).isEqualTo("one_email"))
              .hasMessageContaining("Account.email")
              .hasMessageNotContaining("ann@x");
          assertThat(application.context().getBean(KnownRows.class).problems())
              .noneMatch(it -> it.asText().contains("paused"));

          sent.clear();
          application.inTransaction(session -> session.find(Account.class, 1L).visits++);
          assertThat(sent).noneMatch(it -> it.contains(" in ("));

          assertThat(application.reencrypt("customers").failed()).isZero();
          assertOnlyInserts("cem@x", application);
        });
    run(
        version,
        application -> {
          awaitTheSecondProbe(application);
          assertOnlyInserts("dan@x", application);
        });
  }

  /** The first write after a startup starts a probe, and writes search until it has ended. */
  private void awaitTheSecondProbe(Application application) {
    await()
        .pollInSameThread()
        .until(
            () -> {
              sent.clear();
              return saves(UUID.randomUUID().toString().substring(0, 8) + "@x", application)
                  && sent.stream().noneMatch(it -> it.contains("email_index in"));
            });
  }

  private void assertOnlyInserts(String email, Application application) {
    sent.clear();
    assertThat(saves(email, application)).isTrue();
    assertThat(saves("bob@x", application)).isFalse();
    assertThat(sent).isNotEmpty().noneMatch(it -> it.contains("email_index in"));
  }

  @Test
  void rejectsADuplicateWhileBeansAreCreated() {
    run(
        version(accounts(), keys, Account.class).withPropertyValues(ACCEPT).withBean(Seeder.class),
        application ->
            assertThat(application.context().getBean(Seeder.class).failure)
                .isInstanceOf(ConstraintViolationException.class));
  }

  static class Seeder implements InitializingBean {
    private final SessionFactory factory;
    Throwable failure;

    Seeder(EntityManagerFactory factory) {
      this.factory = factory.unwrap(SessionFactory.class);
    }

    @Override
    public void afterPropertiesSet() {
      failure =
          catchThrowable(
              () -> factory.inTransaction(session -> session.persist(new Account().with("ann@x"))));
    }
  }

  @Test
  void findsRowsOfAnOlderKeyWithoutSendingPlaintext() {
    Schema schema = accounts().execute("delete from account");
    run(
        watched(schema, Account.class),
        application -> {
          assertThat(saves("ann@x", application)).isTrue();
          application.context().getBean(KnownRows.class).inspect();
          application.rotate("index");
          sent.clear();

          assertThat(saves("ann@x", application)).isFalse();
          assertThat(saves("bob@x", application)).isTrue();
          assertThat(sent).noneMatch(it -> it.contains("email in"));
        });
  }

  @SoftDelete
  @Entity(name = "account")
  static class Deletable {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email;
  }

  @Test
  void acceptsTheValueOfASoftDeletedRow() {
    Schema schema =
        accounts("create unique index one_email on account (email_index) where not deleted");
    run(
        version(schema, keys, Deletable.class).withPropertyValues(ACCEPT),
        application -> {
          Deletable account = new Deletable();
          account.id = 9L;
          account.email = "ann@x";
          assertThat(accepts(application, session -> session.persist(account))).isFalse();
          account.email = "bob@x";
          assertThat(accepts(application, session -> session.persist(account))).isTrue();
        });
  }

  @Entity(name = "Buyer")
  @Table(name = "account")
  static class Buyer {
    @Id Long id = 9L;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "ann@x";
  }

  @Entity(name = "Seller")
  static class Seller extends Buyer {}

  @Test
  void comparesTheDiscriminatorAlsoInAStatelessSession() {
    Schema schema =
        accounts("alter table account add dtype text, add unique (dtype, email_index)")
            .execute("update account set dtype = 'Seller'");
    run(
        version(schema, keys, Buyer.class, Seller.class).withPropertyValues(ACCEPT),
        application -> {
          SessionFactory factory = application.factory();
          assertThatThrownBy(() -> factory.inStatelessSession(it -> it.insert(new Seller())))
              .isInstanceOf(ConstraintViolationException.class);
          factory.inStatelessTransaction(it -> it.insert(new Buyer()));
          factory.inStatelessTransaction(it -> it.update(it.get(Seller.class, 1L)));
        });
  }

  @Test
  void proceedsAndAsksForAPauseIfOnlyTheInsertComputesAPartOfTheKey() {
    Schema schema =
        accounts(
            "alter table account add day date default current_date, add unique (email_index, day)");
    run(
        version(schema, keys, Account.class).withPropertyValues(ACCEPT),
        application -> {
          assertThat(saves("cem@x", application)).isTrue();

          assertThat(application.context().getBean(KnownRows.class).problems())
              .anyMatch(it -> it.asText().contains("Keep writes paused"));
        });
  }

  @Test
  void leavesADeferredKeyToTheCommit() {
    Schema schema = accounts("alter table account add unique (email_index) initially deferred");
    run(
        version(schema, keys, Account.class).withPropertyValues(ACCEPT),
        application -> {
          application.inTransaction(
              session -> {
                session.find(Account.class, 1L).email = "bob@x";
                session.find(Account.class, 2L).email = "ann@x";
              });

          assertThat(application.find(Account.class, 1L).email).isEqualTo("bob@x");
          assertThat(application.context().getBean(KnownRows.class).problems())
              .anyMatch(it -> it.asText().contains("Keep writes paused"));
        });
  }

  @DynamicInsert
  @Entity(name = "account")
  static class OfTenant {
    @Id Long id = 9L;
    @TenantId String tenant;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "ann@x";
  }

  @Test
  void comparesTheTenantThatHibernateAssigns() {
    Schema schema =
        accounts("alter table account add tenant text, add unique (tenant, email_index)")
            .execute("update account set tenant = 'acme'");
    run(
        version(schema, keys, OfTenant.class).withPropertyValues(ACCEPT),
        application -> {
          assertThatThrownBy(() -> saveAs("acme", new OfTenant(), application))
              .isInstanceOf(ConstraintViolationException.class);
          saveAs("globex", new OfTenant(), application);
        });
  }

  private static void saveAs(Object tenant, Object entity, Application application) {
    try (Session session =
        application.factory().withOptions().tenantIdentifier(tenant).openSession()) {
      session.inTransaction(
          it -> {
            session.persist(entity);
            session.flush();
          });
    }
  }

  @Test
  void searchesTheSchemaThatHibernateChoosesForTheTenant() {
    Schema tenant = accounts();
    String name = tenant.text("select current_schema()");
    TenantSchemaMapper<Object> schemas = Object::toString;
    run(
        version(Database.POSTGRESQL.create(), keys, Account.class)
            .withPropertyValues(ACCEPT)
            .withBean(
                HibernatePropertiesCustomizer.class,
                () -> all -> all.put(MultiTenancySettings.MULTI_TENANT_SCHEMA_MAPPER, schemas)),
        application -> {
          assertThatThrownBy(() -> saveAs(name, new Account().with("ann@x"), application))
              .isInstanceOf(ConstraintViolationException.class);
          saveAs(name, new Account().with("cem@x"), application);
        });
  }

  @Test
  void searchesBehindARoutingDataSourceWhoseDefaultLacksTheTable() {
    ThreadLocal<String> current = new ThreadLocal<>();
    BiConsumer<String, Runnable> runAs =
        (tenant, task) -> {
          current.set(tenant);
          try {
            task.run();
          } finally {
            current.remove();
          }
        };
    AbstractRoutingDataSource router =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return current.get();
          }
        };
    Schema main = Database.POSTGRESQL.create();
    router.setDefaultTargetDataSource(source(main));
    router.setTargetDataSources(
        Map.of(
            "acme", source(accounts().execute("delete from account")),
            "globex", source(accounts())));
    run(
        version(main, keys, Account.class)
            .withPropertyValues(ACCEPT)
            .withBean(DataSource.class, () -> router)
            .withBean(Tenants.class, () -> Tenants.of(() -> List.of("acme", "globex"), runAs)),
        application -> {
          runAs.accept("globex", () -> assertThat(saves("ann@x", application)).isFalse());
          runAs.accept("acme", () -> assertThat(saves("ann@x", application)).isTrue());
        });
  }

  private static DataSource source(Schema schema) {
    return new DriverManagerDataSource(schema.url(), schema.user(), "");
  }

  @Entity(name = "account")
  static class Folded {
    @Id Long id = 9L;

    @Encrypted(
        value = "customers",
        bindTo = "id",
        index = @BlindIndex(keyset = "index", normalization = Normalization.CASE_FOLD))
    String email = "ann@x";
  }

  @Test
  void ignoresCaseInAColumnOfCitext() {
    Schema schema =
        accounts()
            .execute(
                "drop extension if exists citext cascade",
                "create extension citext",
                "alter table account alter email type citext using upper(email)");
    run(
        version(schema, keys, Folded.class).withPropertyValues(ACCEPT),
        application ->
            assertThat(accepts(application, session -> session.persist(new Folded()))).isFalse());
  }

  @Entity(name = "account")
  static class Refolded {
    @Id Long id = 9L;

    @Encrypted(
        value = "customers",
        index =
            @BlindIndex(
                keyset = "index",
                normalization = Normalization.CASE_FOLD,
                formerly = Normalization.UNICODE))
    String email = "Ann@x";
  }

  @Test
  void findsARowWithTheIndexOfTheFormerNormalization() {
    Schema schema = accounts().execute("delete from account");
    run(version(schema, keys, Account.class), it -> it.save(new Account().with("Ann@x")));
    run(
        version(schema, keys, Refolded.class),
        application -> {
          Refolded account = new Refolded();
          assertThat(accepts(application, session -> session.persist(account))).isFalse();
          account.email = "Bob@x";
          assertThat(accepts(application, session -> session.persist(account))).isTrue();
        });
  }

  @Test
  void searchesALargeOptionalColumnOnlyIfPlaintextRemains() {
    Schema schema =
        accounts()
            .execute(
                "delete from account",
                "insert into account (id, email)"
                    + " select n, case n when 25600 then 'ann@x' end from generate_series(100, 28000) n");
    ApplicationContextRunner version = watched(schema, Account.class).withPropertyValues(ACCEPT);
    run(version, application -> assertThat(saves("ann@x", application)).isFalse());

    schema.execute("delete from account where email = 'ann@x'");
    run(
        version,
        application -> {
          awaitTheSecondProbe(application);
          sent.clear();
          assertThat(saves("ann@x", application)).isTrue();
          assertThat(sent).isNotEmpty().noneMatch(it -> it.contains("email_index in"));
        });
  }

  @Embeddable
  @DiscriminatorColumn(name = "kind")
  static class Pet {
    String name = "Rex";
  }

  @Embeddable
  static class Dog extends Pet {}

  @Entity(name = "account")
  @Table(name = "\"Order\"")
  static class Owner {
    @Id Long id = 9L;
    Pet pet = new Dog();

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "ann@x";
  }

  @Test
  void writesAnEmbeddableWithSubclassesToAQuotedTable() {
    Schema schema =
        accounts()
            .execute(
                "alter table account add kind text, add name text",
                "alter table account rename to \"Order\"");
    run(
        version(schema, keys, Owner.class, Pet.class, Dog.class).withPropertyValues(ACCEPT),
        application -> {
          Owner owner = new Owner();
          assertThat(accepts(application, session -> session.persist(owner))).isFalse();
          owner.email = "cem@x";
          assertThat(accepts(application, session -> session.persist(owner))).isTrue();
        });
  }

  record Buffer(EntityManagerFactory factory) implements DisposableBean {

    @Override
    public void destroy() {
      factory.runInTransaction(it -> it.persist(new Account().with("cem@x")));
    }
  }

  @Test
  void savesForTheFirstTimeDuringShutdown() {
    Schema schema = accounts().execute("delete from account");

    run(version(schema, keys, Account.class).withBean(Buffer.class), application -> {});

    assertThat(schema.text("select count(*) from account")).isEqualTo("1");
  }

  private ApplicationContextRunner watched(Schema schema, Class<?>... entities) {
    Thread test = Thread.currentThread();
    MethodInterceptor statements =
        call -> {
          if (call.getMethod().getName().equals("prepareStatement")
              && Thread.currentThread().equals(test)) {
            sent.add((String) call.getArguments()[0]);
          }
          return call.proceed();
        };
    MethodInterceptor connections =
        call -> {
          Object result = call.proceed();
          return result instanceof Connection ? proxy(result, statements) : result;
        };
    return version(schema, keys, entities)
        .withBean(
            BeanPostProcessor.class,
            () ->
                new BeanPostProcessor() {
                  @Override
                  public Object postProcessAfterInitialization(Object bean, String name) {
                    return bean instanceof DataSource ? proxy(bean, connections) : bean;
                  }
                });
  }

  private static Object proxy(Object target, MethodInterceptor advice) {
    ProxyFactory proxy = new ProxyFactory(target);
    proxy.addAdvice(advice);
    return proxy.getProxy();
  }
}
