package dev.latchkey.jpa.hibernate.internal;

import org.hibernate.resource.beans.internal.FallbackBeanInstanceProducer;
import org.hibernate.resource.beans.spi.BeanInstanceProducer;

/** How Hibernate creates an instance that no container provides. */
public final class DefaultConstructors {

  private DefaultConstructors() {}

  public static BeanInstanceProducer producer() {
    return FallbackBeanInstanceProducer.INSTANCE;
  }
}
