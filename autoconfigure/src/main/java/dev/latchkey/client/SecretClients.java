package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.NearestName;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.Modules;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;

/**
 * Connects every client that a {@link SecretClient} is about to its secret, before the client opens
 * a connection. Fails startup if a secret is named that no client uses.
 *
 * @since 0.1
 */
public final class SecretClients
    implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

  private static final ConfigurationPropertyName LATCHKEY =
      ConfigurationPropertyName.of("latchkey");

  private final ConfigurableListableBeanFactory beans;
  private final Environment environment;
  private volatile @Nullable List<Connector> connectors;

  SecretClients(ConfigurableListableBeanFactory beans, Environment environment) {
    this.beans = beans;
    this.environment = environment;
  }

  /** After those that set a client's properties, and before those that wrap it. */
  @Override
  public int getOrder() {
    return Ordered.HIGHEST_PRECEDENCE + 10;
  }

  /** The names of the secrets that clients use, as in {@code latchkey.secrets}. */
  public Set<String> secrets() {
    return connectors().stream()
        .flatMap(Connector::secrets)
        .map(ClientSecret::name)
        .collect(Collectors.toSet());
  }

  /**
   * Connects a client that is not a bean of its own, such as the builder that a customizer gets.
   *
   * @param bean name of the client's bean
   * @throws LatchkeyException if the client cannot use the secret, or there is no such secret
   */
  public <T> void connect(SecretClient<T> client, T instance, String bean) {
    ofClients()
        .filter(each -> each.client() == client)
        .findFirst()
        .ifPresent(each -> each.connect(instance, bean));
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    for (Connector each : connectors()) {
      each.connectBean(bean, name);
    }
    return bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Object result = bean;
    for (Connector each : connectors()) {
      result = each.replaceBean(result, name);
    }
    return result;
  }

  @Override
  public void afterSingletonsInstantiated() {
    if (connectors().isEmpty()) {
      return;
    }
    connectors().forEach(Connector::complete);
    ofClients()
        .collect(Collectors.groupingBy(each -> each.client().prefix()))
        .values()
        .forEach(ClientConnector::warnIfUnused);
  }

  /** Returns the connector of a client, if another bean of that kind has no secret. */
  Optional<ClientConnector<?>> sharingLoginOf(String client) {
    return ofClients()
        .filter(each -> client.startsWith(each.client().prefix()) && each.hasBeanWithoutSecret())
        .findFirst();
  }

  private Stream<ClientConnector<?>> ofClients() {
    return connectors().stream()
        .filter(ClientConnector.class::isInstance)
        .map(each -> (ClientConnector<?>) each);
  }

  /** The beans that a client itself needs are not clients. */
  private List<Connector> connectors() {
    List<Connector> found = connectors;
    if (found == null) {
      connectors = List.of();
      found = Stream.concat(createForClients(), createForComposites()).toList();
      connectors = found;
      requireClients(found);
    }
    return found;
  }

  private Stream<Connector> createForClients() {
    return beans.getBeansOfType(SecretClient.class, true, false).values().stream()
        .map(each -> new ClientConnector<>((SecretClient<?>) each, beans, environment));
  }

  private Stream<Connector> createForComposites() {
    return beans.getBeansOfType(CompositeSecretClient.class, true, false).values().stream()
        .<CompositeSecretClient<?>>map(each -> each)
        .collect(Collectors.groupingBy(CompositeSecretClient::prefix))
        .values()
        .stream()
        .map(clients -> new CompositeConnector(clients, beans, environment));
  }

  /** A property whose module is missing would otherwise be ignored. */
  private void requireClients(List<Connector> found) {
    List<String> prefixes = found.stream().flatMap(Connector::prefixes).toList();
    EffectiveProperty.names(environment)
        .filter(SecretClients::isSecret)
        .filter(name -> prefixes.stream().noneMatch(prefix -> isBelow(prefix, name)))
        .filter(name -> ClientSecret.isNamed(name.toString(), environment))
        .findFirst()
        .ifPresent(
            name -> {
              throw unused(name, prefixes);
            });
  }

  private static boolean isBelow(String prefix, ConfigurationPropertyName name) {
    return ConfigurationPropertyName.of(prefix).isAncestorOf(name);
  }

  /** Such as {@code latchkey.redis.secret} and {@code latchkey.datasources.<bean>.secret}. */
  private static boolean isSecret(ConfigurationPropertyName name) {
    int elements = name.getNumberOfElements();
    return LATCHKEY.isAncestorOf(name)
        && name.getLastElement(Form.UNIFORM).equals("secret")
        && (elements == 3
            || elements == 4 && technology(name).matches("datasources?")
            || elements == 5 && name.getElement(2, Form.UNIFORM).matches("clients|senders"));
  }

  private static String technology(ConfigurationPropertyName name) {
    return name.getElement(1, Form.DASHED);
  }

  private LatchkeyException unused(ConfigurationPropertyName name, List<String> prefixes) {
    String technology = technology(name);
    String missing =
        Modules.of("latchkey." + technology)
            .map("the module "::concat)
            .orElse("a SecretClient bean for it");
    return new LatchkeyException(
        "%s=%s: no client uses it".formatted(name, environment.getProperty(name.toString())),
        NearestName.of(technology, prefixes.stream().map(SecretClients::lastElement).toList())
            .map("Did you mean latchkey.%s.secret?"::formatted)
            .orElse("Add %s, or remove %s.".formatted(missing, name)));
  }

  private static String lastElement(String prefix) {
    return prefix.substring(prefix.lastIndexOf('.') + 1);
  }

  /** Connects the beans that one group of properties is about. */
  interface Connector {

    /** The prefixes of its properties. */
    Stream<String> prefixes();

    /** The secrets that are named, whether or not a client takes them. */
    Stream<ClientSecret> secrets();

    /** Sees each bean before it is initialized. */
    default void connectBean(Object bean, String name) {}

    /** Sees each bean after it is initialized, and returns it or its replacement. */
    Object replaceBean(Object bean, String name);

    /** Reports properties that had no effect, once all singletons exist. */
    void complete();
  }
}
