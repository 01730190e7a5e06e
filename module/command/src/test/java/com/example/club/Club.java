package com.example.club;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.annotation.Plaintext;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Date;
import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.Query;

/** The classes of an application that has just annotated its attributes. */
public final class Club {

  private Club() {}

  /** Stands for the constraint of Bean Validation, which the command knows by its name. */
  @interface Size {
    int max();
  }

  @Entity(name = "ClubMember")
  public static class Member {
    @Id Long id;

    @Size(max = 254)
    @Column(unique = true)
    @Encrypted(
        value = "customers",
        plaintext = Plaintext.WRITE,
        index = @BlindIndex(keyset = "index", normalization = Normalization.CASE_FOLD))
    String email;

    String emailDomain;
  }

  @Entity(name = "ClubLocker")
  public static class Locker {
    @Id Long id;

    @Column(name = "\"key\"", unique = true)
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String key;
  }

  @Entity(name = "ClubGuest")
  public static class Guest {
    @Id Long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String login;

    @Encrypted("customers")
    String address;

    @Encrypted("customers")
    String phone;
  }

  @Entity(name = "ClubFee")
  @Table(uniqueConstraints = @UniqueConstraint(columnNames = {"clubId", "payer"}))
  public static class Fee {
    @Id Long id;
    Long clubId;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", normalization = Normalization.UNICODE))
    String payer;

    @Column(precision = 19, scale = 2)
    @Encrypted("customers")
    BigDecimal amount;
  }

  /** Stands for the annotation of Hibernate Envers. */
  @interface Audited {}

  @Audited
  @Entity(name = "ClubMember")
  public static class AuditedMember {
    @Id Long id;

    @Encrypted("customers")
    String email;
  }

  @Entity(name = "ClubMember")
  public static class MovingMember {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index = @BlindIndex(keyset = "index", formerly = Normalization.CASE_FOLD))
    String email;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index", column = "email_index"))
    String address;
  }

  @Entity(name = "ClubMember")
  public static class RotatingMember {
    @Id Long id;

    @Encrypted(
        value = "customers",
        index =
            @BlindIndex(
                keyset = "index",
                normalization = Normalization.CASE_FOLD,
                nextColumn = "emailNext"))
    String email;
  }

  @Entity(name = "ClubCard")
  public static class Card {
    @Id Long id;

    @Encrypted("customers")
    byte[] photo;
  }

  @Entity(name = "ClubVisit")
  @NamedQuery(name = "Visit.latest", query = "select v from ClubVisit v order by v.began")
  public static class Visit {
    @Id Long id;
    @ManyToOne Member member;

    @Encrypted(value = "customers", plaintext = Plaintext.ACCEPT)
    Instant began;
  }

  @Entity(name = "ClubVisit")
  public static class TimedVisit {
    @Id Long id;

    @Column(secondPrecision = 3)
    @Encrypted(value = "customers", plaintext = Plaintext.ACCEPT)
    Instant began;
  }

  /** The mappings of numbers and times that a column may have to round. */
  @Entity(name = "ClubRate")
  public static class Rate {
    @Id Long id;

    @Encrypted("customers")
    BigDecimal unstated;

    @Column(precision = 12, scale = 4)
    @Encrypted("customers")
    BigDecimal four;

    @Column(scale = 0)
    @Encrypted("customers")
    BigDecimal zero;

    @Column(scale = 2, columnDefinition = "numeric(12,4)")
    @Encrypted("customers")
    BigDecimal defined;

    @Encrypted("customers")
    Double floating;

    @Encrypted("customers")
    LocalDateTime seen;

    @Column(secondPrecision = 0)
    @Encrypted("customers")
    LocalDateTime paid;

    @Encrypted("customers")
    Date sent;
  }

  public interface Members extends JpaRepository<Member, Long> {
    List<Member> findByEmail(String email);

    List<Member> findByEmailIgnoreCaseOrEmailIsNull(String email);

    List<Member> findByEmailDomainLikeOrderByEmailDomain(String domain);

    List<Member> findAllByOrderByIdAscEmailDesc();

    boolean existsByIdAndEmailEndingWith(Long id, String domain);

    @Query("select m.email from ClubMember m where lower(m.email) = lower(:email) order by m.id")
    List<String> spelling(String email);

    @Query("select m from #{#entityName} m where m.email like %:part% and m.id > 0")
    List<Member> search(String part);

    @Query("select m.email, count(*) from ClubMember m group by m.email, m.id")
    List<Object[]> perMember();

    @Query("select m.email, count(m.id) from ClubMember m group by m.email order by min(m.id)")
    List<Object[]> perEmail();

    @NativeQuery("select * from club_member where email = ?1")
    List<Member> login(String email);

    @NativeQuery("select * from club_member where id > ?1")
    List<Member> after(Long id);

    @NativeQuery("select email from club_member")
    List<String> emails();

    @Query(value = "update club_member set email = ?2 where id = ?1", nativeQuery = true)
    void change(Long id, String email);

    @Query(value = "update club_member set email = null, email_index = null", nativeQuery = true)
    void erase();

    @Query(
        value = "update club_member set email = null, email_index = null, email_next = null",
        nativeQuery = true)
    void eraseBoth();
  }

  /** Latchkey refuses none of these methods. */
  public interface Roster extends JpaRepository<Member, Long>, RosterSearch {
    List<Member> findByEmail(String email);

    @NativeQuery("select count(*) from club_member where email <> ''")
    long reachable();
  }

  public interface RosterSearch {
    List<Member> findByEmailContaining(String part);
  }

  public static class RosterSearchImpl implements RosterSearch {
    @Override
    public List<Member> findByEmailContaining(String part) {
      return List.of();
    }
  }

  public interface Visits extends JpaRepository<Visit, Long> {
    List<Visit> findByMemberEmail(String email);

    List<Visit> findByMember_EmailContaining(String part);

    List<Visit> findByBegan(Instant began);

    @Query("select v from ClubVisit v join v.member m where v.began is null order by m.email")
    List<Visit> planned();

    List<Visit> latest();
  }
}
