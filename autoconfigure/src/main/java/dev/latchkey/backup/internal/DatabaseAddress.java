package dev.latchkey.backup.internal;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a JDBC URL that select a database. Two URLs with equal addresses reach the same
 * database. Other spellings, such as an alias of the host, count as another database.
 */
public record DatabaseAddress(String location, Set<String> parameters) {

  private static final Pattern SERVER =
      Pattern.compile("jdbc:(?:[\\w-]+:)*([\\w-]+)://(?:[^/]*@)?([^/]*?)(:\\d+)?(/.*|)");

  private static final Map<String, String> DEFAULT_PORTS =
      Map.of("postgresql", ":5432", "mysql", ":3306", "mariadb", ":3306", "sqlserver", ":1433");

  private static final Pattern SELECTING =
      Pattern.compile(
          "(?i)(pg)?(host|port(number)?|dbname|(database|server|service|\\w*instance)(name)?|\\w*socket(path|factoryarg)?|tns_admin)=");

  private static final Pattern IN_MEMORY = Pattern.compile("(jdbc|r2dbc):[\\w:]*:mem(ory)?\\b");

  /** Returns whether a URL names a database that vanishes with the process. */
  public static boolean isInMemory(String url) {
    return IN_MEMORY.matcher(url).lookingAt();
  }

  static DatabaseAddress of(String url) {
    String[] parts = url.strip().split("[?;&]", -1);
    Matcher server = SERVER.matcher(parts[0]);
    return new DatabaseAddress(
        server.matches()
            ? server.group(2).toLowerCase(Locale.ROOT) + port(server) + server.group(4)
            : parts[0],
        Stream.of(parts)
            .filter(it -> SELECTING.matcher(it).lookingAt())
            .collect(Collectors.toSet()));
  }

  private static String port(Matcher server) {
    return server.group(3) != null
        ? server.group(3)
        : DEFAULT_PORTS.getOrDefault(server.group(1), "");
  }
}
