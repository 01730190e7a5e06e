package dev.latchkey.proof.model;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.RollbackException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The acknowledged addresses of the members. Every instance must find them, and reject them as new.
 */
final class Members {

  private final Database database;
  private final NavigableMap<Long, String> emails = new TreeMap<>();
  private final Deque<String> released = new ArrayDeque<>();

  /** The result of a check depends only on the row and on the keys of the instance. */
  private final Set<List<?>> checked = new HashSet<>();

  private long ids;

  Members(Database database) {
    this.database = database;
  }

  void insert(Instance instance) {
    String email = freeAddress();
    long id = ++ids;
    instance.sessions().inTransaction(session -> session.persist(new Member(id, email)));
    emails.put(id, email);
  }

  /** Changes the address of the newest member, so that only runs move the older rows. */
  void change(Instance instance) {
    String email = freeAddress();
    long id = emails.lastKey();
    instance.sessions().inTransaction(session -> session.find(Member.class, id).email = email);
    released.add(requireNonNull(emails.put(id, email)));
  }

  /** Prefers a released address, which a stale index would block. */
  private String freeAddress() {
    return released.isEmpty() ? "member%s@example.com".formatted(++ids) : released.remove();
  }

  void check(List<Instance> instances) {
    database
        .keysOfMembers()
        .forEach(
            (id, stored) -> {
              String email = requireNonNull(emails.get(id));
              for (Instance instance : instances) {
                List<Long> held = IndexFleet.writtenKeys(instance);
                if (checked.add(List.of(id, email, stored, held))) {
                  String subject = "%s with the keys %s".formatted(instance.name(), held);
                  String row = "member %s with the keys %s".formatted(id, stored);
                  if (accepts(instance, email)) {
                    throw new AssertionError(subject + " stores a duplicate of " + row);
                  }
                  assertThat(search(instance, "email", email))
                      .as("%s searches for %s", subject, row)
                      .containsExactly(id);
                  String alias = new Member(id, email).alias;
                  if (alias != null) {
                    assertThat(search(instance, "alias", alias))
                        .as("%s searches for the alias of %s", subject, row)
                        .containsExactly(id);
                  }
                }
              }
            });
  }

  private static boolean accepts(Instance instance, String email) {
    try {
      instance.sessions().inTransaction(session -> session.persist(new Member(0, email)));
      return true;
    } catch (RollbackException ex) {
      assertThat(ex).rootCause().hasMessageContaining("unique constraint \"member_email_index");
      return false;
    }
  }

  private static List<Long> search(Instance instance, String attribute, String value) {
    return instance
        .sessions()
        .fromTransaction(
            session ->
                session
                    .createSelectionQuery(
                        "select m.id from Member m where m.%s = :value".formatted(attribute),
                        Long.class)
                    .setParameter("value", value)
                    .list());
  }
}
