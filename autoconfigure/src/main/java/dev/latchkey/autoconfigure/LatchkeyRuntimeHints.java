package dev.latchkey.autoconfigure;

import com.google.crypto.tink.Aead;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.document.internal.PinnedKeyEncryptionKeys;
import dev.latchkey.secret.SecretSource;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindableRuntimeHintsRegistrar;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.core.type.filter.TypeFilter;
import org.springframework.util.ClassUtils;

/**
 * Reflection and proxies that Spring does not find on its own, for native images of all modules.
 */
final class LatchkeyRuntimeHints implements RuntimeHintsRegistrar {

  private static final TypeFilter ALL = (type, types) -> true;

  @Override
  public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    bindEarlyProperties(hints, classLoader);
    // Protocol Buffers calls the getters of Tink's messages
    types("com.google.crypto.tink.proto", "*.class", ALL, classLoader)
        .map(TypeReference::of)
        .forEach(
            type -> hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS));
    // clients recognize Spring Boot's own connection details by their names
    types("org.springframework.boot", "**/Properties*ConnectionDetails.class", ALL, classLoader)
        .map(TypeReference::of)
        .forEach(type -> hints.reflection().registerType(type));
    // their calls are observed, and Spring resolves the beans lazily, through proxies
    for (Class<?> type :
        List.of(
            KeysetStore.class,
            KeyEncryptionKeys.class,
            PinnedKeyEncryptionKeys.class,
            SigningKeys.class,
            Aead.class,
            SecretSource.class)) {
      hints.proxies().registerJdkProxy(type);
      hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
    }
    hints.resources().registerPattern("dev/latchkey/**/*.sql");
    hints.resources().registerPattern("**/*.sealed");
  }

  /** Stores are opened before there are beans, so their properties are not beans either. */
  private static void bindEarlyProperties(RuntimeHints hints, @Nullable ClassLoader classLoader) {
    TypeFilter properties = new AnnotationTypeFilter(ConfigurationProperties.class);
    BindableRuntimeHintsRegistrar.forTypes(
            types("dev.latchkey", "**/*.class", properties, classLoader)
                .map(name -> ClassUtils.resolveClassName(name, classLoader))
                .toArray(Class<?>[]::new))
        .registerHints(hints, classLoader);
  }

  private static Stream<String> types(
      String root, String pattern, TypeFilter filter, @Nullable ClassLoader classLoader) {
    ClassPathScanningCandidateComponentProvider scanner =
        new ClassPathScanningCandidateComponentProvider(false);
    scanner.setResourceLoader(new DefaultResourceLoader(classLoader));
    scanner.setResourcePattern(pattern);
    scanner.addIncludeFilter(filter);
    return scanner.findCandidateComponents(root).stream()
        .map(BeanDefinition::getBeanClassName)
        .map(String::valueOf);
  }
}
