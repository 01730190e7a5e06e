package dev.latchkey.secret;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.AnyField;
import dev.latchkey.internal.JsonObjects;
import dev.latchkey.internal.NearestName;
import dev.latchkey.internal.Printable;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One version of a secret: all its fields, as they were read together. Take fields that belong
 * together, such as a username and its password, from one value. It is never printed.
 *
 * @since 0.1
 */
public final class SecretValue {

  private final String path;
  private final Map<String, @Nullable Object> values;
  private final long version;
  private final Kind kind;
  private final @Nullable Instant changedAt;
  private final boolean proved;
  private final @Nullable Lease lease;
  private final @Nullable Duration changesIn;
  private final @Nullable Instant deletedAt;
  private final @Nullable String revision;
  private final @Nullable Instant readAt;

  private SecretValue(
      String path,
      Map<String, ? extends @Nullable Object> values,
      long version,
      Kind kind,
      @Nullable Instant changedAt,
      boolean proved,
      @Nullable Lease lease,
      @Nullable Duration changesIn,
      @Nullable Instant deletedAt,
      @Nullable String revision,
      @Nullable Instant readAt) {
    this.path = path;
    this.values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    this.version = version;
    this.kind = kind;
    this.changedAt = changedAt;
    this.proved = proved;
    this.lease = lease;
    this.changesIn = changesIn;
    this.deletedAt = deletedAt;
    this.revision = revision;
    this.readAt = readAt;
  }

  /**
   * A value that an operator or a program writes, known to be the newest.
   *
   * @param values the fields' JSON values (text, number, boolean, null, list or map) by name; for a
   *     field that cannot be read, the {@link LatchkeyException} that says why
   * @param version the store's version of the path, 1 or more; 0 if the store keeps no versions
   */
  public static SecretValue keyValue(
      String path, Map<String, ? extends @Nullable Object> values, long version) {
    return keyValue(path, values, version, null, true);
  }

  /**
   * A value that an operator or a program writes.
   *
   * @param changedAt when it was written, by the store's clock; null if the store doesn't say
   * @param proved whether it is known to be the newest, and not the response of a stale standby
   */
  public static SecretValue keyValue(
      String path,
      Map<String, ? extends @Nullable Object> values,
      long version,
      @Nullable Instant changedAt,
      boolean proved) {
    return new SecretValue(
        path, values, version, Kind.KV, changedAt, proved, null, null, null, null, null);
  }

  /**
   * A value that its source stores as one text, known to be the newest. If the text is a JSON
   * object, the value has its fields. A byte order mark at its beginning is removed.
   *
   * @param changedAt when it was written, by the store's clock; null if the store doesn't say
   */
  public static SecretValue ofText(String path, String text, @Nullable Instant changedAt) {
    String content = text.startsWith("\uFEFF") ? text.substring(1) : text;
    Map<String, @Nullable Object> values = new LinkedHashMap<>(JsonObjects.fields(content));
    values.put("", content);
    return keyValue(path, values, 0, changedAt, true);
  }

  /** Leased credentials. */
  public static SecretValue leased(
      String path, Map<String, ? extends @Nullable Object> values, Lease lease) {
    return new SecretValue(path, values, 0, Kind.LEASE, null, true, lease, null, null, null, null);
  }

  /**
   * The credentials of a static role.
   *
   * @param changedAt when the store last rotated them; null if it doesn't say
   * @param proved whether they are known to be the newest
   * @param changesIn how long until the store rotates them
   */
  public static SecretValue staticRole(
      String path,
      Map<String, ? extends @Nullable Object> values,
      @Nullable Instant changedAt,
      boolean proved,
      Duration changesIn) {
    return new SecretValue(
        path, values, 0, Kind.STATIC_ROLE, changedAt, proved, null, changesIn, null, null, null);
  }

  /** The same value under a version number, for a store that keeps none. */
  public SecretValue withVersion(long version) {
    return new SecretValue(
        path, values, version, kind, changedAt, proved, lease, changesIn, deletedAt, revision,
        readAt);
  }

  /** The same value, which the store will delete at a given time. */
  public SecretValue withDeletion(Instant deletedAt) {
    return new SecretValue(
        path, values, version, kind, changedAt, proved, lease, changesIn, deletedAt, revision,
        readAt);
  }

  /**
   * The same value, under the name by which its source recognizes this version later. It is never
   * shown.
   */
  public SecretValue withRevision(String revision) {
    return new SecretValue(
        path, values, version, kind, changedAt, proved, lease, changesIn, deletedAt, revision,
        readAt);
  }

