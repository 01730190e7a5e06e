package dev.latchkey.env.internal.imports;

import dev.latchkey.LatchkeyException;
import dev.latchkey.secret.SecretReference;
import java.util.regex.Pattern;

/** An import of all fields of a path as properties. */
public record SecretImport(SecretReference path, String prefix) {

  static final String LOCATION = "latchkey:";

  /** The prefix that a location may omit. */
  private static final String VAULT = SecretReference.VAULT + "@";

  /** The option with which the path may be absent, but the store must say so. */
  static final String IF_EXISTS = "if-exists";

  public static final String PROPERTY = "spring.config.import";

  private static final String EXAMPLE =
      "Use a location such as 'latchkey:secret/orders-db?prefix=spring.datasource.', with the"
          + " options prefix=, version= and if-exists joined by '&'.";

  /** An import from Parameter Store takes a hierarchy, with or without the slash at its end. */
  private static final Pattern HIERARCHY = Pattern.compile("ssm@[^#]*[^#/]");

  private static final Pattern PREFIX = Pattern.compile("[A-Za-z0-9_.\\[\\]-]*");

  /** Parses the part of a location after {@code latchkey:}. */
  static SecretImport parse(String text) {
    String[] parts = text.split("\\?", 2);
    String version = "";
    String prefix = "";
    for (String option : parts.length > 1 ? parts[1].split("&", -1) : new String[0]) {
      if (option.startsWith("prefix=")) {
        prefix = option.substring("prefix=".length());
      } else if (option.startsWith("version=")) {
        version = "?" + option;
      } else if (!option.equals(IF_EXISTS)) {
        throw new LatchkeyException(
            "Invalid option '%s' in location '%s%s'".formatted(option, LOCATION, text), EXAMPLE);
      }
    }
    if (!PREFIX.matcher(prefix).matches()) {
      throw new LatchkeyException(
          "Invalid prefix '%s': it contains a character that property names cannot contain"
              .formatted(prefix),
          EXAMPLE);
    }
    String path = (isInVault(parts[0]) ? VAULT : "") + parts[0];
    String end = HIERARCHY.matcher(path).matches() ? "/" : "";
    return new SecretImport(SecretReference.parsePath(path + end + version), prefix);
  }

  /** Returns the reference to the field that an imported property is. */
  public SecretReference field(String property) {
    return new SecretReference(
        path.prefix(), path.path(), path.version(), null, property.substring(prefix.length()));
  }

  private static boolean isInVault(String path) {
    return path.indexOf('@') < 0 && path.indexOf(':') < 0;
  }

  @Override
  public String toString() {
    String reference = path.toString();
    String location =
        LOCATION + (reference.startsWith(VAULT) ? reference.substring(VAULT.length()) : reference);
    return prefix.isEmpty()
        ? location
        : location + (path.version() != null ? "&" : "?") + "prefix=" + prefix;
  }
}
