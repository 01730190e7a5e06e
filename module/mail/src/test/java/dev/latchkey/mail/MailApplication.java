package dev.latchkey.mail;

import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.Backend;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.mail.autoconfigure.MailSenderAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** An application whose secret the test writes. It learns of a new version only if it asks. */
final class MailApplication {

  static final AutoConfigurations MAIL =
      AutoConfigurations.of(MailSenderAutoConfiguration.class, MailSecretAutoConfiguration.class);

  private static final String PATH = "secret/smtp";

  private final RecordingSecretSource store = new RecordingSecretSource();

  ApplicationContextRunner runner() {
    return new ApplicationContextRunner()
        .withConfiguration(MAIL)
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class,
                RotatingKeyAutoConfiguration.class,
                RotatingSecretAutoConfiguration.class,
                SecretClientAutoConfiguration.class))
        .withBean(
            Backend.class,
            () ->
                new Backend(
                    "memory",
                    false,
                    new MemoryKeysetStore(Clock.systemUTC()),
                    new MemoryKeyEncryptionKeys(),
                    store))
        .withPropertyValues(
            "spring.mail.host=127.0.0.1",
            "latchkey.refresh.interval=1h",
            "latchkey.secrets.smtp.reference=vault@" + PATH,
            "latchkey.mail.secret=smtp");
  }

  void write(Map<String, String> fields) {
    store.write(
        PATH, new HashMap<>(fields), store.read(PATH, null).map(SecretValue::version).orElse(0L));
  }
}
