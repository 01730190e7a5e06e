package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.LibraryVersion;
import dev.latchkey.client.ClientSecret.NamedSettings;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** The condition of {@link ConditionalOnSecret}. */
final class OnSecret implements Condition {

  private static final String ANY_PART = ".*.secret";

  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    MergedAnnotation<ConditionalOnSecret> annotation =
        metadata.getAnnotations().get(ConditionalOnSecret.class);
    String property = named(annotation.getString("value"), context.getEnvironment());
    if (property == null) {
      return false;
    }
    LibraryVersion found = LibraryVersion.ofSpringBoot();
    LibraryVersion required = new LibraryVersion(annotation.getString("springBoot"));
    if (found.isBefore(required)) {
      throw new LatchkeyException(
          "%s requires Spring Boot %s or later, found %s".formatted(property, required, found),
          "Upgrade Spring Boot and use %s, or remove %s."
              .formatted(annotation.getString("starter"), property));
    }
    Stream.of(annotation.getStringArray("library"))
        .filter(type -> !ClassUtils.isPresent(type, context.getClassLoader()))
        .findFirst()
        .ifPresent(
            type -> {
              throw new LatchkeyException(
                  "%s=%s: no client uses it, since the class %s is missing"
                      .formatted(
                          property,
                          context.getEnvironment().getProperty(property),
                          ClassUtils.getShortName(type)),
                  "Add %s, or remove %s.".formatted(annotation.getString("starter"), property));
            });
    return true;
  }

  /** The first property that matches the pattern and names a secret. */
  private static @Nullable String named(String pattern, Environment environment) {
    if (!pattern.endsWith(ANY_PART)) {
      return ClientSecret.isNamed(pattern, environment) ? pattern : null;
    }
    return NamedSettings.below(pattern.replace(ANY_PART, ""), environment)
        .secrets()
        .map(secret -> secret.prefix() + ".secret")
        .findFirst()
        .orElse(null);
  }
}
