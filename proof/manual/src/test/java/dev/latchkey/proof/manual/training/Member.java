package dev.latchkey.proof.manual.training;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.fields.annotation.Plaintext;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.NamedQuery;
import org.jspecify.annotations.Nullable;

@Entity
@NamedQuery(name = "Member.named", query = "select m from Member m where m.email = :email")
public class Member {

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  @Nullable Long id;

  @Column(unique = true)
  @Encrypted(value = "customers", index = @BlindIndex(keyset = "customers-index"))
  @Nullable String email;

  @Encrypted(
      value = "customers",
      plaintext = Plaintext.WRITE,
      formerly = @Formerly(converter = OldCipher.class))
  @Nullable String note;

  public static Member of(@Nullable String email, @Nullable String note) {
    Member member = new Member();
    member.email = email;
    member.note = note;
    return member;
  }

  public @Nullable String email() {
    return email;
  }

  public static class OldCipher implements AttributeConverter<String, String> {

    @Override
    public @Nullable String convertToDatabaseColumn(@Nullable String value) {
      return value == null ? null : "old:" + value;
    }

    @Override
    public @Nullable String convertToEntityAttribute(@Nullable String stored) {
      return stored == null ? null : stored.substring("old:".length());
    }
  }
}
