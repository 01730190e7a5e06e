package dev.latchkey.releases.payees;

import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.jspecify.annotations.Nullable;

/** Has one column, which a converter used to encrypt. */
@Entity
public class Payee {

  @Id long id;

  @Encrypted(value = "payees", formerly = @Formerly(converter = IbanConverter.class))
  @Nullable String iban;

  protected Payee() {}

  Payee(long id) {
    this.id = id;
    this.iban = id > PayeeApplication.PAYEES ? null : "DE0012345678" + id;
  }
}
