package dev.latchkey.proof.model;

import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/** An entity whose value is stored as bytes, and is bound to its row. */
@Entity
class Invoice implements Row {

  @Id long id;

  @Encrypted(value = Column.VALUES, bindTo = "id")
  @JdbcTypeCode(SqlTypes.VARBINARY)
  @Nullable String iban;

  Invoice() {}

  Invoice(long id) {
    this.id = id;
  }

  @Override
  public long id() {
    return id;
  }

  @Override
  public @Nullable String value() {
    return iban;
  }

  @Override
  public void set(@Nullable String value) {
    iban = value;
  }
}
