package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.client.ClientSecrets.SecretBeans;
import dev.latchkey.client.SecretClients.Connector;
import dev.latchkey.client.login.internal.BootLogin;
import dev.latchkey.client.login.internal.IgnoredLogin;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.raw.ReplacedLogins;
import dev.latchkey.property.internal.IgnoredSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.service.connection.ConnectionDetails;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Connects the clients of one kind to their secrets. */
final class ClientConnector<T> implements Connector {

  private static final Logger logger = LoggerFactory.getLogger(SecretClient.class);

  private final SecretClient<T> client;
  private final ConfigurableListableBeanFactory beans;
  private final SecretBeans secretBeans;
  private final ClientSecrets secrets;
  private final Environment environment;
  private final RawProperties properties;
  private final Set<ClientSecret> checked = ConcurrentHashMap.newKeySet();
  private final Set<String> asked = ConcurrentHashMap.newKeySet();
  private final Set<String> finished = ConcurrentHashMap.newKeySet();
  private final SharedLogin sharedLogin = new SharedLogin();

  ClientConnector(
      SecretClient<T> client, ConfigurableListableBeanFactory beans, Environment environment) {
    this.client = client;
    this.beans = beans;
    this.environment = environment;
    this.properties = new RawProperties((ConfigurableEnvironment) environment);
    this.secretBeans = new SecretBeans(beans, environment);
    this.secrets = new ClientSecrets(client, beans, environment);
  }

  SecretClient<T> client() {
    return client;
  }

  SharedLogin sharedLogin() {
    return sharedLogin;
  }

  /** Returns whether this kind can have several beans, and one of them has no secret. */
  boolean hasBeanWithoutSecret() {
    try {
      return client.namedPrefix() != null && withSecret().count() < secrets.beanNames().size();
    } catch (LatchkeyException _) {
      return false; // connecting the client reports this error, apart from any binding
    }
  }

  /** Creates the beans with a secret, and returns whether the shared login was theirs. */
  boolean replacesSharedLogin() {
    withSecret().filter(each -> !beans.isCurrentlyInCreation(each)).forEach(beans::getBean);
    return sharedLogin.isReplaced();
  }

  private Stream<String> withSecret() {
    return secrets.beanNames().stream().filter(each -> secrets.of(each).isPresent());
  }

  @Override
  public Stream<String> prefixes() {
    return Stream.concat(Stream.of(client.prefix()), Stream.ofNullable(client.namedPrefix()));
  }

  @Override
  public Stream<ClientSecret> secrets() {
    return secrets.all();
  }

  @Override
  public void connectBean(Object bean, String name) {
    if (isClient(bean) && !(client instanceof ReplacingSecretClient)) {
      connect(bean, name);
    }
  }

  @Override
  public Object replaceBean(Object bean, String name) {
    if (!isClient(bean) || !(client instanceof ReplacingSecretClient<T> replacing)) {
      return bean;
    }
    T original = client.type().cast(bean);
    T replacement =
        connect(bean, name)
            .map(credentials -> replacing.replace(original, name, credentials))
            .orElse(original);
    if (replacement != original) {
      secretBeans.closeWith(name, replacement, secrets.of(name).stream());
    }
    return replacement;
  }

  private boolean isClient(Object bean) {
    return client.type() == client.beanType() && client.type().isInstance(bean);
  }

  /** Returns the credentials, unless the client is left alone. */
  Optional<RotatingCredentials> connect(Object instance, String bean) {
    if (secrets.isEmpty()) {
      return Optional.empty();
    }
    Optional<RotatingCredentials> credentials =
        secrets.of(bean).flatMap(secret -> connect(client.type().cast(instance), bean, secret));
    if (credentials.isEmpty() && sharedLogin.hasUnreadPart()) {
      sharedLogin.leaveIn(holderIn(instance), bean);
    }
    finished.add(bean);
    checkSharedLogin();
    return credentials;
  }

  /** Refuses a client that has got an unreadable login, and removes that once all clients exist. */
  void checkSharedLogin() {
    // not before: a bean with a secret may turn out to wrap one without
    if (sharedLogin.hasUnreadPart() && withSecret().allMatch(finished::contains)) {
      sharedLogin.requireReadable();
      if (finished.containsAll(secrets.beanNames())) {
        sharedLogin.removeMarks();
      }
    }
  }

