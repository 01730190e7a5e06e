package dev.latchkey.proof.advice.twin;

import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.proof.advice.schema.Attribute;
import dev.latchkey.proof.advice.schema.Blueprint;
import dev.latchkey.proof.advice.schema.Database;
import dev.latchkey.proof.advice.schema.KeyForm;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.JDBCException;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;

/**
 * The customers as one running version of the application sees them.
 *
 * @param version for messages
 */
public record Shop(String version, Blueprint blueprint, Database database, SessionFactory factory) {

  /** How the outcome of a request begins if Latchkey has refused it with an explanation. */
  static final String REFUSED = "refused: ";

  static final String DONE = "done";

  /** The work of one transaction. */
  interface Request {
    Object run(Shop shop, Session session);
  }

  /** The outcome of a request that is committed. */
  String commit(Request request) {
    return outcome(() -> factory.fromTransaction(session -> request.run(this, session)));
  }

  /** The outcome that a request would have. It is rolled back. */
  String attempt(Request request) {
    return outcome(
        () ->
            rolledBack(
                session -> {
                  Object result = request.run(this, session);
                  if (blueprint.key() == KeyForm.DEFERRED) {
                    session
                        .createNativeMutationQuery("set constraints all immediate")
                        .executeUpdate();
                  }
                  return result;
                }));
  }

  <T> T rolledBack(Function<Session, T> work) {
    try (Session session = factory.openSession()) {
      session.beginTransaction();
      try {
        return work.apply(session);
      } finally {
        session.getTransaction().rollback();
      }
    }
  }

  private static String outcome(Supplier<Object> work) {
    try {
      return String.valueOf(work.get());
    } catch (RuntimeException ex) {
      for (Throwable cause = ex; cause != null; cause = cause.getCause()) {
        if (cause instanceof LatchkeyException
            || String.valueOf(cause.getMessage()).contains("use Plaintext.ACCEPT")) {
          return REFUSED + cause.getMessage();
        }
        if (cause instanceof JDBCException rejection) {
          return "rejected with %s/%s".formatted(rejection.getSQLState(), rejection.getErrorCode());
        }
      }
      throw ex;
    }
  }

  Class<?> type() {
    return factory.getMetamodel().entity("Customer").getJavaType();
  }

  String register(Session session, Customer customer) {
    Object entity = BeanUtils.instantiateClass(type());
    new DirectFieldAccessor(entity).setPropertyValues(customer.values());
    session.persist(entity);
    session.flush();
    return DONE;
  }

  /** Saves a copy of a generated customer under another ID. */
  public void registerAgain(long original, long id) {
    factory.inTransaction(session -> register(session, Customer.numbered(original).with("id", id)));
  }

  String change(Session session, Customer customer, String attribute, String value) {
    Object entity = session.find(type(), customer.id());
    if (entity == null) {
      return "not found";
    }
    new DirectFieldAccessor(entity).setPropertyValue(attribute, value);
    session.flush();
    return DONE;
  }

  List<String> findByEmail(Session session, String email) {
    return session
        .createSelectionQuery("from Customer where " + byEmail(), type())
        .setParameter("email", email)
        .getResultList()
        .stream()
        .map(this::describe)
        .sorted()
        .toList();
  }

  int updateByEmail(Session session, String email) {
    return session
        .createMutationQuery("update Customer set city = 'Ulm' where " + byEmail())
        .setParameter("email", email)
        .executeUpdate();
  }

  /** An application searches as its key compares. */
  private String byEmail() {
    return switch (blueprint.key()) {
      case LOWER_CASE -> "lower(email) = lower(:email)";
      case WITHIN_GROUP -> "team = 'retail' and email = :email";
      case PARTIAL -> "email = :email and deleted = false";
      default -> "email = :email";
    };
  }

  String describe(@Nullable Object entity) {
    if (entity == null) {
      return "not found";
    }
    DirectFieldAccessor fields = new DirectFieldAccessor(entity);
    return Stream.concat(
            Stream.of("id", "city"), blueprint.attributes().stream().map(Attribute::name))
        .map(name -> String.valueOf(fields.getPropertyValue(name)))
        .collect(joining("|"));
  }
}
