package dev.latchkey.vault.internal.secret;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.secret.Lease;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretSource.News;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.internal.PutCommand;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.kv.GoneVersionException;
import dev.latchkey.vault.internal.kv.Mount;
import dev.latchkey.vault.internal.kv.Mounts;
import dev.latchkey.vault.internal.kv.VersionedKeyValues.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads secrets from KV version 1 and 2, at any mount, and from every other engine whose paths can
 * be read, such as leased credentials.
 */
public final class VaultSecretSource implements SecretSource {

  private final VaultConnection connection;

  private final UsedRules used = new UsedRules();

  private final SecretPaths paths;

  private final VaultLeases leases;

  private final EngineReader reader;

  private final MetadataChecks checks;

  /**
   * @param put is advised for a missing field
   */
  public VaultSecretSource(VaultConnection connection, PutCommand put) {
    this.connection = connection;
    this.paths = new SecretPaths(connection, new Mounts(connection), put);
    this.leases = new VaultLeases(connection);
    this.reader = new EngineReader(connection, leases, used);
    this.checks = new MetadataChecks(connection, used);
  }

  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    return read(path, mount -> reader.read(mount, path, version));
  }

  /**
   * Takes nothing for absent, and no failure for final, before the kind of the mount is certain.
   */
  private Optional<SecretValue> read(String path, Function<Mount, Optional<SecretValue>> request) {
    Mount mount = paths.mountOf(path);
    LatchkeyException failure = null;
    try {
      Optional<SecretValue> read = request.apply(mount);
      if (read.isPresent()) {
        return read;
      }
    } catch (StoreUnavailableException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      failure = ex;
    }
    Mount now = paths.mounts().again(mount, path);
    if (!now.equals(mount)) {
      return request.apply(now).or(() -> absent(now, path));
    }
    if (failure != null) {
      Optional<String> withoutData = SecretPaths.withoutData(mount, path);
      throw withoutData.isPresent() && !(failure instanceof GoneVersionException)
          ? new LatchkeyException(String.valueOf(failure.getMessage()), withoutData.get(), failure)
          : failure;
    }
    return absent(mount, path);
  }

  /** A path that is spelled as in Vault's API is a mistake, which a fallback must not hide. */
  private Optional<SecretValue> absent(Mount mount, String path) {
    Optional<String> withoutData = SecretPaths.withoutData(mount, path);
    if (withoutData.isPresent()) {
      throw new LatchkeyException(
          "%s has no secret at %s".formatted(description(), path), withoutData.get());
    }
    return Optional.empty();
  }

  @Override
  public Optional<SecretValue> readNewest(String path) {
    return read(path, mount -> reader.readNewest(mount, path));
  }

  /** The paths below a path of a KV engine. */
  public List<String> list(String path) {
    return paths.list(path);
  }

  @Override
  public News check(String path, SecretValue held) {
    return checks.check(paths.mountOf(path), path, held);
  }

  @Override
  public void write(String path, Map<String, @Nullable Object> fields, long expectedVersion) {
    Mount mount = paths.mountOf(path);
    String rest = mount.rest(path);
    if (!mount.isVersionedKeyValue()) {
      throw reader.values(mount).unversioned(rest);
    }
    Optional<String> withoutData = SecretPaths.withoutData(mount, path);
    if (expectedVersion == 0 && withoutData.isPresent()) {
      throw new LatchkeyException("Cannot generate a secret at " + path, withoutData.get());
    }
    reader.values(mount).failIfVersionsExpire(rest);
    Version ignored = reader.values(mount).write(rest, fields, expectedVersion);
    used.add(PolicyLine.allowing(mount.apiPath("data", path), "create", "update"));
  }

  @Override
  public Lease renew(Lease lease, Duration increment) {
    return leases.renew(lease, increment);
  }

  @Override
  public void revoke(Lease lease) {
    leases.revoke(lease);
  }

  @Override
  public void onLogin(Consumer<Instant> listener) {
    connection.onLogin(listener);
  }

  @Override
  public Optional<String> problem() {
    return connection.problem();
  }

  @Override
  public boolean mayLease(String path) {
    return !paths.mountOf(path).isKeyValue();
  }

  @Override
  public String description() {
    return connection.toString();
  }

  /** What is read from now on may be the choice of a caller, and is not part of the policy. */
  public void startupIsOver() {
    used.startupIsOver();
  }

  /** The policy rules for what was read and written during startup. */
  public List<PolicyLine> used() {
    return used.all();
  }

  public Optional<Mount> knownMount(String path) {
    return paths.mounts().find(path);
  }

  @Override
  public boolean mayWrite(String path) {
    return paths.mayWrite(path);
  }

  @Override
  public Optional<String> howToWrite(String path, String field, boolean isFirst) {
    return paths.howToWrite(path, field);
  }
}
