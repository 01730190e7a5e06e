package com.example.upgraded;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The entities of an application that has encrypted its tables with an earlier release. */
public final class Upgraded {

  private Upgraded() {}

  @Entity(name = "ClubMember")
  public static class Member {
    @Id public Long id = 1L;

    @Column(length = 254, unique = true)
    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "ann@example.com";

    @Encrypted("customers")
    public String iban = "DE02120300000000202051";

    @Encrypted("customers")
    String note = "Pays late";

    @Encrypted("customers")
    String nickname;

    @Encrypted("customers")
    byte[] photo = {1, 2, 3};

    @Encrypted("customers")
    Level level = Level.JUNIOR;
  }

  public enum Level {
    JUNIOR
  }

  @Entity(name = "ClubGuest")
  public static class Guest {
    @Id Long id;

    @Encrypted("customers")
    String phone;
  }
}
