package dev.latchkey.releases.mailboxes;

import java.util.Map;
import org.springframework.context.ConfigurableApplicationContext;

/** Writes encrypted JSON with ignored fields, and an index that leaves them out. */
public final class MailboxRecording {

  private MailboxRecording() {}

  /** Takes a step and a directory, which it ignores, and the store's properties. */
  public static void main(String[] arguments) {
    try (ConfigurableApplicationContext application =
        MailboxApplication.start(Map.of("spring.jpa.hibernate.ddl-auto", "create"), arguments)) {
      MailboxApplication.insertRow(application);
    }
  }
}
