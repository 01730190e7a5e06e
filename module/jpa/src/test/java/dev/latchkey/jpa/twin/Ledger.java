package dev.latchkey.jpa.twin;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.jdbc.Work;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** An application that books payments, with or without encrypted attributes. */
record Ledger(SessionFactory factory, Recorder recorder, boolean isEncrypted, Work tenant) {

  static final String[] TABLES = {
    "create table ledger_account (id bigint primary key)",
    "insert into ledger_account values (1)",
    "create table ledger_payment (id bigint primary key, amount bigint,"
        + " payer varchar(255), iban varchar(255), note varchar(255))"
  };

  @MappedSuperclass
  abstract static class Payment {
    @Id Long id;
    long amount;

    abstract void setPayer(String name);
  }

  @Entity(name = "LedgerPayment")
  static class PlainPayment extends Payment {
    String payer;
    String iban = "DE02";
    String note = "Rent";

    @Override
    void setPayer(String name) {
      payer = name;
    }
  }

  @Entity(name = "LedgerPayment")
  static class EncryptedPayment extends Payment {
    @Encrypted("customers")
    String payer;

    @Encrypted("customers")
    String iban = "DE02";

    @Encrypted("customers")
    String note = "Rent";

    @Override
    void setPayer(String name) {
      payer = name;
    }
  }

  static ApplicationContextRunner application(Schema schema, boolean isEncrypted) {
    return application(schema, isEncrypted, new Recorder());
  }

  static ApplicationContextRunner application(
      Schema schema, boolean isEncrypted, Recorder recorder) {
    return Entities.with(isEncrypted ? EncryptedPayment.class : PlainPayment.class)
        .withBean(Recorder.class, () -> recorder)
        .withPropertyValues(
            "spring.datasource.url=" + schema.url(),
            "spring.datasource.username=" + schema.user(),
            "spring.datasource.hikari.minimum-idle=1",
            "spring.jpa.hibernate.ddl-auto=none");
  }

  /** Starts an application, and returns what a task has observed in it. */
  static <T> T run(ApplicationContextRunner application, Function<Ledger, T> task) {
    AtomicReference<T> result = new AtomicReference<>();
    application.run(
        context -> {
          SessionFactory factory =
              context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
          boolean isEncrypted =
              factory.getMetamodel().getEntities().stream()
                  .anyMatch(each -> each.getJavaType() == EncryptedPayment.class);
          Recorder recorder = context.getBean(Recorder.class);
          result.set(task.apply(new Ledger(factory, recorder, isEncrypted, connection -> {})));
        });
    return result.get();
  }

  /** The same application, whose transactions begin with a statement that selects a tenant. */
  Ledger after(String statement) {
    return new Ledger(
        factory,
        recorder,
        isEncrypted,
        connection -> {
          try (var select = connection.createStatement()) {
            select.execute(statement);
          }
        });
  }

  Payment payment(long id, long amount, String payer) {
    Payment payment = isEncrypted ? new EncryptedPayment() : new PlainPayment();
    payment.id = id;
    payment.amount = amount;
    payment.setPayer(payer);
    return payment;
  }

  Payment find(Session session, long id) {
    Class<? extends Payment> type = isEncrypted ? EncryptedPayment.class : PlainPayment.class;
    return session.find(type, id);
  }

  /** Runs a transaction, and returns its statements. */
  List<String> inTransaction(Consumer<Session> work) {
    return recorder.record(
        () ->
            factory.inTransaction(
                session -> {
                  session.doWork(tenant);
                  work.accept(session);
                }));
  }

  List<String> save(long id, String payer) {
    return inTransaction(session -> session.persist(payment(id, 0, payer)));
  }

  /** Books 50, and sums the payments under a lock, after another transaction has booked 70. */
  long sumAfterAnotherTransaction(String payer) {
    AtomicReference<Long> sum = new AtomicReference<>();
    inTransaction(
        session -> {
          session.persist(payment(1001, 50, payer));
          session.flush();
          CompletableFuture.runAsync(
                  () ->
                      inTransaction(
                          other -> {
                            lockAccount(other);
                            other.persist(payment(1002, 70, "Bob"));
                          }))
              .orTimeout(30, TimeUnit.SECONDS)
              .join();
          lockAccount(session);
          sum.set(
              session
                  .createSelectionQuery("select sum(amount) from LedgerPayment", Long.class)
                  .getSingleResult());
        });
    return sum.get();
  }

  private static void lockAccount(Session session) {
    session
        .createNativeQuery("select id from ledger_account where id = 1 for update", Long.class)
        .getSingleResult();
  }
}
