package dev.latchkey.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates an R2DBC URL for migration tools, which use JDBC. */
final class R2dbcUrl {

  private static final Pattern URL =
      Pattern.compile(
          "r2dbc(?<tls>s?):(?:pool:)?(?<driver>postgres(?:ql)?|mysql|mariadb)(?::\\w+)?"
              + "://(?<hosts>[^/?]+)/(?<database>[\\w-]+)(?:\\?(?<options>.*))?");

  private static final Pattern OPTION = Pattern.compile("(\\w+)=([^&]*)");

  private R2dbcUrl() {}

  static boolean is(String url) {
    return url.startsWith("r2dbc:") || url.startsWith("r2dbcs:");
  }

  /**
   * Converts an R2DBC URL to a JDBC URL with the same hosts, database, schema and TLS mode. Any
   * other URL, also one of an unknown database, stays as it is.
   */
  static String toJdbc(String url) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      return url;
    }
    String driver = parts.group("driver").replaceFirst("^postgres$", "postgresql");
    Map<String, String> given = new HashMap<>();
    OPTION
        .matcher(Objects.requireNonNullElse(parts.group("options"), ""))
        .results()
        .forEach(option -> given.put(option.group(1).toLowerCase(Locale.ROOT), option.group(2)));
    if (!parts.group("tls").isEmpty() || "true".equals(given.get("ssl"))) {
      given.putIfAbsent("sslmode", driver.equals("mysql") ? "verify-identity" : "verify-full");
    }
    List<String> options = options(driver, given);
    if (driver.equals("postgresql") && parts.group("hosts").contains(",")) {
      options.add("targetServerType=primary");
    }
    return "jdbc:%s://%s/%s%s%s"
        .formatted(
            driver,
            parts.group("hosts"),
            parts.group("database"),
            options.isEmpty() ? "" : "?",
            String.join("&", options));
  }

  private static List<String> options(String driver, Map<String, String> given) {
    List<String> options = new ArrayList<>();
    String mode = given.get("sslmode");
    if (mode != null) {
      String dashed = mode.toLowerCase(Locale.ROOT).replace('_', '-');
      options.add(
          switch (driver) {
            case "postgresql" -> "sslmode=" + dashed;
            case "mysql" -> "sslMode=" + mode.toUpperCase(Locale.ROOT).replace('-', '_');
            default -> "sslMode=" + dashed;
          });
    }
    if (driver.equals("postgresql")) {
      if (given.containsKey("sslrootcert")) {
        options.add("sslrootcert=" + given.get("sslrootcert"));
      }
      String schema = given.getOrDefault("schema", given.get("currentschema"));
      if (schema != null) {
        options.add("currentSchema=" + schema);
      }
    }
    return options;
  }
}
