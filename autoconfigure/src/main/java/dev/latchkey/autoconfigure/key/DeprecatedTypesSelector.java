package dev.latchkey.autoconfigure.key;

import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Imports the beans of latchkey-deprecated if it is on the class path. As an auto-configuration of
 * their own, they would be missing where an application lists its auto-configurations.
 */
final class DeprecatedTypesSelector implements ImportSelector {

  private static final String CONFIGURATION =
      "dev.latchkey.deprecated.DeprecatedTypesConfiguration";

  private final ClassLoader classLoader;

  DeprecatedTypesSelector(ClassLoader classLoader) {
    this.classLoader = classLoader;
  }

  @Override
  public String[] selectImports(AnnotationMetadata metadata) {
    return ClassUtils.isPresent(CONFIGURATION, classLoader)
        ? new String[] {CONFIGURATION}
        : new String[0];
  }
}
