package dev.latchkey.vault.internal.secret;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.PercentEncoding;
import dev.latchkey.secret.Lease;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretSource.News;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.client.ReadProof;
import dev.latchkey.vault.internal.client.ResponseLimit;
import dev.latchkey.vault.internal.client.VaultAnswer;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultErrors;
import dev.latchkey.vault.internal.kv.GoneVersionException;
import dev.latchkey.vault.internal.kv.Mount;
import dev.latchkey.vault.internal.kv.Mounts;
import dev.latchkey.vault.internal.kv.VersionedKeyValues;
import dev.latchkey.vault.internal.kv.VersionedKeyValues.Version;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Reads secrets from KV version 1 and 2, at any mount, and from every other engine whose paths can
 * be read, such as leased credentials.
 */
public final class VaultSecretSource implements SecretSource {

  private static final Logger logger = LoggerFactory.getLogger(VaultSecretSource.class);

  /** What Vault mounts itself; it holds tokens, policies and entities, not secrets. */
  private static final Set<String> VAULTS_OWN = Set.of("auth", "cubbyhole", "identity", "sys");

  /** The types of those mounts: the path may begin with a namespace. */
  private static final Set<String> VAULTS_OWN_TYPES =
      Set.of(
          "auth",
          "token",
          "system",
          "identity",
          "cubbyhole",
          "ns_token",
          "ns_system",
          "ns_identity",
          "ns_cubbyhole");

  /** At the default refresh interval, an hour. */
  static final int CHECKS_AFTER_DENIAL = 60;

  private final VaultConnection connection;
  private final Mounts mounts;

  /** The policy rules for what was read during startup. */
  private final Set<PolicyLine> used = ConcurrentHashMap.newKeySet();

  private volatile boolean started;
  private final VaultLeases leases;

  /** Paths whose metadata was denied, with the number of checks since. */
  private final Map<String, Integer> metadataDenied = new ConcurrentHashMap<>();

