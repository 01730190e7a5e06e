package dev.latchkey.env.internal.raw;

import static dev.latchkey.env.internal.raw.UnusedLogins.uniform;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the pools that have a prefix of their own, such as {@code app.reports}, and log in with a
 * rotating secret. It judges by properties alone, because the command has no beans to ask.
 */
final class RotatingPools {

  /** Flyway and Liquibase have the same properties as a pool, but get no rotating secret. */
  private static final Pattern SETTING =
      Pattern.compile(
          "(?!spring\\.(?:flyway|liquibase)\\.)(.+?)(?:\\.hikari|\\.configuration)?\\.(?:(password|username)|url|jdbc-?[uU]rl)");

  private static final Pattern GENERAL_WORD = Pattern.compile("datasources?|pool|db$");

  private final PropertyLayers layers;
  private final List<String> beans;

  /**
   * @param beans the names of the pools that have a secret, with an empty one for the primary pool
   */
  RotatingPools(PropertyLayers layers, List<String> beans) {
    this.layers = layers;
    this.beans = beans;
  }

  /** Returns whether a property is the username or the password of such a pool. */
  boolean haveLogin(String property) {
    Matcher login = SETTING.matcher(property);
    if (!login.matches() || login.group(2) == null) {
      return false;
    }
    String prefix = login.group(1);
    return isJdbc(prefix)
        ? isNamedLikeABean(prefix) || countPools() <= beans.size()
        : isNamedLikeABean(prefix) && has(prefix + ".url");
  }

  /** Pairs {@code app.datasource.reports} with the bean {@code reportsDataSource}. */
  private boolean isNamedLikeABean(String prefix) {
    Optional<String> name = distinctiveWord(prefix);
    return name.isPresent()
        && beans.stream().map(RotatingPools::distinctiveWord).anyMatch(name::equals);
  }

  private static Optional<String> distinctiveWord(String name) {
    return Stream.of(name.split("\\.", -1))
        .map(each -> GENERAL_WORD.matcher(uniform(each)).replaceAll(""))
        .filter(each -> !each.isEmpty())
        .reduce((outer, inner) -> inner);
  }

  private long countPools() {
    Set<String> prefixes = new HashSet<>(Set.of("spring.datasource"));
    layers.forEachConfigured(
        (name, text) -> {
          Matcher setting = SETTING.matcher(name);
          if (setting.matches()) {
            prefixes.add(setting.group(1));
          }
        });
    return prefixes.stream().filter(this::isJdbc).count();
  }

  private boolean isJdbc(String prefix) {
    return has(prefix + ".jdbc-url")
        || has(prefix + ".hikari.jdbc-url")
        || layers
            .property(prefix + ".url")
            .filter(url -> url.text().contains("jdbc:") || uniform(prefix).contains("datasource"))
            .isPresent();
  }

  private boolean has(String property) {
    return layers.property(property).isPresent();
  }
}
