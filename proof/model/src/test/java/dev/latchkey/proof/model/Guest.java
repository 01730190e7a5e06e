package dev.latchkey.proof.model;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.jspecify.annotations.Nullable;

/** An entity whose value has a unique index without a next column. */
@Entity
class Guest {

  @Id long id;

  @Encrypted(value = Column.VALUES, index = @BlindIndex(keyset = Column.INDEXES))
  @Nullable String email;

  /** Its index leads the pass of a run, which also writes the unique index. */
  @Encrypted(value = Column.VALUES, index = @BlindIndex(keyset = Column.INDEXES))
  @Nullable String alias;

  Guest() {}

  Guest(long id, String email) {
    this.id = id;
    this.email = email;
    this.alias = id % 3 == 0 ? null : "Alias " + id;
  }
}
