package dev.latchkey.fields.internal.value;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Plaintext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The modes that properties set for single columns. Only letters and digits are compared, because
 * an environment variable has the same separator for dots and underscores.
 */
final class ConfiguredModes {

  private static final Logger logger = LoggerFactory.getLogger(ConfiguredModes.class);

  /**
   * The maximum number of columns to track. An application with more columns derives their names
   * from its data.
   */
  private static final int MOST_COLUMNS = 1_000;

  private record Setting(String name, Plaintext mode) {}

  private final Map<String, Setting> settings = new LinkedHashMap<>();
  private final Set<String> columns = new ConcurrentSkipListSet<>();

  /**
   * Creates the modes from properties.
   *
   * @param modes by table and column, in the order of their precedence
   */
  ConfiguredModes(Map<String, Plaintext> modes) {
    modes.forEach((name, mode) -> settings.putIfAbsent(key(name), new Setting(name, mode)));
  }

  private static String key(String column) {
    StringBuilder key = new StringBuilder();
    column.codePoints().filter(Character::isLetterOrDigit).forEach(key::appendCodePoint);
    return key.toString().toLowerCase(Locale.ROOT);
  }

  /** The mode of a column; null if no property sets it. */
  @Nullable Plaintext of(String column) {
    if (settings.isEmpty()) {
      return null;
    }
    Setting setting = settings.get(key(column));
    if (setting != null || columns.size() < MOST_COLUMNS) {
      columns.add(column.toLowerCase(Locale.ROOT));
    }
    return setting == null ? null : setting.mode;
  }

  /** Fails unless each property names exactly one of the columns that were created so far. */
  void requireKnown() {
    settings.forEach(
        (key, setting) -> {
          String property = PlaintextPolicy.MODES + "." + setting.name;
          List<String> named = columns.stream().filter(each -> key(each).equals(key)).toList();
          if (columns.isEmpty()) { // as in a test slice without a database
            logger.warn("{} has no effect so far: no column is encrypted", property);
          } else if (named.isEmpty()) {
            throw new LatchkeyException(
                "%s does not name an encrypted column".formatted(property),
                ("Name the table and the column: %s. Create the column of a FieldCipher during"
                        + " startup, for example in a constructor.")
                    .formatted(String.join(", ", columns)));
          } else if (named.size() > 1) {
            throw new LatchkeyException(
                "%s names several columns: %s".formatted(property, String.join(", ", named)),
                "Remove the property, and set plaintext in @Encrypted instead.");
          }
        });
  }
}