  private Object holderIn(Object instance) {
    return client instanceof BootLogin boot ? boot.holderIn(instance) : instance;
  }

  private Optional<RotatingCredentials> connect(T instance, String bean, ClientSecret secret) {
    asked.add(bean);
    if (!client.accepts(instance) || yields(bean, secret)) {
      return Optional.empty();
    }
    RotatingCredentials read = secretBeans.credentials(bean, secret);
    String field = secret.usernameField();
    boolean hasUsername = !field.isEmpty() && read.secret().current().has(field);
    RotatingCredentials credentials =
        Optional.ofNullable(hasUsername ? null : secret.prefix())
            .flatMap(prefix -> ReplacedLogins.in(properties).usernameOf(prefix))
            .map(environment::getProperty)
            .filter(StringUtils::hasText)
            .map(read::withInheritedUsername)
            .orElse(read);
    sharedLogin.removeFrom(holderIn(instance));
    client.connect(instance, bean, credentials);
    if (checked.add(secret)) {
      warnOfIgnoredSettings(secret, hasUsername);
    }
    return Optional.of(credentials);
  }

  private void warnOfIgnoredSettings(ClientSecret secret, boolean hasUsername) {
    IgnoredSettings settings = new IgnoredSettings(environment);
    IgnoredLogin login = new IgnoredLogin(settings, secret.describe(), hasUsername);
    Optional.ofNullable(secret.prefix()).ifPresent(login::warnBelow);
    if (client instanceof BootLogin boot && client.prefix().equals(secret.prefix())) {
      login.warnOf(boot);
    }
  }

  /** Whether connection details other than Boot's own, such as those of a container, win. */
  private boolean yields(String bean, ClientSecret secret) {
    String own = client.connectionDetails();
    return own != null
        && connectionDetails(bean, own)
            .map(each -> beans.getBean(each).getClass().getName())
            .filter(each -> !each.equals(own))
            .findFirst()
            .map(
                other -> {
                  logger.info(
                      "{} is not used: username and password come from {}",
                      secret.describe(),
                      other);
                  return true;
                })
            .orElse(false);
  }

  /** If there may be several clients, those that the client was created with. */
  private Stream<String> connectionDetails(String bean, String own) {
    if (!ClassUtils.isPresent(own, beans.getBeanClassLoader())) {
      return Stream.empty();
    }
    List<String> createdWith = List.of(beans.getDependenciesForBean(bean));
    return Arrays.stream(
            ClassUtils.getAllInterfacesForClass(
                ClassUtils.resolveClassName(own, beans.getBeanClassLoader())))
        .filter(ConnectionDetails.class::isAssignableFrom)
        .filter(type -> type != ConnectionDetails.class)
        .flatMap(type -> Arrays.stream(beans.getBeanNamesForType(type, true, false)))
        .distinct()
        .filter(each -> client.type() != client.beanType() || createdWith.contains(each));
  }

  /** Connects what no post-processor saw, such as the product of a factory bean. */
  @Override
  public void complete() {
    if (secrets.isEmpty()) {
      return;
    }
    secrets.requireKnownNames();
    secrets.beanNames().stream()
        .filter(name -> beans.containsSingleton(name) && !asked.contains(name))
        .forEach(this::completeOne);
  }

  /** Warns if none of the connectors of one prefix, such as blocking and reactive, has a client. */
  static void warnIfUnused(List<ClientConnector<?>> samePrefix) {
    ClientConnector<?> first = samePrefix.get(0);
    if (!first.secrets.isEmpty() && samePrefix.stream().noneMatch(ClientConnector::hasClient)) {
      String type = first.client.beanType().getSimpleName();
      first
          .secrets()
          .forEach(each -> logger.warn("{} is not used: there is no {}", each.describe(), type));
    }
  }

  private boolean hasClient() {
    return !asked.isEmpty() || !secrets.beanNames().isEmpty();
  }

  private void completeOne(String name) {
    Object bean = beans.getBean(name);
    if (client.type() == client.beanType()) {
      connectBean(bean, name);
    } else if (asked.isEmpty()) {
      secrets.of(name).ifPresent(secret -> refuse(name, secret));
    }
  }

  private void refuse(String bean, ClientSecret secret) {
    throw new LatchkeyException(
        "%s: the %s '%s' does not use the secret"
            .formatted(secret.describe(), client.beanType().getSimpleName(), bean),
        client.remedy());
  }
}
