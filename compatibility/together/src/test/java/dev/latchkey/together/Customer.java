package dev.latchkey.together;

import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Customer {

  @Id String name = "";

  @Encrypted(value = "customers", bindTo = "name")
  String iban = "";
}
