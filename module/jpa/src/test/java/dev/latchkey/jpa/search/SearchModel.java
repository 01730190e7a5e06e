package dev.latchkey.jpa.search;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.SecondaryTable;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hibernate.annotations.Fetch;
import org.hibernate.annotations.FetchMode;
import org.springframework.test.util.ReflectionTestUtils;

/** Entities in which each encrypted attribute {@code x} has a plain twin {@code xPlain}. */
final class SearchModel {

  static final Class<?>[] ENTITIES = {
    Member.class, Party.class, Firm.class, Pet.class, Cat.class, Dog.class, Vehicle.class, Car.class
  };

  private SearchModel() {}

  @Embeddable
  record Address(
      @Encrypted(value = "customers", index = @BlindIndex(keyset = "index")) String street) {}

  @Embeddable
  record PlainAddress(@Column(name = "street_plain") String street) {}

  @Entity(name = "Member")
  @jakarta.persistence.Table(name = "club_member")
  static class Member {
    @Id Long id;
    String name;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "folded", normalization = Normalization.CASE_FOLD))
    String email;

    String emailPlain;

    @Encrypted(value = "customers", bindTo = "id", index = @BlindIndex(keyset = "index"))
    String token;

    String tokenPlain;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    Long serial;

    Long serialPlain;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    UUID badge;

    UUID badgePlain;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    LocalDate born;

    LocalDate bornPlain;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    DayOfWeek shift;

    DayOfWeek shiftPlain;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    byte[] digest;

    byte[] digestPlain;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    Boolean donor;

    Boolean donorPlain;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "numbers", normalization = Normalization.NUMERIC))
    BigDecimal fee;

    BigDecimal feePlain;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "codeIndex", keyset = "index"))
    String code;

    byte[] codeIndex;
    String codePlain;

    @Encrypted("customers")
    String phone;

    String phonePlain;

    Address home;
    PlainAddress homePlain;

    @AttributeOverride(name = "street", column = @Column(name = "office"))
    Address office;

    @AttributeOverride(name = "street", column = @Column(name = "office_plain"))
    PlainAddress officePlain;

    @ManyToOne(fetch = FetchType.LAZY)
    Member sponsor;

    @OneToMany(mappedBy = "sponsor")
    @Fetch(FetchMode.SUBSELECT)
    List<Member> sponsored = new ArrayList<>();
  }

  @Entity(name = "Party")
  @Inheritance(strategy = InheritanceType.JOINED)
  static class Party {
    @Id Long id;
    String name;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String mail;

    String mailPlain;
  }

  @Entity(name = "Firm")
  @SecondaryTable(name = "firm_tax")
  static class Firm extends Party {

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String vat;

    String vatPlain;

    @Column(table = "firm_tax")
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String tax;

    @Column(table = "firm_tax")
    String taxPlain;
  }

  @Entity(name = "Pet")
  static class Pet {
    @Id Long id;
  }

  @Entity(name = "Cat")
  static class Cat extends Pet {

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String chip;

    String chipPlain;
  }

  @Entity(name = "Dog")
  static class Dog extends Pet {

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String chip;

    String chipPlain;
  }

  @Entity(name = "Vehicle")
  @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
  static class Vehicle {
    @Id Long id;
    String name;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String plate;

    String platePlain;
  }

  @Entity(name = "Car")
  static class Car extends Vehicle {}

  static UUID badge(int n) {
    return new UUID(0xabcdefL, n);
  }

  /** Rows with one of three values, or with none. Those of later calls repeat the values. */
  static List<Object> rows(long firstId) {
    List<Object> rows = new ArrayList<>();
    Member sponsor = null;
    for (int n = 0; n < 4; n++) {
      long id = firstId + n;
      String text = n == 3 ? null : "abc".substring(n, n + 1);
      Member member = member(id, n, text);
      member.sponsor = sponsor;
      sponsor = member;
      rows.add(member);
      rows.add(
          with(n == 1 ? new Party() : with(new Firm(), id, text, "vat", "tax"), id, text, "mail"));
      rows.add(with(new Cat(), id, text, "chip"));
      rows.add(with(new Dog(), id + 100, text, "chip"));
      rows.add(with(n == 1 ? new Vehicle() : new Car(), id, text, "plate"));
    }
    return rows;
  }

  private static Member member(long id, int n, String text) {
    Member member = with(new Member(), id, text, "token", "code", "phone");
    member.name = n == 1 ? "a@x" : "Member " + n;
    if (text != null) {
      with(member, id, n == 2 ? "Capital@x" : text + "@x", "email");
      with(member, id, (long) n, "serial");
      with(member, id, badge(n), "badge");
      with(member, id, LocalDate.of(2000, 1, n + 1), "born");
      with(member, id, DayOfWeek.of(n + 1), "shift");
      with(member, id, new byte[] {(byte) n, 7}, "digest");
      with(member, id, n == 0, "donor");
      with(member, id, new BigDecimal(n + ".50"), "fee");
      member.home = new Address(text);
      member.homePlain = new PlainAddress(text);
      member.office = new Address(text + text);
      member.officePlain = new PlainAddress(text + text);
    }
    return member;
  }

  private static <T> T with(T entity, long id, Object value, String... attributes) {
    ReflectionTestUtils.setField(entity, "id", id);
    for (String each : attributes) {
      ReflectionTestUtils.setField(entity, each, value);
      ReflectionTestUtils.setField(entity, each + "Plain", value);
    }
    return entity;
  }
}