  public VaultSecretSource(VaultConnection connection) {
    this.connection = connection;
    this.mounts = new Mounts(connection);
    this.leases = new VaultLeases(connection);
  }

  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    return read(path, mount -> read(mount, path, version));
  }

  /**
   * Takes nothing for absent, and no failure for final, before the kind of the mount is certain.
   */
  private Optional<SecretValue> read(String path, Function<Mount, Optional<SecretValue>> request) {
    Mount mount = mountOf(path);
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
    Mount now = mounts.again(mount, path);
    if (!now.equals(mount)) {
      return request.apply(now);
    }
    if (failure != null) {
      Optional<String> withoutData = withoutData(mount, path);
      throw withoutData.isPresent() && !(failure instanceof GoneVersionException)
          ? new LatchkeyException(String.valueOf(failure.getMessage()), withoutData.get(), failure)
          : failure;
    }
    return Optional.empty();
  }

  private Optional<SecretValue> read(Mount mount, String path, @Nullable String version) {
    if (mount.isVersionedKeyValue()) {
      Optional<Version> read =
          values(mount).read(mount.rest(path), version == null ? null : Long.valueOf(version));
      use(mount.apiPath("data", path));
      return read.map(found -> value(path, found, found.provedAt() != null));
    }
    if (version != null) {
      throw new LatchkeyException(
          "%s has no version %s: the engine at %s in %s is %s, which stores no versions"
              .formatted(
                  path,
                  version,
                  mount.path(),
                  connection,
                  mount.isKeyValue() ? "KV version 1" : "of type '%s'".formatted(mount.type())),
          mount.isKeyValue()
              ? "Remove ?version, or enable versioning: `%s`."
                  .formatted(
                      connection.address().command("kv enable-versioning", "%s/", mount.path()))
              : "Remove ?version.");
    }
    Optional<SecretValue> read =
        mount.isKeyValue() ? keyValue(mount, path) : Optional.of(dynamic(mount, path));
    use(path);
    return read;
  }

  @Override
  public Optional<SecretValue> readNewest(String path) {
    return read(path, mount -> readNewest(mount, path));
  }

  private Optional<SecretValue> readNewest(Mount mount, String path) {
    if (!mount.isVersionedKeyValue()) {
      return read(mount, path, null);
    }
    ReadProof proof = connection.proofs().current();
    Optional<Version> read = values(mount).readNewest(mount.rest(path), proof);
    use(mount.apiPath("data", path));
    return read.map(found -> value(path, found, proof.proves()));
  }

  private static SecretValue value(String path, Version found, boolean proved) {
    SecretValue value =
        SecretValue.keyValue(path, fields(found.data()), found.number(), found.createdAt(), proved);
    return found.expires().isEmpty()
        ? value
        : value.withDeletion(OffsetDateTime.parse(found.expires()).toInstant());
  }

  private Optional<SecretValue> keyValue(Mount mount, String path) {
    ReadProof proof = connection.proofs().current();
    VaultAnswer answer = connection.get(path, null, proof.index(), ResponseLimit.SECRET);
    VaultErrors errors = errors("read " + path, path);
    if (answer.isNotFound() && !proof.proves()) {
      throw errors.unprovenAbsence();
    }
    if (answer.isNotFound()) {
      return Optional.empty();
    }
    return Optional.of(SecretValue.keyValue(path, data(answer, errors), 0, null, proof.proves()));
  }

  /** Only a KV engine can say with authority that a path has no value. */
  private SecretValue dynamic(Mount mount, String path) {
    ReadProof proof = connection.proofs().current();
    VaultAnswer answer = connection.get(path, null, proof.index(), ResponseLimit.SECRET);
    if (answer.isNotFound()) {
      throw new LatchkeyException(
          "%s has no secret at %s".formatted(connection, path),
          "Correct the path, or create the role: the engine at %s is of type '%s'."
              .formatted(mount.path(), mount.type()));
    }
    if (answer.says("unsupported operation") || answer.says("unsupported path")) {
      throw new LatchkeyException(
          "Cannot read %s: the engine at %s in %s is of type '%s', which has nothing to read there"
              .formatted(path, mount.path(), connection, mount.type()),
          "Use a path that can be read: `vault secrets list` shows the type of each engine.");
    }
    VaultErrors errors = errors("read " + path, path);
    if (answer.says("unknown role")) {
      throw new LatchkeyException(
          String.valueOf(errors.of(answer).getMessage()),
          "Check the path, or create the role: `%s` lists the roles."
              .formatted(connection.address().command("list", "%s/roles", mount.path())));
    }
    Map<String, @Nullable Object> fields = data(answer, errors);
    Optional<Lease> lease = leases.of(answer);
    if (lease.isPresent()) {
      VaultLeases.RULES.forEach(this::use);
      return SecretValue.leased(path, fields, lease.get());
    }
    JsonNode data = answer.body().path("data");
    if (!data.path("ttl").isNumber()) {
      return SecretValue.keyValue(path, fields, 0, null, proof.proves());
    }
    fields.remove("ttl");
    return SecretValue.staticRole(
        path,
        fields,
        instant(data.path("last_vault_rotation")),
        proof.proves(),
        Duration.ofSeconds(Math.max(0, data.path("ttl").asLong(0))));
  }

  private static Map<String, @Nullable Object> data(VaultAnswer answer, VaultErrors errors) {
    JsonNode data = answer.body().path("data");
    if (answer.status() != 200 || !data.isObject()) {
      throw errors.of(answer);
    }
    return fields(data);
  }

  /** The paths below a path of a KV engine. */
  public List<String> list(String path) {
    if (path.isEmpty()) {
      throw new LatchkeyException(
          "%s has several secrets engines: name a mount".formatted(connection),
          "`vault secrets list` lists the mounts.");
    }
    Mount mount = mounts.of(path);
    String area = mount.isVersionedKeyValue() ? "/metadata" : "";
    String api = mount.path() + area + path.substring(mount.path().length());
    VaultAnswer answer =
        connection.get(api, "list=true", connection.proofs().index(), ResponseLimit.METADATA);
    if (answer.isNotFound()) {
      return List.of();
    }
    if (answer.status() != 200) {
      throw connection.errors("list " + path, api, "", "list").of(answer);
    }
    return answer
        .body()
        .at("/data/keys")
        .valueStream()
        .map(key -> path + "/" + PercentEncoding.encode(key.asString("")))
        .flatMap(
            each ->
                each.endsWith("/")
                    ? list(each.substring(0, each.length() - 1)).stream()
                    : Stream.of(each))
        .toList();
  }

  @Override
  public News check(String path, SecretValue held) {
    Mount mount = mountOf(path);
    if (!mount.isVersionedKeyValue() || !mayAskMetadata(path)) {
      return News.CHANGED;
    }
    ReadProof proof = connection.proofs().current();
    String metadata = mount.apiPath("metadata", path);
    VaultAnswer answer = connection.get(metadata, null, proof.index(), ResponseLimit.METADATA);
    if (answer.isDenied()) {
      warnDenied(path, metadata);
      return News.CHANGED;
    }
    if (answer.isNotFound()) {
      return News.CHANGED; // reading it shows why
    }
    JsonNode data = answer.body().path("data");
    if (answer.status() != 200 || !data.isObject()) {
      throw errors("read " + metadata, metadata).of(answer);
    }
    if (used.contains(reading(mount.apiPath("data", path)))) {
      used.add(reading(metadata));
    }
    metadataDenied.remove(path);
    if (!isHeld(data, held)) {
      return News.CHANGED;
    }
    return proof.proves() ? News.UNCHANGED : News.UNPROVED;
  }

  private static boolean isHeld(JsonNode metadata, SecretValue held) {
    JsonNode newest = metadata.path("versions").path(metadata.path("current_version").asString(""));
    return metadata.path("current_version").asLong(0) == held.version()
        && newest.path("deletion_time").asString("").isEmpty()
        && !newest.path("destroyed").asBoolean(false)
        && held.changedAt()
            .filter(time -> time.equals(instant(newest.path("created_time"))))
            .isPresent();
  }

  /** A policy can change: what was denied is asked for again now and then. */
  private boolean mayAskMetadata(String path) {
    Integer skipped = metadataDenied.computeIfPresent(path, (it, count) -> count + 1);
    return skipped == null || skipped % CHECKS_AFTER_DENIAL == 0;
  }

  private void warnDenied(String path, String metadata) {
    if (metadataDenied.putIfAbsent(path, 0) == null) {
      logger.info(
          "{}: reading the whole secret at every refresh, since {} denies its metadata. To allow"
              + " cheaper checks, add this line to a policy of the application's token:\n  {}",
          SecretReference.ofPath(path),
          connection,
          PolicyLine.allowing(metadata, "read"));
    }
  }

  @Override
  public void write(String path, Map<String, @Nullable Object> fields, long expectedVersion) {
    Mount mount = mountOf(path);
    String rest = mount.rest(path);
    if (!mount.isVersionedKeyValue()) {
      throw values(mount).unversioned(rest);
    }
    Optional<String> withoutData = withoutData(mount, path);
    if (expectedVersion == 0 && withoutData.isPresent()) {
      throw new LatchkeyException("Cannot generate a secret at " + path, withoutData.get());
    }
    values(mount).failIfVersionsExpire(rest);
    Version ignored = values(mount).write(rest, fields, expectedVersion);
    use(PolicyLine.allowing(mount.apiPath("data", path), "create", "update"));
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
  public String description() {
    return connection.toString();
  }

  /** What is read from now on may be the choice of a caller, and is not part of the policy. */
  public void startupIsOver() {
    started = true;
  }

  private void use(String path) {
    use(reading(path));
  }

  private void use(PolicyLine rule) {
    if (!started) {
      used.add(rule);
    }
  }

  private static PolicyLine reading(String path) {
    return PolicyLine.allowing(path, "read");
  }

  /** The policy rules for what was read and written during startup. */
  public List<PolicyLine> used() {
    return used.stream().sorted(Comparator.comparing(PolicyLine::path)).toList();
  }

  public Optional<Mount> knownMount(String path) {
    return mounts.find(path);
  }

  @Override
  public boolean mayWrite(String path) {
    Mount mount = mounts.of(path);
    return mount.isVersionedKeyValue() && withoutData(mount, path).isEmpty();
  }

  @Override
  public Optional<String> howToWrite(String path, String field, boolean isFirst) {
    Mount mount = mounts.of(path);
    if (!mount.isKeyValue()) {
      return Optional.of(
          "The engine at %s is of type '%s' and decides what there is: correct the path or the field."
              .formatted(mount.path(), mount.type()));
    }
    Optional<String> withoutData = withoutData(mount, path);
    if (withoutData.isPresent()) {
      return withoutData;
    }
    return Optional.of(
        "Write it: `%s`."
            .formatted(
                connection
                    .address()
                    .command(
                        isFirst ? "kv put" : "kv patch",
                        "%s %s=...",
                        path,
                        PercentEncoding.encode(field))));
  }

  /** What to do if a path is that of Vault's API, such as {@code secret/data/db}. */
  private static Optional<String> withoutData(Mount mount, String path) {
    return mount.isVersionedKeyValue() && mount.rest(path).startsWith("data/")
        ? Optional.of(
            "Leave 'data/' out of the path: %s/%s."
                .formatted(mount.path(), mount.rest(path).substring("data/".length())))
        : Optional.empty();
  }

  private Mount mountOf(String path) {
    if (VAULTS_OWN.contains(path.split("/", 2)[0])) {
      throw vaultsOwn(path);
    }
    Mount mount = mounts.of(path);
    if (VAULTS_OWN_TYPES.contains(mount.type())) {
      throw vaultsOwn(path);
    }
    if (mount.path().equals(path)) {
      throw new LatchkeyException(
          "Cannot read %s: it is a mount in %s, not a path".formatted(path, connection),
          "Add the path: `%s` lists the paths."
              .formatted(connection.address().command("kv list", "%s", path)));
    }
    return mount;
  }

  private LatchkeyException vaultsOwn(String path) {
    return new LatchkeyException(
        "Cannot read %s: it belongs to %s itself, and could reveal the application's own token"
            .formatted(path, connection),
        "Use the path of a secret: `vault secrets list` lists the secrets engines.");
  }

  private VersionedKeyValues values(Mount mount) {
    return new VersionedKeyValues(connection, mount.path(), ResponseLimit.SECRET);
  }

  private VaultErrors errors(String attempt, String path) {
    return connection.errors(attempt, path, "Mount an engine there, or correct the path.", "read");
  }

  /** Most fields are texts, for which startup need not load Jackson's data binding. */
  private static Map<String, @Nullable Object> fields(JsonNode data) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (Map.Entry<String, JsonNode> field : data.properties()) {
      JsonNode value = field.getValue();
      fields.put(
          field.getKey(),
          value.isString()
              ? value.stringValue()
              : VaultAnswer.JSON.treeToValue(value, Object.class));
    }
    return fields;
  }

  private static @Nullable Instant instant(JsonNode time) {
    try {
      return OffsetDateTime.parse(time.asString("")).toInstant();
    } catch (DateTimeException ex) {
      return null;
    }
  }
}
