package dev.latchkey.proof.fuzzing;

import java.nio.file.Path;
import java.util.Locale;

/** The targets, and their recorded inputs. */
enum Targets {
  MIGRATE,
  AUDIT,
  KEYSETS,
  KEYS,
  FIELDS,
  REFERENCES,
  STORE,
  BACKUP,
  SEALED,
  SQL;

  static Targets named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  /** Creates the target, which keeps its files in an empty directory. */
  Target in(Path directory) throws Exception {
    return switch (this) {
      case MIGRATE -> new MigrateTarget(directory);
      case AUDIT -> new AuditTarget(directory);
      case KEYSETS -> new KeysetTarget();
      case KEYS -> new KeyFileTarget();
      case FIELDS -> new FieldTarget();
      case REFERENCES -> new ReferenceTarget();
      case STORE -> new StoreTarget(directory);
      case BACKUP -> new BackupTarget(directory);
      case SEALED -> new SealedTarget();
      case SQL -> new SqlTarget();
    };
  }

  /** Valid inputs, from which fuzzing starts. */
  Path seeds() {
    return Path.of("src/test/inputs", toString(), "seeds");
  }

  /** Inputs that showed a defect. The directory does not exist if there is none. */
  Path findings() {
    return seeds().resolveSibling("findings");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
