package dev.latchkey.autoconfigure.internal;

import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;

/** Finds beans that injection would leave out, such as those that are not default candidates. */
public final class EveryBean {

  private EveryBean() {}

  /** All beans of a type by name, lazy ones included. A scoped bean is represented by its proxy. */
  public static <T> Map<String, T> of(Class<T> type, ListableBeanFactory beans) {
    Map<String, T> found = new LinkedHashMap<>();
    for (String name : BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type)) {
      Object bean = ScopedProxyUtils.isScopedTarget(name) ? null : beans.getBean(name);
      if (type.isInstance(bean)) { // a bean method may return null
        found.put(name, type.cast(bean));
      }
    }
    return found;
  }
}
