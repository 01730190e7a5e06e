package dev.latchkey.annotation.internal;

import dev.latchkey.LatchkeyException;
import java.lang.reflect.Field;
import java.util.List;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.annotation.MergedAnnotations;

/**
 * Rejects a mock of a primitive, such as {@code @MockitoBean Aead}, without the name of a keyset:
 * Spring adds it as another bean, and the test would use the real key without a word.
 *
 * @since 0.1
 */
public final class UnnamedMocks implements BeanFactoryPostProcessor {

  /** The annotation behind {@code @MockitoBean}, {@code @TestBean} and others. */
  public static final String BEAN_OVERRIDE =
      "org.springframework.test.context.bean.override.BeanOverride";

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
    for (String name : beanFactory.getBeanDefinitionNames()) {
      if (beanFactory.getBeanDefinition(name) instanceof RootBeanDefinition definition
          && definition.getQualifiedElement() instanceof Field field
          && isAdded(name, field)) {
        List<String> keysets = KeysetBean.keysetsWith(field.getType(), beanFactory);
        if (!keysets.isEmpty()) {
          throw unnamed(field, keysets);
        }
      }
    }
  }

  /** Spring names a bean after its type and a number unless the mock replaces one or has a name. */
  private static boolean isAdded(String name, Field field) {
    MergedAnnotations annotations = MergedAnnotations.from(field);
    return annotations.isPresent(BEAN_OVERRIDE)
        && !annotations.isPresent(Qualifier.class)
        && name.startsWith(field.getType().getName() + "#");
  }

  private static LatchkeyException unnamed(Field field, List<String> keysets) {
    return new LatchkeyException(
        ("Field '%s' of %s does not replace the bean of a keyset, because it does not name"
                + " a keyset")
            .formatted(field.getName(), field.getDeclaringClass().getName()),
        "Add @RotatingKey(\"%s\") to the field%s. If it is not meant to replace a key, give it a bean name: @MockitoBean(name = \"%s\")."
            .formatted(
                keysets.get(0),
                keysets.size() == 1
                    ? ""
                    : ", or another of the keysets " + String.join(", ", keysets),
                field.getName()));
  }
}
