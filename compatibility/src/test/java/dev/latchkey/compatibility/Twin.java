package dev.latchkey.compatibility;

import com.ulisesbocchio.jasyptspringboot.annotation.EnableEncryptableProperties;
import com.ulisesbocchio.jasyptspringboot.configuration.StringEncryptorBuilder;
import com.ulisesbocchio.jasyptspringboot.crypto.StringEncryptor;
import com.ulisesbocchio.jasyptspringboot.properties.JasyptEncryptorConfigurationProperties;
import dev.latchkey.autoconfigure.LookupAutoConfiguration;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.store.Backend;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** An application whose secrets are either in environment variables or behind references. */
final class Twin {

  static final String JASYPT_PASSWORD = "canary-of-jasypt";

  enum Secrets {
    VARIABLES,
    REFERENCES
  }

  enum Jasypt {
    ABSENT,
    WRAPPERS,
    PROXIES
  }

  final RecordingSecretSource store = new RecordingSecretSource();

  private final Path directory;
  private final Secrets secrets;
  private final Jasypt jasypt;
  private final Map<String, Object> variables = new HashMap<>();
  private final List<String> lines = new ArrayList<>();

  Twin(Path directory, Secrets secrets, Jasypt jasypt) {
    this.directory = directory;
    this.secrets = secrets;
    this.jasypt = jasypt;
    lines(
        "spring.cloud.vault.enabled=false",
        "spring.cloud.compatibility-verifier.enabled=false",
        "logging.level.com.ulisesbocchio=warn");
    if (jasypt != Jasypt.ABSENT) {
      secret("jasypt.encryptor.password", JASYPT_PASSWORD);
      lines("jasypt.encryptor.proxy-property-sources=" + (jasypt == Jasypt.PROXIES));
    }
  }

  Twin secret(String property, String value) {
    if (secrets == Secrets.VARIABLES) {
      String name = "THE_" + variableOf(property);
      return variable(name, value).lines("%s=${%s}".formatted(property, name));
    }
    store.with("secret/app", variableOf(property), value);
    return lines("%s=${vault@secret/app#%s}".formatted(property, variableOf(property)));
  }

  /** Sets a property below {@code imported}, which no file mentions. */
  Twin imported(String field, String value) {
    if (secrets == Secrets.VARIABLES) {
      return variable(variableOf("imported." + field), value);
    }
    store.with("secret/imported", field, value);
    return lines("spring.config.import=latchkey:vault@secret/imported?prefix=imported.");
  }

  Twin variable(String name, String value) {
    variables.put(name, value);
    return this;
  }

  Twin lines(String... properties) {
    lines.addAll(List.of(properties));
    return this;
  }

  /** Encrypts a text if jasypt is present. */
  String encrypted(String text) {
    JasyptEncryptorConfigurationProperties settings = new JasyptEncryptorConfigurationProperties();
    settings.setPassword(JASYPT_PASSWORD);
    settings.setKeyObtentionIterations("1000"); // a value names its iterations
    StringEncryptor encryptor = new StringEncryptorBuilder(settings, "jasypt.encryptor").build();
    return jasypt == Jasypt.ABSENT ? text : "ENC(" + encryptor.encrypt(text) + ")";
  }

  ConfigurableApplicationContext start(Class<?>... beans) {
    SpringApplication application = new SpringApplication(beans);
    application.addPrimarySources(
        List.of(jasypt == Jasypt.ABSENT ? Lookups.class : WithJasypt.class));
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setBannerMode(Banner.Mode.OFF);
    application.setLogStartupInfo(false);
    application.setRegisterShutdownHook(false);
    StandardEnvironment environment = new StandardEnvironment();
    String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
    environment
        .getPropertySources()
        .replace(name, new SystemEnvironmentPropertySource(name, variables));
    application.setEnvironment(environment);
    Backend backend =
        new Backend(
            "memory",
            false,
            new MemoryKeysetStore(Clock.systemUTC()),
            new MemoryKeyEncryptionKeys(),
            store);
    application.addBootstrapRegistryInitializer(
        registry -> registry.register(Backend.class, InstanceSupplier.of(backend)));
    try {
      return application.run(
          "--spring.config.location=file:"
              + Files.write(directory.resolve("twin.properties"), lines));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private static String variableOf(String property) {
    return property.replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
  }

  @ImportAutoConfiguration({
    LookupAutoConfiguration.class,
    PropertyPlaceholderAutoConfiguration.class
  })
  static class Lookups {}

  @EnableEncryptableProperties
  static class WithJasypt extends Lookups {}
}
