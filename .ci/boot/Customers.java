package shop;

import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.springframework.boot.CommandLineRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/** Uses an encrypted column, for .ci/older-spring-boot. */
@Component
record Customers(EntityManagerFactory entities, JdbcTemplate sql) implements CommandLineRunner {

  @Override
  public void run(String... arguments) {
    entities.runInTransaction(session -> session.persist(new Customer("alice", "DE02")));
    String loaded = entities.callInTransaction(session -> session.find(Customer.class, "alice").iban);
    String stored = sql.queryForObject("SELECT iban FROM customer", String.class);
    System.out.printf("Loaded %s, stored as plaintext: %s%n", loaded, stored.equals(loaded));
  }

  @Entity
  @Table(name = "customer")
  static class Customer {

    @Id String name;

    @Encrypted(value = "customers", bindTo = "name")
    String iban;

    Customer() {}

    Customer(String name, String iban) {
      this.name = name;
      this.iban = iban;
    }
  }
}
