package dev.latchkey.jpa.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.jpa.shop.Customer.Address;
import dev.latchkey.jpa.shop.Customer.Card;
import jakarta.persistence.EntityManager;
import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.CriteriaQuery;
import jakarta.persistence.criteria.Root;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;

@DataJpaTest
public class QueryGuardTests {

  public record Details(String iban, LocalDate born, Card card) {}

  @Autowired EntityManager entities;
  @Autowired Customers customers;

  @BeforeEach
  void saveCustomer() {
    Customer customer = new Customer();
    customer.name = "Alice";
    customer.iban = "DE02";
    customer.home = new Address("Main Street", "Rome");
    customers.saveAndFlush(customer);
    entities.clear();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select c.iban from Customer c",
        "select c.iban as x from Customer c order by c.name",
        "select c.name, c.iban from Customer c where c.iban is not null",
        "select c from Customer c where c.notes is null",
        "select new dev.latchkey.jpa.shop.QueryGuardTests$Details(c.iban, c.born, c.card) from"
            + " Customer c",
        "select c.home from Customer c",
        "select c.home.street from Customer c where c.home.city = 'Rome'",
        "select distinct c from Customer c",
        "select distinct c.id, c.iban, c.home from Customer c",
        "select c.iban, count(*) from Customer c group by c.id, c.iban",
        "select count(c.iban) from Customer c",
        "select c from Customer c where c.id = (select max(d.id) from Customer d)"
      })
  void allowsToSelect(String query) {
    assertThat(entities.createQuery(query, Object.class).getResultList()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select c from Customer c where c.iban = 'DE02'",
        "select c from Customer c where c.iban = c.iban",
        "select c from Customer c where c.iban in ('DE02')",
        "select c from Customer c where c.iban like 'DE%'",
        "select c from Customer c where c.children > 1",
        "select c from Customer c where c.home.street = 'Main Street'",
        "select c from Customer c where c.home = c.home",
        "select c from Customer c order by c.iban",
        "select c.iban from Customer c order by 1",
        "select c.iban as x from Customer c order by x",
        "select c.iban as x, count(c) from Customer c group by x",
        "select count(c) from Customer c group by c.born",
        "select distinct c.iban from Customer c",
        "select count(distinct c.iban) from Customer c",
        "select distinct c.name, c.iban from Customer c",
        "select distinct c.id, d.iban from Customer c, Customer d",
        "select c.iban from Customer c, Customer d group by d.id, c.iban",
        "select upper(c.iban) from Customer c",
        "select c.iban || '' from Customer c",
        "select coalesce(c.iban, '') from Customer c",
        "select c.iban from Customer c union select d.iban from Customer d",
        "select c from Customer c where c.name in (select d.iban from Customer d)",
        "select x.y from (select c.iban as y from Customer c) x",
        "select c from Customer c join Customer d on c.iban = d.iban",
        "with x as (select c.iban as y from Customer c) select z.y from x z where z.y = ''",
      })
  void refusesEverythingElse(String query) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> entities.createQuery(query, Object.class).getResultList())
        .withMessageMatching("(Customer|Address)\\.[\\w.]+ is encrypted: .*");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "update Customer c set c.iban = c.name",
        "update Customer c set c.name = c.iban",
        "update Customer c set c.name = 'Bob' where c.iban = 'DE02'",
        "delete from Customer c where c.iban = 'DE02'",
        "insert into Customer (name, iban) select c.name, c.name from Customer c",
        "insert into Customer (name, iban) values ('Bob', 'DE03')"
      })
  void refusesBulkChanges(String statement) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> entities.createQuery(statement).executeUpdate())
        .withMessageStartingWith("Customer.iban is encrypted");
  }

  @Test
  void guardsRepositories() {
    assertThat(customers.findByNameAndIbanIsNotNull("Alice")).hasSize(1);
    assertThat(customers.findByName("Alice"))
        .extracting(Customers.Iban::getIban)
        .containsExactly("DE02");
    for (Runnable query :
        List.<Runnable>of(
            () -> customers.findByIban("DE02"),
            () -> customers.findByHomeStreet("Main Street"),
            () -> customers.deleteByIban("DE02"),
            () -> customers.existsByIban("DE02"))) {
      assertThatExceptionOfType(LatchkeyException.class).isThrownBy(query::run);
    }
  }

  @Test
  void guardsCriteria() {
    CriteriaBuilder criteria = entities.getCriteriaBuilder();
    CriteriaQuery<Customer> query = criteria.createQuery(Customer.class);
    Root<Customer> customer = query.from(Customer.class);
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(
            () ->
                entities
                    .createQuery(query.where(criteria.equal(customer.get("iban"), "DE02")))
                    .getResultList());
  }
}
