package dev.latchkey.backup.internal;

import static dev.latchkey.backup.internal.PinnedVersions.areSame;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.backup.internal.PinnedVersions.Caution;
import dev.latchkey.backup.internal.RecoveryStep.Verdict;
import dev.latchkey.internal.PercentEncoding;
import dev.latchkey.internal.Printable;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.SecretFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the secrets of a backup with the store. Adds missing fields and pinned versions, and
 * changes a value only on request.
 *
 * @param replaced the fields that get the backup's value, as {@code PATH#FIELD}
 */
record SecretRecovery(SecretSource store, Set<String> replaced) {

  static String name(String path, String field) {
    return path + "#" + PercentEncoding.encode(field);
  }

  RecoveryStep plan(String path, Map<String, @Nullable Object> saved, PinnedVersions pinned) {
    try {
      return compare(path, saved, pinned);
    } catch (StoreUnavailableException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      String text =
          "Secret %s: cannot be recovered, and --force leaves it out. %s. %s"
              .formatted(Printable.name(path), ex.getMessage(), ex.action());
      return new RecoveryStep(text, Verdict.NEEDS_FORCE, () -> {}, List.of(), List.of(text));
    }
  }

  private RecoveryStep compare(
      String path, Map<String, @Nullable Object> saved, PinnedVersions pinned) {
    Optional<SecretValue> stored = read(path);
    long newest = stored.map(SecretValue::version).orElse(0L);
    Map<String, @Nullable Object> held = stored.map(SecretValue::values).orElse(Map.of());
    // an interrupted recovery has left an older, pinned version as the newest
    boolean isOlder = pinned.has(newest, held) && !areSame(held, saved);
    Merge merge = new Merge(isOlder ? Map.of() : held);
    saved.forEach((field, value) -> merge.add(field, value, replaced.contains(name(path, field))));

    // in a store without versions, such as a sealed file, an old version would replace the values
    boolean isUnversioned = stored.isPresent() && newest == 0;
    List<Map<String, @Nullable Object>> writes =
        new ArrayList<>(isUnversioned ? List.of() : pinned.after(newest));
    String text =
        "Secret %s: %s%s"
            .formatted(
                path,
                merge.text(),
                writes.isEmpty() ? "" : " Pinned versions get their old numbers.");
    Map<String, @Nullable Object> fields = merge.fields.values();
    if (!fields.isEmpty() && !areSame(fields, writes.isEmpty() ? held : writes.getLast())) {
      writes.add(fields);
    }
    List<Caution> cautions = pinned.cautions(store, path, newest, newest + writes.size());
    return new RecoveryStep(
        cautions.stream().map(it -> " " + it.text()).collect(Collectors.joining("", text, "")),
        cautions.stream().anyMatch(Caution::changesMeaning) ? Verdict.NEEDS_FORCE : Verdict.SAFE,
        () ->
            IntStream.range(0, writes.size())
                .forEach(i -> store.write(path, writes.get(i), newest + i)),
        merge.kept.stream().map(field -> name(path, field)).toList(),
        cautions.stream().map(it -> "Secret %s: %s".formatted(path, it.text())).toList());
  }

  /** The fields of the store, together with those of the backup. */
  private static final class Merge {

    private final SecretFields fields;
    private final List<String> added = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<String> changed = new ArrayList<>();

    Merge(Map<String, @Nullable Object> stored) {
      fields = new SecretFields(stored);
    }

    void add(String field, @Nullable Object value, boolean replaces) {
      if (fields.add(field, value)) {
        added.add(field);
      }
      if (fields.differs(field, value)) {
        (replaces ? changed : kept).add(field);
      }
      if (replaces) {
        fields.replace(field, value);
      }
    }

    String text() {
      return (added.isEmpty()
              ? "no field is missing."
              : "add %s.".formatted(Printable.names(added)))
          + (changed.isEmpty() ? "" : " Replace %s.".formatted(Printable.names(changed)))
          + (kept.isEmpty()
              ? ""
              : " The store keeps its different value of %s.".formatted(Printable.names(kept)));
    }
  }

  /** A forged file must not send an operator's token to another engine, not even to read. */
  private Optional<SecretValue> read(String path) {
    if (!SecretReference.parsePath(SecretReference.VAULT + "@" + path).path().equals(path)
        || !store.mayWrite(path)) {
      throw new LatchkeyException(
          "The path is not in a KV version 2 engine",
          "To see its values, recover with --store file, and use `latchkey secret get`.");
    }
    return store.readNewest(path);
  }
}
