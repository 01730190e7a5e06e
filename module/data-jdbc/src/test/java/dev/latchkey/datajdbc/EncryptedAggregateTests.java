package dev.latchkey.datajdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.data.jdbc.test.autoconfigure.DataJdbcTest;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Version;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.jdbc.repository.config.EnableJdbcRepositories;
import org.springframework.data.jdbc.repository.query.Query;
import org.springframework.data.jdbc.repository.support.JdbcRepositoryFactoryBean;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.relational.core.mapping.InsertOnlyProperty;
import org.springframework.data.repository.ListCrudRepository;
import org.springframework.data.repository.ListPagingAndSortingRepository;
import org.springframework.data.repository.NoRepositoryBean;
import org.springframework.data.repository.Repository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

@DataJdbcTest
class EncryptedAggregateTests {

  @SpringBootApplication
  @EnableJdbcRepositories(considerNestedRepositories = true)
  static class Shop {}

  record Address(@Encrypted("customers") String street) {}

  record Card(@Encrypted("customers") String number) {}

  record Phone(@Encrypted("customers") String number) {}

  record Passport(@Encrypted("customers") String number) {}

  static class Customer {
    @Id Long id;
    String name;

    @Encrypted("customers")
    String iban;

    @Encrypted("customers")
    byte[] photo;

    @Embedded.Nullable(prefix = "home_")
    Address home;

    @InsertOnlyProperty
    @Embedded.Nullable(prefix = "birth_")
    Address birth;

    @Embedded.Nullable(prefix = "work_")
    Address work;

    List<Card> cards;
    Set<Phone> phones;
    Passport passport;
  }

  record Supplier(@Id UUID id, @Version Long version, @Encrypted("customers") String iban) {}

  interface Customers
      extends ListCrudRepository<Customer, Long>, ListPagingAndSortingRepository<Customer, Long> {

    @Query("select * from customer where name = :name")
    List<Customer> named(String name);

    List<Customer> findByIban(String iban);

    List<Customer> findByIbanStartingWith(String start);

    List<Customer> findByNameOrderByName(String name);

    List<Customer> findByName(String name, Sort sort);

    List<Customer> findByName(String name, Pageable page);

    List<Customer> findByIbanIsNull();
  }

  interface Suppliers extends ListCrudRepository<Supplier, UUID> {}

  @Autowired Customers customers;
  @Autowired Suppliers suppliers;
  @Autowired JdbcAggregateTemplate template;
  @Autowired AutowireCapableBeanFactory beans;
  @Autowired JdbcTemplate jdbc;
  @Autowired ReencryptionSource tables;
  @Autowired RotationService keysets;

  private static Customer customer() {
    Customer customer = new Customer();
    customer.name = "Alice";
    customer.iban = "secret iban";
    customer.photo = new byte[] {1, 2, 3};
    customer.home = new Address("secret street");
    customer.birth = new Address("secret birth");
    customer.work = new Address("secret work");
    customer.cards = List.of(new Card("secret 1"), new Card("secret 2"));
    customer.phones = Set.of(new Phone("secret 3"), new Phone("secret 4"));
    customer.passport = new Passport("secret 5");
    return customer;
  }

  @Test
  void storesCiphertextAndReturnsWhatWasGiven() {
    Customer customer = customer();

    assertThat(customers.save(customer)).isSameAs(customer);

    assertThat(customer).usingRecursiveComparison().ignoringFields("id").isEqualTo(customer());
    for (String table : List.of("customer", "card", "phone", "passport")) {
      for (Map<String, Object> row : jdbc.queryForList("select * from " + table)) {
        assertThat(row.values()).asString().contains("lk:").doesNotContain("secret");
      }
    }
    assertThat(customers.findById(customer.id).orElseThrow())
        .usingRecursiveComparison()
        .isEqualTo(customer);
    assertThat(customers.named("Alice").get(0).iban).isEqualTo("secret iban");

    customer.work = new Address("secret office");
    customers.save(customer);
    assertThat(customers.findById(customer.id).orElseThrow())
        .usingRecursiveComparison()
        .isEqualTo(customer);
  }

