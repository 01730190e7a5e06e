package dev.latchkey.imports.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.imports.internal.format.KeyOptions;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.property.internal.StoreChoice;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.StringUtils;

/**
 * The source of an imported keyset, as its properties name it. A value of unknown form is never
 * shown, since it may be a key.
 *
 * @param property prefix of the properties, such as {@code latchkey.keysets.orders}
 * @param location path that follows the kind; for a store without one, its type and a colon
 * @param key key that decrypts the keyset, or null if the keyset is in cleartext
 * @param associatedData associated data that the keyset was encrypted with
 * @param settings what describes a store and its KMS, such as {@code kms.type}
 * @param options how to read a key for tokens
 */
public record ImportFrom(
    String property,
    Kind kind,
    String location,
    @Nullable String key,
    String associatedData,
    Map<String, String> settings,
    KeyOptions options) {

  private static final Pattern STORE =
      Pattern.compile("(?!file|classpath|property)[a-z][a-z0-9-]*:");

  enum Kind {
    FILE("file:"),
    CLASSPATH("classpath:"),
    /** The value of a property, which may be a reference. */
    PROPERTY("property:"),
    FILE_STORE("file-store:"),
    /** Any other store, by its type: it has no path, but properties. */
    STORE("");

    private final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }
  }

  /**
   * The source that the properties of a keyset name.
   *
   * @param owned whether the keyset belongs to this application
   * @return empty if the keyset is not imported
   * @throws LatchkeyException if the properties are invalid or contradict each other
   */
  public static Optional<ImportFrom> of(
      String property,
      @Nullable String value,
      @Nullable String key,
      @Nullable String associatedData,
      Map<String, String> settings,
      KeyOptions options,
      boolean owned) {
    if (value == null) {
      options.firstSet().ifPresent(name -> refuseAlone(property + "." + name, "", property));
      refuseAlone(property + ".import", settings.isEmpty() ? null : "", property);
      refuseAlone(property + ".import-key", key, property);
      refuseAlone(property + ".import-associated-data", associatedData, property);
      return Optional.empty();
    }
    if (PastedKeyset.isIn(value)) {
      throw invalid(property);
    }
    Kind kind =
        Arrays.stream(Kind.values())
            .filter(
                each ->
                    each == Kind.STORE
                        ? STORE.matcher(value).matches()
                        : value.startsWith(each.prefix) && value.length() > each.prefix.length())
            .findFirst()
            .orElseThrow(() -> invalid(property));
    ImportFrom from =
        new ImportFrom(
            property,
            kind,
            value.substring(kind.prefix.length()),
            StringUtils.hasText(key) ? key : null,
            associatedData != null ? associatedData : "",
            settings,
            options);
    from.check(owned);
    return Optional.of(from);
  }

  private static void refuseAlone(String alone, @Nullable String value, String property) {
    if (value != null) {
      throw new LatchkeyException(
          "%s is set, but %s.import-from is not".formatted(alone, property),
          "Set %s.import-from, or remove %s: it describes an imported keyset."
              .formatted(property, alone));
    }
  }

  private static LatchkeyException invalid(String property) {
    return new LatchkeyException(
        "Invalid %s.import-from: expected 'file:', 'classpath:', 'property:', 'file-store:', 'vault:' or 'jdbc:'"
            .formatted(property),
        "Name a file of keys with 'file:' or 'classpath:', the directory of an embedded store with"
            + " 'file-store:', or another store. For a secret in a property, write 'property:' and"
            + " the name of that property. Never set the property to a keyset itself.");
  }

  private void check(boolean owned) {
    if (!owned) {
      throw new LatchkeyException(
          "%s.import-from is set, but this application does not own the keyset".formatted(property),
          "Remove it: only the owner of a keyset can import it.");
    }
    if (isStore() && (key != null || !associatedData.isEmpty())) {
      throw new LatchkeyException(
          "%s.%s is set, but the keysets of a store are opened with its KMS"
              .formatted(property, key != null ? "import-key" : "import-associated-data"),
          ("Remove it. If that store does not use its default KMS, configure the KMS under"
                  + " %s.import.kms.")
              .formatted(property));
    }
    if (hasPath()) {
      Path ignored = path();
    }
  }

  boolean hasPath() {
    return kind == Kind.FILE || kind == Kind.FILE_STORE;
  }

  /** The source of an application with another working directory than this process. */
  ImportFrom startedIn(Path directory) {
    return hasPath()
        ? new ImportFrom(
            property,
            kind,
            directory.resolve(path()).toString(),
            key,
            associatedData,
            settings,
            options)
        : this;
  }

  Path path() {
    try {
      return UserPaths.of(location.startsWith("/") ? "file:" + location : location);
    } catch (InvalidPathException ex) {
      throw invalid(property);
    }
  }

  /** Whether the keyset comes from a store of Latchkey. */
  public boolean isStore() {
    return kind == Kind.FILE_STORE || kind == Kind.STORE;
  }

  /**
   * The properties of the store, which replace those of the application. They refer to what this
   * application sets, so that a credential keeps its origin.
   */
  Map<String, Object> storeProperties() {
    Map<String, Object> properties = new HashMap<>();
    properties.put(StoreChoice.KMS, ""); // the default of the store
    settings
        .keySet()
        .forEach(
            name ->
                properties.put("latchkey." + name, "${%s.import.%s}".formatted(property, name)));
    if (kind == Kind.FILE_STORE) {
      properties.put(StoreChoice.STORE, "file");
      properties.put(StoreChoice.DIRECTORY, path().toString());
    } else {
      properties.put(StoreChoice.STORE, location.substring(0, location.length() - 1));
    }
    return properties;
  }

  /** A text with the names under which this application sets the properties of the store. */
  String named(String text) {
    return text.replaceAll(
        "latchkey\\.(kms\\.|vault\\.|store\\.file\\.key)", property + ".import.$1");
  }

  /** Whether reading the source is enough to have the keys. */
  boolean inTheClear() {
    return !isStore() && key == null && options.password() == null;
  }

  /** Whether the source may exist. Reads nothing of it. */
  boolean exists(PropertyResolver properties) {
    return switch (kind) {
      case CLASSPATH -> new ClassPathResource(location).exists();
      case FILE, FILE_STORE -> Files.exists(path(), LinkOption.NOFOLLOW_LINKS);
      case PROPERTY -> location.contains("@") || properties.containsProperty(location);
      case STORE -> true;
    };
  }

  /** Omits the name of a property: written as a placeholder, it has become the secret. */
  @Override
  public String toString() {
    return kind == Kind.PROPERTY ? "the imported property" : kind.prefix + location;
  }
}
