package dev.latchkey.r2dbc;

import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.store.Backend;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** An application whose secret the test writes. It learns of a new version only if it asks. */
final class R2dbcApplication {

  static final AutoConfigurations R2DBC =
      AutoConfigurations.of(R2dbcAutoConfiguration.class, R2dbcSecretAutoConfiguration.class);

  private static final String PATH = "secret/orders-db";

  final RecordingSecretSource store = new RecordingSecretSource();

  ApplicationContextRunner runner() {
    return new ApplicationContextRunner()
        .withConfiguration(R2DBC)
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
            "latchkey.refresh.interval=1h",
            "latchkey.secrets.orders-db.reference=vault@" + PATH,
            "latchkey.r2dbc.secret=orders-db");
  }

  void write(Map<String, String> fields) {
    store.write(
        PATH, new HashMap<>(fields), store.read(PATH, null).map(SecretValue::version).orElse(0L));
  }

  /** Lets the application read its secret now. */
  static void rotate(ApplicationContext context) {
    context.getBean(RotatingSecrets.class).rotate("orders-db");
  }
}
