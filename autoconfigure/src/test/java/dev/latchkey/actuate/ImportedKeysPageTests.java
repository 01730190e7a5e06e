package dev.latchkey.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationEndpointAutoConfiguration;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.store.Backend;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The page marks imported keys, and no others. */
final class ImportedKeysPageTests {

  private static final String IMPORT = "latchkey.keysets.orders.import-from=property:app.key";
  private static final Pattern MARKED = Pattern.compile("<div>(\\d+) .*>imported<");

  private final Backend store =
      new Backend(
          "memory",
          false,
          new MemoryKeysetStore(Clock.systemUTC()),
          new MemoryKeyEncryptionKeys(),
          new MemorySecretSource());

  @Test
  void marksATinkKeyAlsoAfterARestart() throws GeneralSecurityException {
    AeadConfig.register();
    KeysetHandle old =
        KeysetHandle.generateNew(PredefinedAeadParameters.AES256_GCM, RegistryConfiguration.get());
    String key =
        "app.key="
            + TinkJsonProtoKeysetFormat.serializeKeyset(
                old, RegistryConfiguration.get(), InsecureSecretKeyAccess.get());
    String id = Integer.toUnsignedString(old.getPrimary().getId());

    assertThat(markedAfterRotation("AES256_GCM", IMPORT, key)).containsExactly(id);
    assertThat(markedAfterRotation("AES256_GCM", IMPORT, key)).containsExactly(id);
  }

  @Test
  void marksATokenKeyAlsoAfterTheImportIsRemoved() {
    List<String> marked =
        markedAfterRotation(
            "JWT_HS256",
            IMPORT,
            "app.key=" + "secret".repeat(8),
            "latchkey.keysets.orders.import-encoding=text");

    assertThat(markedAfterRotation("JWT_HS256")).hasSize(1).isEqualTo(marked);
  }

  @Test
  void marksNoGeneratedKeyAfterAChangeOfTheTemplate() {
    assertThat(markedAfterRotation("AES128_GCM")).isEmpty();
    assertThat(markedAfterRotation("AES256_GCM")).isEmpty();
  }

  private List<String> markedAfterRotation(String template, String... properties) {
    List<String> marked = new ArrayList<>();
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                EndpointAutoConfiguration.class,
                KeysetAutoConfiguration.class,
                RotatingSecretAutoConfiguration.class,
                RotationEndpointAutoConfiguration.class))
        .withBean(Backend.class, () -> store)
        .withPropertyValues(
            "management.endpoints.web.exposure.include=rotation",
            "latchkey.keysets.orders.template=" + template)
        .withPropertyValues(properties)
        .run(
            context -> {
              RotationEndpoint endpoint = context.getBean(RotationEndpoint.class);
              endpoint.perform("orders", "rotate", null, true);
              MARKED
                  .matcher(endpoint.page(Instant.now()))
                  .results()
                  .forEach(each -> marked.add(each.group(1)));
            });
    return marked;
  }
}
