package dev.latchkey.releases.members;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Has a hidden index column with the default name, and another with a name of its own. */
@Entity
public class Member {

  @Id long id;

  @Column(unique = true)
  @Encrypted(
      value = "emails",
      index = @BlindIndex(keyset = "email-index", normalization = Normalization.CASE_FOLD))
  String email = "";

  @Encrypted(value = "phones", index = @BlindIndex(keyset = "phone-index", column = "phone_hash"))
  String phone = "";

  protected Member() {}

  public Member(long id, String email, String phone) {
    this.id = id;
    this.email = email;
    this.phone = phone;
  }
}
