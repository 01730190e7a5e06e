package dev.latchkey.secret.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.JsonObjects;
import dev.latchkey.internal.NearestName;
import dev.latchkey.internal.Printable;
import dev.latchkey.secret.AbsentSecretException;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One path, read once. Generates missing fields if a reference requests it. */
final class LookedUpPath {

  /** Safe in URLs, shells, YAML and connection strings. */
  private static final String ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

  private static final int MAX_CONFLICTS = 8;

  private static final Logger logger = LoggerFactory.getLogger(SecretLookups.class);

  private final SecretSource source;
  private final Clock clock;
  private final RandomGenerator random;
  private final SecretReference reference;
  private final String path;

  /** What messages call the path. */
  private final String name;

  private final Set<String> generated = new HashSet<>();

  /** The versions of fields that another writer changed after they were read. */
  private final Map<String, Long> versions = new HashMap<>();

  private @Nullable Optional<SecretValue> known;

  /** What the next write is based on: newer than what is known, if another writer came first. */
  private Optional<SecretValue> newest = Optional.empty();

  private Instant readAt = Instant.MIN;

  LookedUpPath(
      SecretSource source, RandomGenerator random, Clock clock, SecretReference reference) {
    this.source = source;
    this.clock = clock;
    this.random = random;
    this.reference = reference;
    this.path = reference.path();
    this.name = path.isEmpty() ? reference.toString() : path;
  }

  /**
   * Looks up each reference. A field that one reference generates is there for the others.
   *
   * @param outage shared with other paths: once the source is unavailable, no other path waits for
   *     it again
   * @return the failures
   */
  Map<SecretReference, LatchkeyException> tryAll(
      Collection<SecretReference> references,
      AtomicReference<@Nullable StoreUnavailableException> outage) {
    List<SecretReference> generatingFirst = new ArrayList<>(references);
    generatingFirst.sort(Comparator.comparing(reference -> reference.generate() == null));
    Map<SecretReference, LatchkeyException> failures = new LinkedHashMap<>();
    for (SecretReference reference : generatingFirst) {
      try {
        StoreUnavailableException unavailable = outage.get();
        if (unavailable != null) {
          throw unavailable;
        }
        if (reference.field() == null) {
          SecretValue ignored = all();
        } else {
          String ignored = get(reference);
        }
      } catch (StoreUnavailableException unavailable) {
        outage.set(unavailable);
        failures.put(reference, unavailable);
      } catch (LatchkeyException failure) {
        failures.put(reference, failure);
      }
    }
    return failures;
  }

  synchronized String get(SecretReference reference) {
    String field =
        Objects.requireNonNull(reference.field(), "A lookup needs a reference with a field");
    if (reference.isHierarchy()) {
      throw new LatchkeyException(
          "%s is a hierarchy, which can only be imported".formatted(reference.at(null)),
          "Name one parameter, without a '/' at its end.");
    }
    Optional<SecretValue> current = known != null ? known : read();
    if (current.isPresent() && current.get().has(field)) {
      if (reference.generate() != null && source.howToGenerate(path, field).isEmpty()) {
        requireWritable(reference);
        current.get().deletedAt().ifPresent(this::refuseToLose);
      }
      return current.get().get(field);
    }
    if (reference.generate() != null) {
      return generate(reference, field, reference.generate());
    }
    throw absent(field, current);
  }

  /** Even if the field exists: the next environment may lack it. */
  private void requireWritable(SecretReference reference) {
    if (!source.mayWrite(path)) {
      throw new LatchkeyException(
          "Cannot generate '%s': Latchkey only reads from the %s"
              .formatted(reference, source.description()),
          "Remove ?generate, and write the secret yourself.");
    }
  }

  /** A generated value is known here only, and the next startup would generate another one. */
  private void refuseToLose(Instant deletedAt) {
    throw new LatchkeyException(
        "%s in %s will be deleted at %s".formatted(path, source.description(), deletedAt),
        "Remove delete_version_after from the mount and from the path, and write the secret"
            + " again.");
  }

  synchronized SecretValue all() {
    Optional<SecretValue> current = known != null ? known : read();
    if (current.isPresent() && current.get().isText()) {
      throw new LatchkeyException(
          "%s in %s %s, so it has no fields to import"
              .formatted(name, source.description(), JsonObjects.whyNone(current.get().get(""))),
          "Write the secret as a JSON object, or use the whole text in a property: ${%s}"
              .formatted(reference.at("")));
    }
    return current.orElseThrow(() -> absent(howToWrite("name", true)));
  }

  synchronized boolean wasRead() {
    return known != null;
  }

  /** What was found; empty if nothing was, or nothing was read yet. */
  synchronized Optional<SecretValue> found() {
    return known == null ? Optional.empty() : known;
  }

  /** What a property looked up here; empty if nothing was found, or read yet. */
  synchronized Optional<LookupStatus> status(String property, SecretReference reference) {
    String field = reference.field();
    return known == null
        ? Optional.empty()
        : known
            .filter(value -> field == null || value.has(field))
            .map(
                value ->
                    new LookupStatus(
                        property,
                        reference,
                        value.version() == 0 ? null : versions.getOrDefault(field, value.version()),
                        readAt,
                        field != null && generated.contains(field)));
  }

