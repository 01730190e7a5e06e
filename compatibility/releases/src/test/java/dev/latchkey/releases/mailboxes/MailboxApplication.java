package dev.latchkey.releases.mailboxes;

import com.google.crypto.tink.Aead;
import jakarta.persistence.EntityManagerFactory;
import java.util.Map;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/** Stores a mailbox with JPA. */
@EnableAutoConfiguration(
    excludeName =
        "org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration")
@Import(MailboxApplication.Keys.class)
public class MailboxApplication {

  /** What the application injects. */
  public record Keys(@Qualifier("mailboxes") Aead mailboxes) {}

  public static ConfigurableApplicationContext start(
      Map<String, Object> properties, String... arguments) {
    return new SpringApplicationBuilder(MailboxApplication.class)
        .properties(
            "latchkey.keysets.logins.template=HMAC_SHA256_PRF",
            "latchkey.keysets.mailboxes.template=AES256_GCM",
            // However old a recording is, no key is due.
            "latchkey.keysets.logins.rotation.period=36500d",
            "latchkey.keysets.mailboxes.rotation.period=36500d")
        .properties(properties)
        .run(arguments);
  }

  public static void insertRow(ApplicationContext application) {
    application
        .getBean(EntityManagerFactory.class)
        .runInTransaction(entities -> entities.persist(Mailbox.example()));
  }
}
