package dev.latchkey.client;

import dev.latchkey.env.internal.raw.InheritedLogins;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.property.internal.EffectiveProperty;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;

/** Binds {@link InheritedLogins} as if they were not set, and so resolves none of them. */
public final class InheritedLoginsBindHandler extends AbstractBindHandler {

  private static final Set<String> LAST_ELEMENTS =
      Set.of("password", "username", "user", "url", "clientsecret", "config", "sasl.jaas.config");

  private final RawProperties properties;

  public InheritedLoginsBindHandler(BindHandler parent, ConfigurableEnvironment environment) {
    super(parent);
    this.properties = new RawProperties(environment);
  }

  @Override
  public <T> @Nullable Bindable<T> onStart(
      ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
    Bindable<T> started = super.onStart(name, target, context);
    if (!LAST_ELEMENTS.contains(name.getLastElement(Form.UNIFORM))
        || EffectiveProperty.find(name, properties.relaxed()).isEmpty()
        || !InheritedLogins.in(properties).contain(name.toString())) {
      return started;
    }
    // Liquibase's properties refuse a name that is left unbound.
    super.onSuccess(name, target, context, "");
    return null;
  }
}
