package dev.latchkey.env.internal.follow;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.MethodParameter;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A bean with {@code @RefreshScope}, which a refresh replaces. */
record ScopedBean(String name, SpringCloud cloud) implements RefreshableBean {

  /** Creates no second instance, which could compete with the first for a port or a file. */
  @Override
  public void rehearse() {
    ConfigurableListableBeanFactory beans = cloud.context().getBeanFactory();
    Class<?> type = beans.getType(name, false);
    if (type != null) {
      values(ClassUtils.getUserClass(type)).forEach(each -> beans.resolveDependency(each, name));
      PropertiesBean.bindNewInstance(name, type, cloud.context());
    }
  }

  private List<DependencyDescriptor> values(Class<?> type) {
    List<DependencyDescriptor> values = new ArrayList<>();
    ReflectionUtils.doWithFields(
        type,
        field -> values.add(new DependencyDescriptor(field, false)),
        field -> field.isAnnotationPresent(Value.class));
    for (Executable creator : creators(type)) {
      for (int index = 0; index < creator.getParameterCount(); index++) {
        MethodParameter parameter = MethodParameter.forExecutable(creator, index);
        if (parameter.hasParameterAnnotation(Value.class)) {
          values.add(new DependencyDescriptor(parameter, false));
        }
      }
    }
    return values;
  }

  private List<Executable> creators(Class<?> type) {
    if (cloud.context().getBeanFactory().getMergedBeanDefinition(name)
            instanceof RootBeanDefinition definition
        && definition.getResolvedFactoryMethod() != null) {
      return List.of(definition.getResolvedFactoryMethod());
    }
    Constructor<?>[] constructors = type.getDeclaredConstructors();
    return constructors.length == 1 ? List.of(constructors[0]) : List.of();
  }

  @Override
  public void release() {
    cloud.destroy(name);
  }

  /**
   * Creates the bean now. A caller that creates it later could read from properties that the next
   * change is binding at that moment.
   */
  @Override
  public void refresh(PropertyChange change) {
    cloud.context().getBean(name);
  }
}
