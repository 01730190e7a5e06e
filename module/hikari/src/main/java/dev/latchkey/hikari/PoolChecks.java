package dev.latchkey.hikari;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.LatchkeyException;
import dev.latchkey.client.RotatingCredentials;
import dev.latchkey.client.internal.OwnCredentials;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** Says why a data source cannot use its secret, as far as that is known before it connects. */
final class PoolChecks {

  /**
   * Drivers prefer credentials in a URL to those that they are given: as parameters, which DB2
   * separates by a colon and MySQL encloses in parentheses; from where MariaDB's {@code
   * credentialType} says; before the host, as in MySQL; before an {@code @}, as in Oracle, where
   * {@code /@} refers to a wallet.
   */
  private static final List<Pattern> CREDENTIALS_IN_URL =
      List.of(
          Pattern.compile("(?i)[?&;:,(]\\s*(user|username|password\\d?|credentialType)\\s*="),
          Pattern.compile("(?i)^jdbc:([\\w+.-]+:)+//[^/?#;]*@"),
          Pattern.compile("(?i)^jdbc:oracle:\\w+:(?!/@)[^@]+@"));

  private final String bean;
  private final RotatingCredentials credentials;
  private final Environment environment;

  PoolChecks(String bean, RotatingCredentials credentials, Environment environment) {
    this.bean = bean;
    this.credentials = credentials;
    this.environment = environment;
  }

  /**
   * The pool behind a data source.
   *
   * @throws LatchkeyException if there is none, or one that cannot use a secret
   */
  HikariDataSource pool(DataSource dataSource) {
    HikariDataSource pool = unwrap(dataSource);
    if (pool == null) {
      throw HikariSecretClient.notAPool(dataSource, bean, credentials);
    }
    requireNotStarted(pool);
    requireNoPassword(pool);
    requireNoCredentialsInUrl(pool);
    return pool;
  }

  static @Nullable HikariDataSource unwrap(DataSource dataSource) {
    if (dataSource instanceof HikariDataSource pool) {
      return pool;
    }
    try {
      return dataSource.isWrapperFor(HikariDataSource.class)
          ? dataSource.unwrap(HikariDataSource.class)
          : null;
    } catch (SQLException | RuntimeException ex) {
      return null;
    }
  }

  private void requireNotStarted(HikariDataSource pool) {
    if (pool.getHikariPoolMXBean() != null) {
      throw new LatchkeyException(
          "%s: the pool '%s' has already started, with other credentials"
              .formatted(credentials, bean),
          "Create it with DataSourceBuilder, or with new HikariDataSource() and its setters. It"
              + " then starts with its first connection.");
    }
  }

  private void requireNoPassword(HikariDataSource pool) {
    if (StringUtils.hasText(pool.getPassword())) {
      throw OwnCredentials.password(credentials, "the pool '%s'".formatted(bean), environment);
    }
  }

  private void requireNoCredentialsInUrl(HikariDataSource pool) {
    Stream<Object> urls =
        Stream.concat(
            Stream.ofNullable(pool.getJdbcUrl()), pool.getDataSourceProperties().values().stream());
    if (urls.map(String::valueOf)
        .anyMatch(url -> CREDENTIALS_IN_URL.stream().anyMatch(each -> each.matcher(url).find()))) {
      throw new LatchkeyException(
          "%s: the URL of the pool '%s' holds credentials, which the driver prefers"
              .formatted(credentials, bean),
          "Remove them from the URL.");
    }
  }
}
