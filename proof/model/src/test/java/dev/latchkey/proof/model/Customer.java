package dev.latchkey.proof.model;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.jspecify.annotations.Nullable;

/** An entity whose value is stored as text, and is searchable. */
@Entity
class Customer implements Row {

  @Id long id;

  @Encrypted(
      value = Column.VALUES,
      index = @BlindIndex(attribute = "emailIndex", keyset = Column.INDEXES))
  @Nullable String email;

  byte @Nullable [] emailIndex;

  Customer() {}

  Customer(long id) {
    this.id = id;
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public @Nullable String value() {
    return email;
  }

  @Override
  public void set(@Nullable String value) {
    email = value;
  }
}
