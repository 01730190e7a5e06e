package dev.latchkey.jpa.mapping;

import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Basic;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;

/** Enhanced like {@link Note}. */
@Entity
class BoundNote {

  @Id Long id;

  @Basic(fetch = FetchType.LAZY)
  @Encrypted(value = "customers", bindTo = "id")
  String text;
}
