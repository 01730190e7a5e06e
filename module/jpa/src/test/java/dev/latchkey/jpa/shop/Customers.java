package dev.latchkey.jpa.shop;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

interface Customers extends JpaRepository<Customer, Long> {

  interface Iban {

    String getIban();
  }

  List<Customer> findByIban(String iban);

  List<Customer> findByHomeStreet(String street);

  List<Customer> findByNameAndIbanIsNotNull(String name);

  List<Customer> findByNameOrderByIban(String name);

  List<Iban> findByName(String name);

  void deleteByIban(String iban);

  boolean existsByIban(String iban);
}
