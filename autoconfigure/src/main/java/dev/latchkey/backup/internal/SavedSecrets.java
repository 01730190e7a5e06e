package dev.latchkey.backup.internal;

import dev.latchkey.env.internal.text.SecretLookupException;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.MissingSecret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The secrets of a backup file during a drill. A missing secret is never generated. */
record SavedSecrets(SecretSource memory, Backup backup) implements SecretSource {

  /** During a drill, the file answers every reference to the store. */
  private static final MissingSecret LACKED = new MissingSecret(SecretReference.VAULT);

  private static final String HOW_TO_SUPPLY =
      "If Vault leases or rotates this secret, no backup file has it. For the database, add --latchkey.datasource.secret=false, and set the variables SPRING_DATASOURCE_USERNAME and SPRING_DATASOURCE_PASSWORD to a login of the copy. Give another client its own login in the same way. For a stored secret, use a newer backup.";

  /** Describes the secrets that a lookup or a rotating secret has not found in the file. */
  static List<String> lackedIn(Throwable failure) {
    if (failure instanceof SecretLookupException lookups) {
      return lookups.failures().stream()
          .filter(it -> LACKED.caused(it.cause()))
          .map(it -> "The file lacks %s. %s".formatted(it.reference(), HOW_TO_SUPPLY))
          .distinct()
          .toList();
    }
    return LACKED.caused(failure)
        ? List.of("The file lacks a secret (%s). %s".formatted(failure.getMessage(), HOW_TO_SUPPLY))
        : List.of();
  }

  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    // in memory, the number of a version that the file lacks may belong to another version
    if (version != null
        && !backup.versions().getOrDefault(path, Map.of()).containsKey(Long.valueOf(version))) {
      return Optional.empty();
    }
    return memory.read(path, version);
  }

  /** Takes the values with which an operator overrides a rotating secret. */
  @Override
  public void write(String path, Map<String, @Nullable Object> fields, long expectedVersion) {
    memory.write(path, fields, expectedVersion);
  }

  @Override
  public Optional<String> howToGenerate(String path, String field) {
    return Optional.of(HOW_TO_SUPPLY);
  }

  @Override
  public String description() {
    return "backup file in memory";
  }
}
