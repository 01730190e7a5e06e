package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.internal.ConfiguredNames;
import dev.latchkey.client.ClientSecret.NamedSettings;
import dev.latchkey.client.ClientSecret.Settings;
import dev.latchkey.internal.NearestName;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretReference;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Which clients of one kind take which secret: what the properties say. */
final class ClientSecrets {

  private final SecretClient<?> client;
  private final ConfigurableListableBeanFactory beans;
  private final Optional<ClientSecret> primary;
  private final NamedSettings named;

  ClientSecrets(
      SecretClient<?> client, ConfigurableListableBeanFactory beans, Environment environment) {
    this.client = client;
    this.beans = beans;
    // looks before it binds: most applications have a secret for one of these clients at most
    this.primary =
        EffectiveProperty.existsBelow(client.prefix(), environment)
            ? Binder.get(environment)
                .bindOrCreate(client.prefix(), Settings.class)
                .below(client.prefix())
            : Optional.empty();
    String namedPrefix = client.namedPrefix();
    this.named =
        namedPrefix == null ? NamedSettings.NONE : NamedSettings.below(namedPrefix, environment);
  }

  boolean isEmpty() {
    return primary.isEmpty() && named.settings().isEmpty();
  }

  /** The secrets that are named, whether or not a client takes them. */
  Stream<ClientSecret> all() {
    return Stream.concat(primary.stream(), named.secrets());
  }

  /**
   * The secret of a client.
   *
   * @throws LatchkeyException if the property is for the primary client, but none of several is
   *     primary
   */
  Optional<ClientSecret> of(String bean) {
    if (client.namedPrefix() == null) {
      return primary;
    }
    return named.has(bean)
        ? named.secretOf(bean)
        : primary.filter(secret -> isPrimary(bean, secret));
  }

  /** Whether the bean is the one that is injected if nothing more is said. */
  private boolean isPrimary(String bean, ClientSecret secret) {
    List<String> remaining = prefer(beanNames(), this::isDefaultCandidate);
    remaining = prefer(remaining, each -> definition(each).isPrimary());
    List<String> candidates = remaining.stream().filter(each -> !named.has(each)).toList();
    if (candidates.size() > 1) {
      throw new LatchkeyException(
          "%s matches several beans of type %s, and none is primary: %s"
              .formatted(
                  secret.describe(),
                  client.beanType().getSimpleName(),
                  String.join(", ", candidates)),
          "Set %s.%s.secret=%s for the intended bean."
              .formatted(client.namedPrefix(), candidates.get(0), secret.name()));
    }
    return candidates.contains(bean);
  }

  private static List<String> prefer(List<String> beans, Predicate<String> preferred) {
    return beans.stream().anyMatch(preferred) ? beans.stream().filter(preferred).toList() : beans;
  }

  private boolean isDefaultCandidate(String bean) {
    BeanDefinition definition = definition(bean);
    return definition.isAutowireCandidate()
        && (!(definition instanceof AbstractBeanDefinition more) || more.isDefaultCandidate());
  }

  private BeanDefinition definition(String bean) {
    return beans.getMergedBeanDefinition(bean);
  }

  List<String> beanNames() {
    return Arrays.stream(beans.getBeanNamesForType(client.beanType(), true, false))
        .filter(beans::containsBeanDefinition)
        .toList();
  }

  /**
   * @throws LatchkeyException if no bean has the name in a property
   */
  void requireKnownNames() {
    String type = client.beanType().getSimpleName();
    named.requireKnown(beanNames(), type, "Use the name of a bean of type %s.".formatted(type));
  }

  /**
   * Finds the beans of secrets, and lets each outlive its clients: connections are closed before
   * the lease is revoked.
   */
  static final class SecretBeans {

    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;

    SecretBeans(ConfigurableListableBeanFactory beans, Environment environment) {
      this.beans = beans;
      this.environment = environment;
    }

    /**
     * The credentials for a client's bean. Reads the secret.
     *
     * @throws LatchkeyException if there is no such secret, or it holds no password
     */
    RotatingCredentials credentials(String client, ClientSecret secret) {
      String bean = name(secret);
      beans.registerDependentBean(bean, client);
      RotatingCredentials credentials =
          new RotatingCredentials(beans.getBean(bean, RotatingSecret.class), secret, null);
      credentials.current();
      return credentials;
    }

    /** Closes what replaces a bean: Spring destroys only the original. */
    void closeWith(String client, Object replacement, Stream<ClientSecret> secrets) {
      DisposableBean disposal =
          replacement instanceof AutoCloseable closeable
              ? closeable::close
              : replacement instanceof DisposableBean disposable ? disposable : null;
      if (disposal != null && beans instanceof DefaultSingletonBeanRegistry registry) {
        // the startup summary shows the last segment
        String name = "latchkeyReplacement." + client;
        registry.registerDisposableBean(name, disposal);
        registry.registerDependentBean(name, client);
        secrets.forEach(secret -> registry.registerDependentBean(name(secret), name));
      }
    }

    private String name(ClientSecret secret) {
      return Arrays.stream(beans.getBeanNamesForType(RotatingSecret.class, true, false))
          .filter(
              each ->
                  BeanFactoryAnnotationUtils.isQualifierMatch(secret.name()::equals, each, beans))
          .findFirst()
          .orElseThrow(() -> unknown(secret));
    }

    private LatchkeyException unknown(ClientSecret secret) {
      String name = secret.name();
      if (SecretReference.isReference(name)) {
        return new LatchkeyException(
            "%s: expected the name of a secret, not a reference".formatted(secret.describe()),
            "Set latchkey.secrets.<name>.reference=%s, and use that name here.".formatted(name));
      }
      return new LatchkeyException(
          "%s: there is no secret named '%s'".formatted(secret.describe(), name),
          NearestName.of(name, ConfiguredNames.secretsIn(environment))
              .map("Did you mean '%s'?"::formatted)
              .orElse("Add latchkey.secrets.%s.reference=vault@secret/%s.".formatted(name, name)));
    }
  }
}
