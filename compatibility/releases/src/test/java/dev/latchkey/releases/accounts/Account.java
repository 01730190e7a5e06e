package dev.latchkey.releases.accounts;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Has three unique indexes. Each keyset is named after the stage in which it is recorded. */
@Entity
public class Account {

  @Id long id;

  @Column(unique = true)
  @Encrypted(value = "accounts", index = @BlindIndex(keyset = "resting", nextColumn = "login_next"))
  String login = "";

  @Column(unique = true)
  @Encrypted(
      value = "accounts",
      index = @BlindIndex(keyset = "requested", nextColumn = "email_next"))
  String email = "";

  @Column(unique = true)
  @Encrypted(
      value = "accounts",
      index = @BlindIndex(keyset = "promoted", nextColumn = "phone_next"))
  String phone = "";

  protected Account() {}

  public Account(long id, String login, String email, String phone) {
    this.id = id;
    this.login = login;
    this.email = email;
    this.phone = phone;
  }

  /** The account in the recording. */
  public static Account ann() {
    return new Account(1, "ann", "ann@example.com", "555-0101");
  }
}
