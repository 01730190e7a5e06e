package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.ConfigurationCheck;
import dev.latchkey.command.internal.ApplicationKeysets;
import dev.latchkey.command.internal.MissingProviders;
import dev.latchkey.command.internal.OperatorStore;
import dev.latchkey.command.internal.PolicyName;
import dev.latchkey.command.internal.Project;
import dev.latchkey.fields.internal.rollout.KeysetLoader;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.store.Backend;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.core.env.ConfigurableEnvironment;

/** Reads the keysets of the application from its store. It creates none. */
record StoredKeysets(
    Project project, ConfigurableEnvironment environment, OperatorStore store, DataSource database)
    implements KeysetLoader {

  @Override
  public Optional<String> commandToWritePolicy() {
    return store.call(Backend::type).equals("vault")
        ? Optional.of(PolicyName.commandToWrite(project, project.operatorNamespace(environment)))
        : Optional.empty();
  }

  @Override
  public boolean isNew(String name) {
    try {
      KeysetId id = new KeysetId(MissingProviders.firstKeysIn(environment).owner(), name);
      return store.call(
          it -> PlaceOfKeys.lacksTable(it, database) || it.keysets().load(id).isEmpty());
    } catch (LatchkeyException _) {
      return false;
    }
  }

  @Override
  public KeysetRegistry load(String name, PrimitiveFamily family) {
    return store.call(
        backend -> {
          new ApplicationKeysets(environment).connect(backend, () -> database);
          return ConfigurationCheck.load(name, family, environment, backend);
        });
  }
}
