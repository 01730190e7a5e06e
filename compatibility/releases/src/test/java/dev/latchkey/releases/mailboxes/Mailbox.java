package dev.latchkey.releases.mailboxes;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Has ignored fields in a record, in a class, and in the elements of an ignored list. */
@Entity
public class Mailbox {

  @Id long id;

  @Encrypted(value = "mailboxes", index = @BlindIndex(keyset = "logins"))
  @Nullable Login login;

  @Encrypted("mailboxes")
  @Nullable Server server;

  protected Mailbox() {}

  /** Returns the recorded row. No field has a default, which would hide that it was not read. */
  public static Mailbox example() {
    Mailbox mailbox = new Mailbox();
    mailbox.id = 1;
    mailbox.login = new Login("ann", "hunter2");
    mailbox.server = new Server();
    mailbox.server.host = "mail.example.com";
    mailbox.server.pin = 4711;
    mailbox.server.renewedAt = Instant.parse("2024-02-29T12:00:00.000000001Z");
    mailbox.server.earlier = List.of(new Login("bob", "hunter1"));
    return mailbox;
  }

  /** A login whose password is hidden from responses. */
  record Login(String user, @JsonIgnore String password) {}

  @JsonIgnoreProperties("earlier")
  static class Server {
    @Nullable String host;
    @JsonIgnore int pin;
    @Nullable Instant renewedAt;
    @Nullable List<Login> earlier;

    @JsonIgnore
    public @Nullable Instant getRenewedAt() {
      return renewedAt;
    }
  }
}
