package dev.latchkey.autoconfigure.key;

import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.internal.text.JarCommands;
import dev.latchkey.autoconfigure.internal.RefreshProperties;
import dev.latchkey.backup.internal.BackupProperties;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.StoredKeyset;
import dev.latchkey.key.rotation.internal.StoredKeysets;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.store.Backend;
import dev.latchkey.store.LatchkeyStoreProperties;
import dev.latchkey.store.internal.ApplicationName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Reads the configured keysets of an application that is not running. Only Latchkey's own modules
 * should use this class.
 *
 * @param environment the application's properties, without lookups
 * @param commands how advice starts the application's jar
 */
public record KeysetsInStore(ConfigurableEnvironment environment, JarCommands commands, Runs runs) {

  /** Reads the last run of a keyset. */
  public interface Runs {
    DataReencryption read(
        KeysetDefinition keyset,
        DataReencryption.Keyset keys,
        KeysetStore store,
        Duration interval);
  }

  /** Reads the keysets with the given names. Fails where startup would refuse a document. */
  public List<StoredKeyset> read(Backend backend, Predicate<String> names) {
    KeysetProperties properties = bind("latchkey", KeysetProperties.class);
    Duration interval = bind("latchkey.refresh", RefreshProperties.class).interval();
    StoredKeysets stored =
        new StoredKeysets(
            backend.keysets(),
            backend.keyEncryptionKeys(),
            KeysetsConfiguration.limits(
                properties.rotation(), bind("latchkey.store", LatchkeyStoreProperties.class)),
            backups(),
            (keyset, keys) -> runs.read(keyset, keys, backend.keysets(), interval));
    String application = ApplicationName.in(environment).orElse(null);
    List<StoredKeyset> keysets =
        new KeysetDefinitions(properties, interval, application, backend.shared())
            .unchecked().stream()
                .filter(each -> names.test(each.id().name()))
                .map(stored::read)
                .toList();
    for (StoredKeyset each : keysets) {
      String name = each.status().id().name();
      KeysetsConfiguration.requireMinimumGeneration(
          name, each.status(), properties.keysets().get(name));
    }
    return keysets;
  }

  private StoredKeysets.@Nullable Backups backups() {
    Long recipient;
    try {
      Optional<BackupKey> key = BackupProperties.recipient(environment);
      if (key.isEmpty()) {
        return null;
      }
      recipient = key.get().id();
    } catch (LatchkeyException ex) {
      recipient = null; // the file may be only on the servers
    }
    return new StoredKeysets.Backups(recipient, KeysetsConfiguration.backUp(commands));
  }

  private <T> T bind(String prefix, Class<T> type) {
    return Binder.get(environment)
        .bindOrCreate(prefix, Bindable.of(type), new DaysWithoutUnit(BindHandler.DEFAULT));
  }
}