  private Optional<SecretValue> read() {
    Optional<SecretValue> answer = source.read(path, reference.version());
    readAt = clock.instant();
    known = answer;
    newest = answer;
    return answer;
  }

  /**
   * Writes a random value with check-and-set against the version read. If another instance was
   * first, its value is used. Nothing is written unless the source said with authority that the
   * field does not exist.
   */
  private String generate(SecretReference reference, String field, int length) {
    Optional<String> byOperator = source.howToGenerate(path, field);
    if (byOperator.isPresent()) {
      throw new LatchkeyException(
          "Cannot generate '%s': the application only reads the %s"
              .formatted(reference, source.description()),
          byOperator.get());
    }
    String value = randomText(length);
    for (int conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
      Optional<SecretValue> current = newest;
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      current.ifPresent(found -> fields.putAll(found.values()));
      if (current.isPresent() && current.get().has(field)) {
        add(current.get());
        return current.get().get(field);
      }
      long expectedVersion = current.map(SecretValue::version).orElse(0L);
      if (current.isPresent() && expectedVersion == 0) {
        if (!reference.prefix().equals(SecretReference.VAULT)) {
          requireWritable(reference); // only Vault has another engine that would help
        }
        throw new LatchkeyException(
            "Cannot generate '%s': %s keeps no versions at %s"
                .formatted(reference, source.description(), path),
            "Without versions, two instances could overwrite each other. Write the field yourself,"
                + " or store the secret in a KV v2 engine.");
      }
      fields.put(field, value);
      try {
        source.write(path, fields, expectedVersion);
        add(SecretValue.keyValue(path, fields, expectedVersion + 1));
        generated.add(field);
        logger.info(
            "Generated a value for {} (version {})",
            reference.withoutOptions(),
            expectedVersion + 1);
        return value;
      } catch (WriteConflictException lost) {
        newest = source.read(path, null);
      }
    }
    throw new LatchkeyException(
        "Cannot generate '%s': other writers changed %s %s times meanwhile"
            .formatted(reference, path, MAX_CONFLICTS),
        "Find out what keeps writing to it, then restart the application.");
  }

  /** Adds the new fields of a later version. The others may have been looked up already. */
  private void add(SecretValue later) {
    later.deletedAt().ifPresent(this::refuseToLose);
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(later.values());
    Objects.requireNonNull(known)
        .ifPresent(
            earlier -> {
              fields.putAll(earlier.values());
              earlier.fields().stream()
                  .filter(
                      field ->
                          !Objects.equals(earlier.values().get(field), later.values().get(field)))
                  .forEach(field -> versions.putIfAbsent(field, earlier.version()));
            });
    known = Optional.of(SecretValue.keyValue(path, fields, later.version()));
    newest = Optional.of(later);
  }

  private String randomText(int length) {
    return random
        .ints(length, 0, ALPHABET.length())
        .map(ALPHABET::charAt)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }

  private LatchkeyException absent(String field, Optional<SecretValue> current) {
    if (current.isEmpty()) {
      return absent(howToCreate(field, true));
    }
    if (current.get().isText()) {
      return new LatchkeyException(
          "%s in %s %s, so it has no field '%s'"
              .formatted(
                  name, source.description(), JsonObjects.whyNone(current.get().get("")), field),
          ("Write the secret as a JSON object, such as {\"%s\": \"...\"}, or use the whole"
                  + " text: ${%s}")
              .formatted(field, reference.at("")));
    }
    String version = reference.version();
    Set<String> held = current.get().fields();
    if (field.isEmpty() && !held.isEmpty()) {
      return new LatchkeyException(
          "%s in %s is not one text, but has fields (%s)"
              .formatted(name, source.description(), Printable.names(held)),
          "Name one of them: ${%s}".formatted(reference.at(held.iterator().next())));
    }
    String description =
        "%s%s in %s has no field '%s' (found %s)"
            .formatted(
                name,
                version != null ? " version " + version : "",
                source.description(),
                field,
                held.isEmpty() ? "no fields" : Printable.names(held));
    if (version != null) {
      return new LatchkeyException(
          description, "Use a field that this version has, or another version.");
    }
    String correction =
        NearestName.of(field, held)
            .map(Printable::name)
            .map("Did you mean '%s'?"::formatted)
            .orElse("Use one of its fields.");
    return new AbsentSecretException(description, correction + " " + howToCreate(field, false));
  }

  private AbsentSecretException absent(String howToCreate) {
    return new AbsentSecretException(
        "%s has no secret at %s".formatted(source.description(), path), howToCreate);
  }

  private String howToCreate(String field, boolean isFirst) {
    Optional<String> issued = IssuedCredentials.howToGet(path);
    if (issued.isPresent() && source.howToWrite(path, field, isFirst).isEmpty()) {
      return issued.get() + " " + howToWrite(field, isFirst);
    }
    if (!source.mayWrite(path)) {
      return howToWrite(field, isFirst);
    }
    return "%s Or let Latchkey generate it at first startup: ${%s}"
        .formatted(howToWrite(field, isFirst), reference.at(field).generating(32));
  }

  private String howToWrite(String field, boolean isFirst) {
    return source
        .howToWrite(path, field, isFirst)
        .orElseGet(
            () -> "Set the property '%s' to a value of your own.".formatted(reference.at(field)));
  }
}
