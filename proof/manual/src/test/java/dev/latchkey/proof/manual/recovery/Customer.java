package dev.latchkey.proof.manual.recovery;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

@Entity
class Customer {

  @Id @GeneratedValue Long id;

  @Column(unique = true)
  @Encrypted(value = "customers", index = @BlindIndex(keyset = "customers-index"))
  String email;
}
