package dev.latchkey.autoconfigure.internal;

import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.warmup.internal.WarmUp;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Reads which properties there are, checks and binds one, and finds a reference in another. */
final class PropertiesWarmUp implements WarmUp {

  @Override
  public boolean isUseful(Environment environment) {
    return EffectiveProperty.existsBelow("latchkey", environment);
  }

  @Override
  public void run() {
    Environment environment = WarmUp.environmentWith("latchkey.refresh.interval", "60s");
    new UnknownProperties(environment, getClass().getClassLoader()).refuse();
    Binder.get(environment).bindOrCreate("latchkey.refresh", RefreshProperties.class);
    ConfiguredReferences.in(WarmUp.environmentWith("warm-up", "${vault@secret/warm-up#field}"));
  }
}
