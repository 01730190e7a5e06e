package dev.latchkey.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.raw.ReplacedLogins;
import dev.latchkey.property.internal.EffectiveProperty;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;

/**
 * Binds {@link ReplacedLogins} as if they were not set, and so resolves none of them. If a pool or
 * a mail sender has no rotating secret, the login of its kind is a {@link SharedLogin} instead.
 */
final class InheritedLoginsBindHandler extends AbstractBindHandler {

  private static final ConfigurationPropertyName SPRING = ConfigurationPropertyName.of("spring");

  private static final Set<String> LAST_ELEMENTS =
      Set.of("password", "username", "user", "url", "clientsecret", "config", "sasl.jaas.config");

  private static final Set<String> MIGRATION_TOOLS = Set.of("flyway", "liquibase");

  private final RawProperties properties;
  private final SecretClients clients;
  private final Map<ConfigurationPropertyName, ClientConnector<?>> shared = new HashMap<>();

  InheritedLoginsBindHandler(BindHandler parent, RawProperties properties, SecretClients clients) {
    super(parent);
    this.properties = properties;
    this.clients = clients;
  }

  @Override
  public <T> @Nullable Bindable<T> onStart(
      ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
    Bindable<T> started = super.onStart(name, target, context);
    if (!SPRING.isAncestorOf(name)
        || !LAST_ELEMENTS.contains(field(name))
        || EffectiveProperty.find(name, properties.relaxed()).isEmpty()) {
      return started;
    }
    String client = ReplacedLogins.in(properties).clientOf(name.toString()).orElse(null);
    if (client == null) {
      return started;
    }
    ClientConnector<?> sharing = clients.sharingLoginOf(client).orElse(null);
    if (sharing != null && !MIGRATION_TOOLS.contains(name.getElement(1, Form.UNIFORM))) {
      shared.put(name, sharing);
      return started;
    }
    if (sharing != null && !sharing.replacesSharedLogin()) {
      return started; // the tool points to the database of a pool without a secret
    }
    // Liquibase's properties refuse a name that is left unbound.
    super.onSuccess(name, target, context, "");
    return null;
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    shared.forEach(
        (part, sharing) -> {
          if (name.equals(part)) {
            sharing.sharedLogin().noteBound(field(name), result);
          } else if (name.isParentOf(part)) {
            sharing.sharedLogin().noteTarget(result);
            sharing.checkSharedLogin();
          }
        });
    return super.onSuccess(name, target, context, result);
  }

  @Override
  public @Nullable Object onFailure(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error)
      throws Exception {
    ClientConnector<?> sharing = shared.get(name);
    return sharing != null && error instanceof LatchkeyException failure
        ? sharing.sharedLogin().noteUnread(field(name), name.toString(), failure)
        : super.onFailure(name, target, context, error);
  }

  private static String field(ConfigurationPropertyName name) {
    return name.getLastElement(Form.UNIFORM);
  }
}
