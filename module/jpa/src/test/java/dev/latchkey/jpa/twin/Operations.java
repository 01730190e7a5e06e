package dev.latchkey.jpa.twin;

import static dev.latchkey.jpa.twin.Model.any;
import static jakarta.persistence.LockModeType.OPTIMISTIC;
import static jakarta.persistence.LockModeType.OPTIMISTIC_FORCE_INCREMENT;
import static jakarta.persistence.LockModeType.PESSIMISTIC_FORCE_INCREMENT;
import static jakarta.persistence.LockModeType.PESSIMISTIC_READ;
import static jakarta.persistence.LockModeType.PESSIMISTIC_WRITE;

import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.reencryption.ReencryptionSource;
import jakarta.persistence.Entity;
import jakarta.persistence.LockModeType;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.query.SelectionQuery;

/** What an application does with a row. Equal random numbers give twins the same operation. */
final class Operations {

  private final Side side;
  private final Random random;
  private final String entity;
  private final long serial;

  /** Whether the session holds locks, for which another transaction would wait. */
  private boolean hasLocks;

  /** After it locks tables one by one, Hibernate misses changes inside of plain values. */
  private boolean isLocked;

  /**
   * Chooses a row.
   *
   * @param unused the serial number of a new one
   */
  Operations(Side side, long seed, long unused) {
    this.side = side;
    this.random = new Random(seed);
    this.entity = side.model.entity();
    List<Long> known = List.copyOf(side.ids.keySet());
    this.serial = known.size() < 2 ? unused : known.get(random.nextInt(known.size()));
  }

  void performOne() {
    side.observe("row", serial);
    if (!side.ids.containsKey(serial)) {
      insert();
      return;
    }
    Statements statements = new Statements(side, random, entity, serial);
    switch (random.nextInt(24)) {
      case 0 -> remove();
      case 1, 2 -> updateStateless();
      case 3, 4 -> statements.select();
      case 5, 6 -> statements.search();
      case 7, 8, 9 -> statements.executeBulk();
      case 10 -> statements.selectObjects();
      case 11, 12, 13 -> new Searches(side, random).perform();
      default -> side.factory.inTransaction(session -> work(session, obtain(session)));
    }
  }

  private Object id() {
    return side.ids.get(serial);
  }

  private void insert() {
    Object created = side.create(serial, random);
    if (random.nextInt(4) == 0) {
      side.observe("insert stateless");
      side.factory.inStatelessTransaction(session -> session.insert(created));
    } else {
      side.observe("persist");
      hasLocks = true;
      side.factory.inTransaction(
          session -> {
            session.persist(created);
            for (int steps = random.nextInt(3); steps > 0; steps--) {
              change(created);
              session.flush();
            }
          });
    }
    side.ids.put(serial, side.factory.getPersistenceUnitUtil().getIdentifier(created));
  }

  private void remove() {
    if (random.nextInt(4) == 0) {
      Object detached = detached();
      side.observe("delete stateless");
      side.factory.inStatelessTransaction(session -> session.delete(detached));
    } else {
      side.factory.inTransaction(
          session -> {
            Object removed = obtain(session);
            session.flush(); // else Hibernate fails on a merged entity with a lazy attribute
            session.remove(removed);
          });
      side.observe("remove");
    }
    side.ids.remove(serial);
  }

  private Object obtain(Session session) {
    String how =
        any(
            random,
            "find",
            "find",
            "reference",
            "reference",
            "lock",
            "query",
            "merge",
            "merge",
            "parent",
            "several",
            "stream",
            "locking query");
    side.observe(how);
    return switch (how) {
      case "find" -> session.find(side.type, id());
      case "reference" -> session.getReference(side.type, id());
      case "lock" -> {
        hasLocks = true;
        isLocked = true;
        yield session.find(side.type, id(), PESSIMISTIC_WRITE);
      }
      case "parent" -> {
        Class<?> parent = side.type.getSuperclass();
        Class<?> found = parent.isAnnotationPresent(Entity.class) ? parent : side.type;
        yield session.find(found, id());
      }
      case "several" ->
          session
              .findMultiple(side.type, List.copyOf(side.ids.values()))
              .get(List.copyOf(side.ids.keySet()).indexOf(serial));
      case "query" -> query(session).getSingleResult();
      case "stream" -> {
        try (Stream<?> rows = query(session).getResultStream()) {
          yield rows.findFirst().orElseThrow();
        }
      }
      case "locking query" -> {
        hasLocks = true;
        isLocked = true;
        yield query(session).setLockMode(PESSIMISTIC_WRITE).getSingleResult();
      }
      default -> session.merge(detached());
    };
  }

  private SelectionQuery<?> query(Session session) {
    return session
        .createSelectionQuery("from %s where serial = ?1".formatted(entity), side.type)
        .setParameter(1, serial);
  }