  @Test
  void refusesQueriesThatCompareCiphertexts() {
    customers.save(customer());

    assertThat(customers.findByIbanIsNull()).isEmpty();
    for (Runnable query :
        List.<Runnable>of(
            () -> customers.findByIban("secret iban"),
            () -> customers.findByIbanStartingWith("secret"))) {
      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(query::run)
          .withMessage("Customer.iban is encrypted: queries can only test it for null");
    }
  }

  @Test
  void refusesToSortByCiphertexts() {
    customers.save(customer());
    Sort name = Sort.by("name");
    assertThat(customers.findAll(name)).hasSize(1);
    assertThat(customers.findByName("Alice", name)).hasSize(1);
    assertThat(customers.findByNameOrderByName("Alice")).hasSize(1);

    for (String attribute : List.of("iban", "home.street")) {
      Sort sort = Sort.by("name", attribute);
      for (Runnable query :
          List.<Runnable>of(
              () -> customers.findAll(sort),
              () -> customers.findAll(PageRequest.of(0, 5, sort)),
              () -> customers.findByName("Alice", sort),
              () -> customers.findByName("Alice", PageRequest.of(0, 5, sort)),
              () -> template.findAll(Customer.class, sort))) {
        assertThatExceptionOfType(LatchkeyException.class)
            .isThrownBy(query::run)
            .withMessageEndingWith("is encrypted: queries cannot sort by it");
      }
    }
  }

  @NoRepositoryBean // not by itself
  interface Sorted extends Repository<Customer, Long> {
    List<Customer> findByNameOrderByIban(String name);
  }

  @Test
  void refusesRepositoriesThatSortByCiphertexts() {
    JdbcRepositoryFactoryBean<Sorted, Customer, Long> repository =
        new JdbcRepositoryFactoryBean<>(Sorted.class);

    assertThatExceptionOfType(BeanCreationException.class)
        .isThrownBy(() -> beans.initializeBean(repository, "sorted"))
        .withStackTraceContaining("Customer.iban is encrypted: queries cannot sort by it");
  }

  @Test
  void encryptsRecords() {
    Supplier saved = suppliers.save(new Supplier(UUID.randomUUID(), null, "secret"));
    assertThat(saved.iban).isEqualTo("secret");
    Supplier updated = suppliers.save(new Supplier(saved.id, saved.version, null));
    assertThat(suppliers.findById(saved.id)).contains(updated);
    suppliers.save(new Supplier(saved.id, updated.version, "other"));
    assertThat(suppliers.findById(saved.id).orElseThrow().iban).isEqualTo("other");
  }

  @ParameterizedTest
  @CsvSource({"home_street, iban", "home_street, work_street", "iban, home_street"})
  void refusesWhatWasCopiedFromAnotherColumn(String column, String other) {
    Customer customer = customers.save(customer());
    jdbc.update("update customer set %s = %s".formatted(column, other));

    assertThatExceptionOfType(IllegalStateException.class)
        .isThrownBy(() -> customers.findById(customer.id))
        .withMessageContaining("Cannot decrypt customer." + column)
        .withMessageEndingWith("Its row has the ID " + customer.id);
  }

  @Test
  @Transactional(propagation = Propagation.NOT_SUPPORTED)
  void keepsKeysInUseUntilAllTablesAreReencrypted() {
    Rotator rotator = keysets.find("customers").orElseThrow();
    rotator.perform(
        KeyAction.ROTATE, null, true, "unknown"); // to a key that no other test decrypted with
    Customer customer = customers.save(customer());
    suppliers.save(new Supplier(UUID.randomUUID(), null, "secret"));
    long old = rotator.status().metadata().active().id();
    rotator.perform(KeyAction.ROTATE, null, true, "unknown");

    assertThat(tables.reencryptions()).hasSize(9);
    for (Reencryption<?> table : tables.reencryptions()) {
      assertThatExceptionOfType(RotationRefusedException.class)
          .isThrownBy(() -> rotator.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown"))
          .withMessageContaining("are still encrypted with key " + old);
      assertThat(table.withBatch(1).run().reencrypted()).as(table.what()).isPositive();
    }
    rotator.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown");
    assertThat(customers.findById(customer.id).orElseThrow())
        .usingRecursiveComparison()
        .isEqualTo(customer);
    customers.deleteAll();
    suppliers.deleteAll();
  }
}
