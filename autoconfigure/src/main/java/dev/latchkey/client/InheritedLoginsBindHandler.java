package dev.latchkey.client;

import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.raw.ReplacedLogins;
import dev.latchkey.property.internal.EffectiveProperty;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;

/**
 * Binds {@link ReplacedLogins} as if they were not set, and so resolves none of them. A login is
 * bound after all if a client without a rotating secret can get it too.
 */
final class InheritedLoginsBindHandler extends AbstractBindHandler {

  private static final ConfigurationPropertyName SPRING = ConfigurationPropertyName.of("spring");

  private static final Set<String> LAST_ELEMENTS =
      Set.of("password", "username", "user", "url", "clientsecret", "config", "sasl.jaas.config");

  private final RawProperties properties;
  private final SecretClients clients;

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
        || !LAST_ELEMENTS.contains(name.getLastElement(Form.UNIFORM))
        || EffectiveProperty.find(name, properties.relaxed()).isEmpty()) {
      return started;
    }
    ReplacedLogins logins = ReplacedLogins.in(properties);
    Predicate<String> isSkipped = each -> logins.contain(each) && logins.isInherited(each);
    String client = logins.clientOf(name.toString()).orElse(null);
    if (client == null || clients.share(client, isSkipped)) {
      return started;
    }
    if (name.getLastElement(Form.UNIFORM).equals("password") && isSkipped.test(name.toString())) {
      clients.skipPassword(name.getParent().toString(), client);
    }
    // Liquibase's properties refuse a name that is left unbound.
    super.onSuccess(name, target, context, "");
    return null;
  }
}