  /** The same value, as a rotating secret read it at a given time. */
  public SecretValue withReadAt(Instant readAt) {
    return new SecretValue(
        path, values, version, kind, changedAt, proved, lease, changesIn, deletedAt, revision,
        readAt);
  }

  /**
   * When a rotating secret read it, by this machine's clock.
   *
   * @throws IllegalStateException if the value is not from a {@link RotatingSecret}
   */
  public Instant readAt() {
    if (readAt == null) {
      throw new IllegalStateException("No rotating secret has read this value of " + path);
    }
    return readAt;
  }

  /**
   * Whether it has a field, named as for {@link #get}.
   *
   * @since 0.1
   */
  public boolean has(String field) {
    return values.containsKey(field)
        || values.get("") instanceof AnyField
        || !SecretText.find(values, field).isEmpty();
  }

  /**
   * The text of a field. The empty name is that of a whole text. A value inside a nested object or
   * a list is named by its path, as in {@code db.user}.
   *
   * @throws LatchkeyException if there is no such field, or if it has no text
   */
  public String get(String field) {
    if (values.get("") instanceof AnyField(String invented)) {
      return invented;
    }
    Object direct = values.get(field);
    if (direct != null) {
      return SecretText.of(path, field, direct);
    }
    if (!has(field)) {
      if (isText()) {
        throw new LatchkeyException(
            "%s %s, so it has no field '%s'"
                .formatted(path, JsonObjects.whyNone(values.get("")), field),
            "Write the secret as a JSON object, such as {\"%s\": \"...\"}.".formatted(field));
      }
      throw new LatchkeyException(
          "%s has no field '%s' (found %s)"
              .formatted(path, field, fields().isEmpty() ? "no fields" : Printable.names(fields())),
          NearestName.of(field, fields())
              .map(Printable::name)
              .map("Did you mean '%s'?"::formatted)
              .orElse("Use one of its fields."));
    }
    return SecretText.of(path, field, SecretText.find(values, field).get(0));
  }

  /** The names of its fields, in the store's order. */
  public Set<String> fields() {
    if (!values.containsKey("")) {
      return values.keySet();
    }
    Set<String> names = new LinkedHashSet<>(values.keySet());
    names.remove("");
    return names;
  }

  /** Whether it is one text that is not a JSON object. */
  public boolean isText() {
    return values.size() == 1
        && values.containsKey("")
        && !(values.get("") instanceof String text && SecretText.isEmptyObject(text));
  }

  /**
   * The fields' JSON values by name: text, number, boolean, null, list or map. A source that stores
   * one text adds it under the empty name.
   */
  public Map<String, @Nullable Object> values() {
    return values;
  }

  /**
   * The text of every field, in order. A value inside a nested object or a list is named by its
   * path, as in {@code servers[0].name}. Null has no text and is left out.
   */
  public Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    fields().forEach(name -> SecretText.collect(name, values.get(name), texts));
    return texts;
  }

  /**
   * The store's version number if the store keeps versions. Otherwise a rotating secret counts the
   * versions that this instance has seen, from 1; a value fresh from such a store has 0.
   */
  public long version() {
    return version;
  }

  /** How the secret changes. */
  public Kind kind() {
    return kind;
  }

  /** When this version came into being, by the store's clock, if the store says so. */
  public Optional<Instant> changedAt() {
    return Optional.ofNullable(changedAt);
  }

  /** Whether it is known to be the store's newest, and not the response of a stale standby. */
  public boolean proved() {
    return proved;
  }

  /** The lease as it was granted; empty unless the credentials are leased. */
  public Optional<Lease> lease() {
    return Optional.ofNullable(lease);
  }

  /** How long after the read the store rotates a static role; empty for every other kind. */
  public Optional<Duration> changesIn() {
    return Optional.ofNullable(changesIn);
  }

  /** The name that the source gave this version with {@link #withRevision}. */
  public Optional<String> revision() {
    return Optional.ofNullable(revision);
  }

  /** When the store will delete this version; empty if it keeps it. */
  public Optional<Instant> deletedAt() {
    return Optional.ofNullable(deletedAt);
  }

  @Override
  public String toString() {
    return "SecretValue[path=%s, version=%s, kind=%s, fields=%s]"
        .formatted(path, version, kind, fields());
  }

  /** How a secret changes. Latchkey detects the kind from the store's response. */
  public enum Kind {

    /** An operator or a program writes new versions; Latchkey polls the store for them. */
    KV,

    /** The store creates credentials for this application alone, and revokes them in the end. */
    LEASE,

    /** The store rotates the password of one user on its own schedule. */
    STATIC_ROLE
  }
}
