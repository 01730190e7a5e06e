package dev.latchkey.reencryption;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Applies the {@link Tenants} bean to {@link Reencryption} beans, wherever they are injected. */
record TenantsPostProcessor(ObjectProvider<Tenants> tenants) implements BeanPostProcessor {

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return bean instanceof Reencryption<?> data
        ? data.withDefaultTenants(tenants::getIfAvailable)
        : bean;
  }
}