  /** An entity of an earlier session, or a new object for the same row. */
  private Object detached() {
    Model.Shape shape = side.model.shape();
    if (random.nextBoolean()
        && !shape.isVersioned()
        && shape.id() != Model.Id.SEQUENCE
        && shape.id() != Model.Id.IDENTITY) {
      return side.create(serial, random);
    }
    Object loaded =
        side.factory.fromSession(
            session -> {
              Object found = session.find(side.type, id());
              side.observe("detach", side.show(found));
              return found;
            });
    change(loaded);
    return loaded;
  }

  private void work(Session session, Object managed) {
    for (int steps = 1 + random.nextInt(5); steps > 0; steps--) {
      switch (random.nextInt(14)) {
        case 0 -> side.observe("read", side.show(managed));
        case 1 -> withLocks("flush", session::flush);
        case 2 ->
            withLocks(
                "query",
                () ->
                    session
                        .createSelectionQuery("select city from " + entity, String.class)
                        .list());
        case 3 -> refreshOrLock(session, managed);
        case 7 -> {
          boolean isReadOnly = random.nextBoolean();
          side.observe("read-only", isReadOnly);
          session.setReadOnly(managed, true);
          session.setReadOnly(managed, isReadOnly);
        }
        case 4, 5 -> changeInAnotherTransaction();
        case 6 -> rotateOrReencrypt();
        default -> change(managed);
      }
    }
    side.observe("commit");
  }

  private void refreshOrLock(Session session, Object managed) {
    LockModeType mode =
        side.model.shape().isVersioned()
            ? any(
                random,
                PESSIMISTIC_WRITE,
                OPTIMISTIC,
                OPTIMISTIC_FORCE_INCREMENT,
                PESSIMISTIC_FORCE_INCREMENT)
            : any(random, PESSIMISTIC_WRITE, PESSIMISTIC_READ);
    int step = random.nextInt(5);
    if (step < 2) {
      side.observe("refresh");
      session.refresh(managed);
      return;
    }
    isLocked = true;
    if (step == 2) {
      withLocks("refresh " + mode, () -> session.refresh(managed, mode));
    } else {
      withLocks("lock " + mode, () -> session.lock(managed, mode));
    }
  }

  private void withLocks(String name, Runnable step) {
    side.observe(name);
    hasLocks = true;
    step.run();
  }

  private void change(Object changed) {
    switch (random.nextInt(isLocked ? 8 : 12)) {
      case 0, 1, 2 -> {
        String city = "City " + random.nextInt(100);
        side.observe("move to", city);
        side.write(changed, "city", city);
      }
      case 8, 9, 10, 11 -> side.changeInPlace(changed, side.anyAttribute(random), random);
      case 7 -> {
        side.observe("clear embeddables");
        side.write(changed, "parts", null);
      }
      default -> side.set(changed, side.anyAttribute(random), random);
    }
  }

  private void changeInAnotherTransaction() {
    if (!hasLocks) {
      side.observe("in another transaction:");
      side.factory.inTransaction(
          other -> side.set(other.find(side.type, id()), side.anyAttribute(random), random));
    }
  }

  private void rotateOrReencrypt() {
    String keyset = any(random, "customers", "index");
    boolean rotates = random.nextInt(4) == 0 || hasLocks;
    side.observe(rotates ? "rotate " + keyset : "re-encrypt");
    if (side.isEncrypted && rotates) {
      side.context
          .getBean(RotationService.class)
          .find(keyset)
          .orElseThrow()
          .perform(KeyAction.ROTATE, null, true, "test");
    } else if (side.isEncrypted) {
      side.context.getBean(ReencryptionSource.class).reencryptions().stream()
          .filter(column -> column.what().contains(side.model.table("")))
          .filter(column -> column.run().failed() > 0)
          .forEach(column -> side.observe("cannot re-encrypt", column.what()));
    }
  }

  private void updateStateless() {
    boolean reads = random.nextBoolean();
    Object detached = reads ? null : detached();
    boolean upserts = random.nextInt(6) == 0;
    side.observe(upserts ? "upsert" : "update stateless");
    side.factory.inStatelessTransaction(
        session -> {
          Object updated = reads ? session.get(side.type, id()) : detached;
          change(updated);
          if (upserts && isLoaded(updated)) {
            session.upsert(updated);
          } else {
            session.update(updated);
          }
        });
  }

  /** Hibernate cannot upsert a lazy attribute that is not loaded, also without encryption. */
  private boolean isLoaded(Object entity) {
    return side.factory.getMetamodel().entity(side.type).getAttributes().stream()
        .allMatch(each -> Hibernate.isPropertyInitialized(entity, each.getName()));
  }
}
