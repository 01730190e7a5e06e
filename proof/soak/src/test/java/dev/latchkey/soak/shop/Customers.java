package dev.latchkey.soak.shop;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.fields.BlindIndex;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import org.springframework.stereotype.Component;

/** Writes, reads and searches rows. Each method returns the values of the rows that it found. */
@Component
class Customers {

  private final EntityManagerFactory database;
  private final BlindIndex emails;

  Customers(EntityManagerFactory database, @RotatingKey("index") BlindIndex emails) {
    this.database = database;
    this.emails = emails;
  }

  String insert(long id, int revision) {
    database.runInTransaction(entities -> entities.persist(Customer.of(id, revision)));
    return "";
  }

  /** Returns the values before the update. */
  String update(long id, int revision) {
    return database.callInTransaction(
        entities -> {
          Customer customer = entities.find(Customer.class, id);
          if (customer == null) {
            return "";
          }
          String before = customer.values();
          customer.revise(revision);
          return before;
        });
  }

  String read(long id) {
    Customer customer = database.callInTransaction(entities -> entities.find(Customer.class, id));
    return customer == null ? "" : customer.values();
  }

  String search(long id) {
    List<Customer> found =
        database.callInTransaction(
            entities ->
                entities
                    .createQuery("from Customer where emailIndex in :index", Customer.class)
                    .setParameter("index", emails.of(Customer.email(id)))
                    .getResultList());
    return String.join(" and ", found.stream().map(Customer::values).toList());
  }
}
