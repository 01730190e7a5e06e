package dev.latchkey.soak.shop;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row whose values follow from its ID and a revision, so that any mixture shows. */
@Entity
public class Customer {

  /** Part of each row's plaintext, which no log may contain. */
  public static final String CANARY = "canary-plaintext";

  public static final String TABLE =
      """
      CREATE TABLE customer (id bigint PRIMARY KEY, email text, email_index bytea, iban text,
        note text, phone text, balance text);
      CREATE INDEX ON customer (email_index)
      """;

  @Id long id;

  @Encrypted(value = "emails", index = @BlindIndex(attribute = "emailIndex", keyset = "index"))
  String email = "";

  byte @Nullable [] emailIndex;

  @Encrypted(value = "ibans", bindTo = "id")
  String iban = "";

  @Encrypted("notes")
  String note = "";

  @Encrypted("phones")
  String phone = "";

  @Encrypted("balances")
  BigDecimal balance = BigDecimal.ZERO;

  public static Customer of(long id, int revision) {
    Customer customer = new Customer();
    customer.id = id;
    customer.email = email(id);
    customer.revise(revision);
    return customer;
  }

  static String email(long id) {
    return "%s-%s@example.org".formatted(CANARY, id);
  }

  void revise(int revision) {
    iban = "%s iban %s/%s".formatted(CANARY, id, revision);
    note = "%s note %s/%s".formatted(CANARY, id, revision);
    phone = "%s phone %s/%s".formatted(CANARY, id, revision);
    balance = BigDecimal.valueOf(revision, 2);
  }

  public String values() {
    return List.of(email, iban, note, phone, balance).toString();
  }
}
