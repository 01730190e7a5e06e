package dev.latchkey.samples.fields;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

@Entity
class Customer {

  @Id UUID id = UUID.randomUUID();

  @Encrypted(value = "customers", bindTo = "id")
  @Nullable String iban;

  @Column(unique = true)
  @Encrypted(value = "customers", index = @BlindIndex(keyset = "customers-index"))
  @Nullable String email;

  Customer() {}

  Customer(String email, String iban) {
    this.email = email;
    this.iban = iban;
  }
}
