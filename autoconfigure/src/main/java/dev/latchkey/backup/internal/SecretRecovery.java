package dev.latchkey.backup.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.backup.internal.RecoveryStep.Verdict;
import dev.latchkey.internal.Printable;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares the secrets of a backup with the store. Adds missing fields, and changes no value. */
record SecretRecovery(SecretSource store) {

  RecoveryStep plan(String path, Map<String, @Nullable Object> saved) {
    Optional<SecretValue> stored;
    try {
      stored = read(path);
    } catch (StoreUnavailableException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      return new RecoveryStep(
          "Secret %s: cannot be recovered, and --force leaves it out. %s. %s"
              .formatted(Printable.name(path), ex.getMessage(), ex.action()),
          Verdict.NEEDS_FORCE);
    }
    Map<String, @Nullable Object> all =
        new LinkedHashMap<>(stored.map(SecretValue::values).orElse(Map.of()));
    List<String> missing = new ArrayList<>();
    List<String> different = new ArrayList<>();
    saved.forEach(
        (field, value) -> {
          if (!all.containsKey(field)) {
            missing.add(field);
            all.put(field, value);
          } else if (!String.valueOf(value).equals(String.valueOf(all.get(field)))) {
            different.add(field);
          }
        });
    String text =
        "Secret %s: %s.%s"
            .formatted(
                path,
                missing.isEmpty() ? "no field is missing" : "add " + Printable.names(missing),
                different.isEmpty()
                    ? ""
                    : " The store keeps its different value of %s."
                        .formatted(Printable.names(different)));
    return missing.isEmpty()
        ? new RecoveryStep(text, Verdict.SAFE)
        : new RecoveryStep(
            text,
            Verdict.SAFE,
            () -> store.write(path, all, stored.map(SecretValue::version).orElse(0L)));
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
