package dev.latchkey.samples.fields;

import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.JpaRepository;

interface Customers extends JpaRepository<Customer, UUID> {

  Optional<Customer> findByEmail(String email);
}
