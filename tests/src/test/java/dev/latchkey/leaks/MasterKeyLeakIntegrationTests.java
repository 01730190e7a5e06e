package dev.latchkey.leaks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.sealed.internal.MasterKey;
import dev.latchkey.sealed.internal.SealedFileWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** An application without a server, at TRACE and with every value shown. */
@ExtendWith(OutputCaptureExtension.class)
final class MasterKeyLeakIntegrationTests {

  private final Canaries canaries = new Canaries();

  private final Surfaces surfaces = new Surfaces();

  private final Map<String, Object> properties = new TreeMap<>();

  @Test
  void showsNeitherTheKeyNorASealedValue(@TempDir Path directory, CapturedOutput output)
      throws Exception {
    MasterKey key = plantKey();
    String other = plantKey().text();
    Path file = directory.resolve("prod.sealed");
    SealedFileWriter.create(file, key);
    SealedFileWriter.update(
        file, it -> it.with("secret/db", Map.of("x", canaries.plant("sealed"))));
    Stage.showAll(properties);
    properties.put("spring.config.location", "optional:classpath:/none/");
    properties.put("spring.application.name", "shop");
    properties.put(
        "spring.autoconfigure.exclude",
        "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration");
    properties.put("server.port", "0");
    properties.put("latchkey.sealed-file", "file:" + file);
    properties.put("latchkey.store.type", "file");
    properties.put("latchkey.store.file.directory", directory.resolve("store").toString());
    properties.put("latchkey.store.file.key", directory.resolve("store.key").toString());
    properties.put("latchkey.kms.type", "master-key");
    properties.put("latchkey.keysets.orders.template", "AES256_GCM");
    properties.put("latchkey.secrets.payments.reference", "vault@secret/db");
    properties.put("app.reference", "${vault@secret/db#x}");

    try (ConfigurableApplicationContext context =
        run(
            Map.of(
                "LATCHKEY_MASTER_KEY",
                key.text() + "," + other,
                "SPARE",
                other,
                "BAIT",
                canaries.plant("bait")))) {
      String actuator = Surfaces.root(context) + "/actuator/";
      assertThat(
              surfaces
                  .post("endpoints", actuator + "rotation/orders", "{\"action\":\"rewrap\"}")
                  .body())
          .contains(key.id());
      for (String name : List.of("LATCHKEY_MASTER_KEY", "latchkey.master-key", "SPARE")) {
        assertThat(surfaces.get("endpoints", actuator + "env/" + name)).contains("******");
      }
      surfaces.lookAt(context);
    }
    fails(Map.of("LATCHKEY_MASTER_KEY", other));
    fails(Map.of("LATCHKEY_MASTER_KEY", key.text().substring(1)));
    fails(Map.of("LATCHKEY_MASTER_KEY_FILE", key.text()));
    fails(
        Map.of(
            "LATCHKEY_SEALED_FILE", "file:" + Files.writeString(directory.resolve("key"), other)));
    properties.put("latchkey.master-key", key.text());
    fails(Map.of());
    surfaces.saw("log", output);

    assertThat(output.toString()).contains("TRACE", "APPLICATION FAILED TO START");
    assertThat(canaries.in(surfaces.seen().get("endpoints"))).containsExactly("bait");
    surfaces
        .seen()
        .forEach((surface, text) -> assertThat(canaries.in(text)).as(surface).isSubsetOf("bait"));
  }

  private MasterKey plantKey() {
    MasterKey key = MasterKey.generate();
    String secret = key.text().substring(key.text().lastIndexOf('_') + 1);
    canaries.add("master key", secret);
    canaries.add("master key", HexFormat.of().parseHex(secret));
    return key;
  }

  private void fails(Map<String, Object> variables) {
    assertThatThrownBy(() -> run(variables).close()).satisfies(surfaces::saw);
  }

  private ConfigurableApplicationContext run(Map<String, Object> variables) {
    StandardEnvironment environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(name, new SystemEnvironmentPropertySource(name, variables));
    return new SpringApplicationBuilder(Application.class)
        .environment(environment)
        .properties(properties)
        .run();
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
