package dev.latchkey.kafka;

import dev.latchkey.client.SecretClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.kafka.autoconfigure.ConcurrentKafkaListenerContainerFactoryConfigurer;
import org.springframework.core.env.Environment;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;

/**
 * Connects the admins that Spring Boot 4.2 creates for {@code spring.kafka.template.admin} and
 * {@code spring.kafka.listener.admin}. They are not beans, have no customizer, and cannot be
 * changed, so each is replaced with a copy.
 */
final class SeparateAdmins implements BeanPostProcessor {

  /** The field of Spring Boot's configurer, which has no public accessors. */
  private static final String FIELD = "kafkaAdmin";

  private final Environment environment;
  private final ObjectProvider<SecretClients> clients;
  private final KafkaSecretClient client;

  SeparateAdmins(
      Environment environment, ObjectProvider<SecretClients> clients, KafkaSecretClient client) {
    this.environment = environment;
    this.clients = clients;
    this.client = client;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof KafkaTemplate<?, ?> template && name.equals("kafkaTemplate")) {
      replace(
          template.getKafkaAdmin(), "spring.kafka.template.admin", name, template::setKafkaAdmin);
    } else if (bean instanceof ConcurrentKafkaListenerContainerFactoryConfigurer) {
      DirectFieldAccessor fields = new DirectFieldAccessor(bean);
      if (fields.isReadableProperty(FIELD)) {
        replace(
            (KafkaAdmin) fields.getPropertyValue(FIELD),
            "spring.kafka.listener.admin",
            name,
            admin -> fields.setPropertyValue(FIELD, admin));
      }
    }
    return bean;
  }

  private void replace(
      @Nullable KafkaAdmin admin, String prefix, String bean, Consumer<KafkaAdmin> target) {
    Binder binder = Binder.get(environment);
    if (admin == null
        || !binder.bind(prefix, Bindable.mapOf(String.class, Object.class)).isBound()) {
      return;
    }
    Map<String, Object> configuration = new HashMap<>(admin.getConfigurationProperties());
    clients
        .getObject()
        .connect(client, new KafkaClient(configuration, configuration::putAll), bean);
    KafkaAdmin copy = new KafkaAdmin(configuration);
    copy.setOperationTimeout(admin.getOperationTimeout());
    binder
        .bind(prefix + ".close-timeout", Duration.class)
        .ifBound(timeout -> copy.setCloseTimeout((int) timeout.toSeconds()));
    binder.bind(prefix + ".fail-fast", Boolean.class).ifBound(copy::setFatalIfBrokerNotAvailable);
    target.accept(copy);
  }
}
