package dev.latchkey.annotation.internal;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.secret.RotatingValue;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.AutowireCandidateQualifier;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.StringUtils;

/** The bean of a primitive of a keyset, of a rotating secret, or of what a module adds. */
record KeysetBean(String keyset, KeysetBeanType created) {

  private static final String KEYSETS = "latchkeyKeysetRegistry";
  private static final String PRIMITIVE = "primitive";

  /**
   * Latchkey's own bean of a type: a Tink interface, {@link Reencryptor} or {@link
   * ConfiguredNames#SECRET_TYPES a secret}.
   */
  static KeysetBean of(String keyset, Class<?> type) {
    KeysetBeanType created;
    if (ConfiguredNames.SECRET_TYPES.contains(type)) {
      created =
          new KeysetBeanType(
              type, "latchkeyRotatingSecrets", (type == RotatingValue.class) ? "value" : "get");
    } else {
      created =
          new KeysetBeanType(
              type, KEYSETS, (type == Reencryptor.class) ? "reencryptor" : PRIMITIVE);
    }
    return new KeysetBean(keyset, created);
  }

  Class<?> type() {
    return created.type();
  }

  boolean isSecret() {
    return ConfiguredNames.SECRET_TYPES.contains(type());
  }

  /**
   * Returns the bean name that applications may refer to: {@code orderDataAead} for {@code
   * order-data}.
   */
  String name() {
    StringBuilder name = new StringBuilder();
    for (String word : keyset.split("-")) {
      name.append(name.isEmpty() ? word : StringUtils.capitalize(word));
    }
    return name.append(type().getSimpleName()).toString();
  }

  /** Returns a definition that ahead-of-time processing supports: no instance, no supplier. */
  RootBeanDefinition definition() {
    RootBeanDefinition definition = new RootBeanDefinition();
    definition.setFactoryBeanName(created.factoryBean());
    definition.setFactoryMethodName(created.factoryMethod());
    definition.getConstructorArgumentValues().addIndexedArgumentValue(0, keyset);
    if (created.factoryMethod().equals(PRIMITIVE)) {
      definition.getConstructorArgumentValues().addIndexedArgumentValue(1, type());
      definition.setTargetType(type()); // the method declares none
    } else {
      definition.setLazyInit(true); // secrets are read elsewhere, others may not suit the keyset
    }
    definition.setResourceDescription(
        "latchkey.%s.%s".formatted(isSecret() ? "secrets" : "keysets", keyset));
    definition.setDefaultCandidate(false);
    definition.addQualifier(new AutowireCandidateQualifier(Qualifier.class, keyset));
    qualify(definition);
    return definition;
  }

  /** Makes a definition a candidate for {@link RotatingKey}. */
  void qualify(AbstractBeanDefinition definition) {
    AutowireCandidateQualifier qualifier =
        new AutowireCandidateQualifier(RotatingKey.class, keyset);
    // Spring considers qualifiers with the same attributes equal, whatever their annotation is,
    // and ahead-of-time processing keeps the first of them only: an attribute makes them differ.
    qualifier.setAttribute("keyset", keyset);
    definition.addQualifier(qualifier);
  }

  static boolean isQualified(AbstractBeanDefinition definition) {
    return definition.hasQualifier(RotatingKey.class.getName());
  }

  /** Returns whether a type is Latchkey's or Tink's, so that no other library requests it. */
  static boolean isOwn(Class<?> type) {
    return ConfiguredNames.SECRET_TYPES.contains(type)
        || Reencryptor.class.isAssignableFrom(type)
        || type.getName().startsWith("com.google.crypto.tink.");
  }

  /** Returns whether there are beans of a type, and all of them are injected by name only. */
  static boolean areOnlyOnesOf(Class<?> type, ConfigurableListableBeanFactory beanFactory) {
    String[] names =
        BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beanFactory, type, true, false);
    return names.length > 0
        && Arrays.stream(names)
            .allMatch(
                name ->
                    beanFactory.containsBeanDefinition(name)
                        && beanFactory.getBeanDefinition(name)
                            instanceof AbstractBeanDefinition definition
                        && isQualified(definition)
                        && !definition.isDefaultCandidate());
  }

  /** Returns the keysets or secrets whose beans have a type. */
  static List<String> keysetsWith(Class<?> type, ConfigurableListableBeanFactory beanFactory) {
    return Arrays.stream(beanFactory.getBeanNamesForType(type, true, false))
        .filter(beanFactory::containsBeanDefinition)
        .map(beanFactory::getBeanDefinition)
        .filter(AbstractBeanDefinition.class::isInstance)
        .map(each -> ((AbstractBeanDefinition) each).getQualifier(RotatingKey.class.getName()))
        .filter(Objects::nonNull)
        .map(qualifier -> String.valueOf(qualifier.getAttribute("keyset")))
        .toList();
  }
}
