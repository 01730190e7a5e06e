package dev.latchkey.sealed;

import dev.latchkey.sealed.internal.SealedSecretSource;
import dev.latchkey.sealed.internal.SealedSettings;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.internal.PutCommand;
import dev.latchkey.store.internal.SecretsWithoutStore;
import org.springframework.core.env.Environment;

/** Opens the sealed file, if the application has one. */
final class SealedFileProvider implements SecretsWithoutStore {

  @Override
  public boolean isConfigured(Environment environment) {
    return SealedSettings.answers(environment);
  }

  @Override
  public SecretSource open(Environment environment) {
    SealedSettings.requireNoVault(environment);
    SecretSource source =
        SealedSecretSource.at(
            SealedSettings.location(environment).orElseThrow(),
            () -> SealedSettings.keys(environment),
            PutCommand.of(environment));
    source.open();
    return source;
  }
}
