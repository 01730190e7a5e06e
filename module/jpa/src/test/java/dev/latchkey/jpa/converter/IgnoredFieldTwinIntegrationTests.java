package dev.latchkey.jpa.converter;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.Entities;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A converter stores a field that responses leave out, and so does {@code @Encrypted}. */
class IgnoredFieldTwinIntegrationTests {

  static class Login {
    String user = "";
    @JsonIgnore String password = "";
    @JsonIgnore final Object lock = new Object();

    @Override
    public String toString() {
      return user + ":" + password;
    }
  }

  static class LoginConverter implements AttributeConverter<Login, String> {

    @Override
    public String convertToDatabaseColumn(Login login) {
      return login == null ? null : HexFormat.of().formatHex(login.toString().getBytes(UTF_8));
    }

    @Override
    public Login convertToEntityAttribute(String stored) {
      if (stored == null) {
        return null;
      }
      String[] parts = new String(HexFormat.of().parseHex(stored), UTF_8).split(":", 2);
      Login login = new Login();
      login.user = parts[0];
      login.password = parts[1];
      return login;
    }
  }

  @Entity(name = "mailbox")
  static class Mailbox {
    @Id Long id;

    @Encrypted(
        value = "customers",
        plaintext = Plaintext.ACCEPT,
        formerly = @Formerly(converter = LoginConverter.class))
    Login login;

    @Convert(converter = LoginConverter.class)
    Login twin;
  }

  @TempDir Path keys;

  @Test
  void keepsThePasswordInARunAndWhenOnlyThePasswordChanges() {
    Schema schema =
        Database.POSTGRESQL
            .create()
            .execute(
                "create table mailbox (id bigint primary key, login text, twin text)",
                "insert into mailbox select n, encode(('ann:secret' || n)::bytea, 'hex')"
                    + " from generate_series(1, 50) n",
                "update mailbox set twin = login");

    run(
        version(schema, keys, Mailbox.class),
        application -> {
          application.reencrypt("customers");

          assertThat(schema.text("select count(*) from mailbox where login like 'lk:%'"))
              .isEqualTo("50");
          assertLikeTwins(application);

          application.inTransaction(
              session -> {
                Mailbox first = session.find(Mailbox.class, 1L);
                first.login.password = "changed";
                first.twin.password = "changed";
                session.find(Mailbox.class, 2L).login.password = "changed alone";
              });

          assertThat(application.find(Mailbox.class, 1L).login).hasToString("ann:changed");
          assertThat(application.find(Mailbox.class, 2L).login).hasToString("ann:changed alone");
        });
  }

  static class Profile {
    public String name = "ann";
    @JsonIgnore Object attachment;
  }

  @Entity(name = "member")
  static class Member {
    @Id long id;
    @Version int version;

    @Encrypted("customers")
    Profile profile = new Profile();
  }

  @Test
  void staysCleanWithALoggerButRefusesToDropData() {
    run(
        Entities.with(Member.class),
        application -> {
          application.save(new Member());

          application.inTransaction(
              session ->
                  session.find(Member.class, 0L).profile.attachment =
                      LoggerFactory.getLogger("shop"));
          assertThat(application.find(Member.class, 0L).version).isZero();

          assertThatException()
              .isThrownBy(
                  () ->
                      application.inTransaction(
                          session -> session.find(Member.class, 0L).profile.attachment = "secret"))
              .withStackTraceContaining("Profile.attachment would be lost");
        });
  }

  private static void assertLikeTwins(Application application) {
    for (long id = 1; id <= 50; id++) {
      Mailbox read = application.find(Mailbox.class, id);
      assertThat(read.login).hasToString(read.twin.toString()).hasToString("ann:secret" + id);
    }
  }
}
