package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.store.Backend;
import java.time.Duration;
import java.util.Map;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Creates what the first startup of an application would create. */
public final class FirstStartup {

  private FirstStartup() {}

  /** Creates keysets with the template {@code AES256_GCM} and the owner {@code shop}. */
  public static void createKeysets(Map<String, Object> properties, String... names) {
    for (String name : names) {
      createKeyset(properties, name, "AES256_GCM");
    }
  }

  /** Creates a keyset with the owner {@code shop}. */
  public static KeysetReading createKeyset(
      Map<String, Object> properties, String name, String templateName) {
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("startup", properties));
    KeysetTemplate template = KeysetTemplate.of(templateName);
    try (Backend backend = Backend.create(environment)) {
      KeysetId id = new KeysetId("shop", name);
      KeysetReading created =
          new KeysetRepository(backend.keysets(), backend.keyEncryptionKeys())
              .create(
                  id,
                  KeysetEditor.create(id, template, Duration.ZERO)
                      .draft(RotationPolicy.rejectsCompromised(template)));
      assertThat(created.snapshot().generation()).isEqualTo(1);
      return created;
    }
  }
}
