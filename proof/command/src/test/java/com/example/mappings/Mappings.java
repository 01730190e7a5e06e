package com.example.mappings;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;
import org.hibernate.annotations.EmbeddedColumnNaming;

/** Entities with quoted names, embeddables and composite IDs. */
public final class Mappings {

  private Mappings() {}

  @Entity(name = "User")
  @Table(name = "\"user\"")
  public static class User {
    @Id Long id;

    @Column(name = "\"eMail\"", unique = true)
    @Encrypted(
        value = "people",
        index = @BlindIndex(keyset = "mails", normalization = Normalization.CASE_FOLD))
    String email;

    @Embedded Address home;

    @AttributeOverride(name = "streetName", column = @Column(name = "workStreet", length = 40))
    @AttributeOverride(name = "door.code", column = @Column(name = "`key`"))
    Address work;

    @Transient Address draft;
  }

  @Embeddable
  public static class Address {
    static final Address NONE = new Address();

    @Encrypted(
        value = "people",
        index = @BlindIndex(keyset = "streets", normalization = Normalization.UNICODE))
    String streetName;

    @AttributeOverride(name = "code", column = @Column(name = "doorCode"))
    Door door;
  }

  @Embeddable
  public record Door(@Encrypted("people") @Column(name = "pin") String code) {}

  @MappedSuperclass
  public static class Delivery {
    @Id
    @Column(name = "`orderId`")
    Long id;

    Door door;
  }

  @Entity(name = "Purchase")
  @Table(name = "`ShopOrder`")
  public static class Purchase extends Delivery {
    @AttributeOverride(name = "code", column = @Column(length = 9))
    Door gate;

    @Column(name = "[from]")
    @Encrypted(
        value = "people",
        index =
            @BlindIndex(
                keyset = "streets",
                normalization = Normalization.UNICODE,
                column = "`fromHash`"))
    String sender;
  }

  @Embeddable
  public record Position(Long orderId, Integer lineNumber) {}

  @Entity(name = "EmbeddedLine")
  @Table(name = "line")
  public static class EmbeddedLine {
    @EmbeddedId Position position;

    @Column(unique = true)
    @Encrypted(
        value = "people",
        index = @BlindIndex(keyset = "mails", normalization = Normalization.CASE_FOLD))
    String email;
  }

  @Entity(name = "LineWithIdClass")
  @Table(name = "line")
  @IdClass(Position.class)
  public static class LineWithIdClass {
    @Id Long orderId;
    @Id Integer lineNumber;

    @Column(unique = true)
    @Encrypted(
        value = "people",
        index = @BlindIndex(keyset = "mails", normalization = Normalization.CASE_FOLD))
    String email;
  }

  /** Only Hibernate knows its columns. */
  @Entity(name = "Site")
  public static class Site {
    @Id Long id;

    @Embedded
    @EmbeddedColumnNaming("at_%s")
    Address address;
  }
}
