package dev.latchkey.annotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.property.internal.EffectiveProperty;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * The keysets that an application configures, and what it may do with each: everything that is
 * known before there are beans.
 */
public record ConfiguredKeysets(Map<String, Keyset> keysets) {

  public record Keyset(KeysetTemplate template, KeysetAccess access) {

    public List<Class<?>> interfaces() {
      return access.interfaces(template.family());
    }

    /** The types that can be injected: those, {@code Reencryptor}, and what modules add. */
    public List<Class<?>> beans() {
      return Stream.concat(own().stream(), added().stream().map(KeysetBeanType::type)).toList();
    }

    List<Class<?>> own() {
      Stream<Class<?>> reencryptor =
          access != KeysetAccess.PUBLIC && template.family().canReencrypt()
              ? Stream.of(Reencryptor.class)
              : Stream.empty();
      return Stream.concat(interfaces().stream(), reencryptor).toList();
    }

    List<KeysetBeanType> added() {
      return modules().flatMap(module -> module.beans(this).stream()).toList();
    }

    /** The kinds of documents that modules store next to it. */
    public List<String> documents() {
      return modules().flatMap(module -> module.documents(this).stream()).toList();
    }

    private static Stream<KeysetBeanProvider> modules() {
      return SpringFactoriesLoader.forDefaultResourceLocation(ClassUtils.getDefaultClassLoader())
          .load(KeysetBeanProvider.class)
          .stream();
    }
  }

  /**
   * Reads names, templates and access, and nothing else.
   *
   * @throws LatchkeyException if a name or a template cannot be used, or two names are too alike
   */
  public static ConfiguredKeysets from(Environment environment) {
    Map<String, Keyset> keysets = new LinkedHashMap<>();
    ConfiguredNames.in(environment)
        .keysets()
        .forEach(keyset -> keysets.put(keyset.name(), keyset(keyset, environment)));
    return new ConfiguredKeysets(keysets);
  }

  /** Why no keyset has a type that a module offers; empty if its module does not know why. */
  public static Optional<LatchkeyException> whyUnavailable(Class<?> type) {
    return Keyset.modules().flatMap(module -> module.whyUnavailable(type).stream()).findFirst();
  }

  private static Keyset keyset(NamedProperties keyset, Environment environment) {
    KeysetTemplate template = template(keyset, environment);
    String property = "%s.%s.access".formatted(ConfiguredNames.KEYSETS, keyset.name());
    KeysetAccess access =
        Binder.get(environment).bind(property, KeysetAccess.class).orElse(KeysetAccess.OWN);
    access.requireSupportedBy(
        template, EffectiveProperty.withOrigin(property, property, environment));
    return new Keyset(template, access);
  }

  private static KeysetTemplate template(NamedProperties keyset, Environment environment) {
    String property = "%s.%s.template".formatted(ConfiguredNames.KEYSETS, keyset.name());
    String template = environment.getProperty(property);
    if (!StringUtils.hasText(template)) {
      throw new LatchkeyException(
          "%s is not set; found only %s".formatted(property, keyset.describe()),
          "Name a Tink key template, such as %s=AES256_GCM.".formatted(property));
    }
    try {
      return KeysetTemplate.of(template);
    } catch (LatchkeyException ex) {
      throw new LatchkeyException(
          EffectiveProperty.withOrigin(property, property, environment) + ": " + ex.getMessage(),
          ex.action(),
          ex);
    }
  }
}
