package dev.latchkey.fields.internal.watch;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.rows.KeySample;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.internal.problem.MissingKeys;
import dev.latchkey.key.live.internal.AbsentKeysets;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.reencryption.internal.DataSources;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.TenantRoutes;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents the creation of a keyset whose rows were written with keys of another store. An import
 * fills only a keyset that does not exist, so no keyset would open the old and the new rows.
 */
final class ForeignRows {

  private static final Logger logger = LoggerFactory.getLogger(ForeignRows.class);

  /**
   * How SQL states begin if a table, column, schema or privilege is missing, if the column has
   * another type, or if a row-level policy needs a tenant. SQL Server has states of its own.
   */
  private static final List<String> NO_ROWS_TO_SHOW =
      List.of("42", "3D", "3F", "55000", "22", "P0", "S000");

  /** The code of SQLite for the same, which has no SQL states. */
  private static final int SQLITE_ERROR = 1;

  private ForeignRows() {}

  /**
   * Samples the columns whose keysets do not exist yet. If the database fails, their creation is
   * postponed until it answers.
   *
   * @throws LatchkeyException if a row names a key that no existing keyset has
   */
  static void refuse(List<AttributeColumn> columns, DataSource database) {
    checkNowOrLater(columns, column -> refuse(column, Route.to(database)));
  }

  /**
   * Samples rows that a script may still delete. Where they have other keys, the creation of a
   * keyset samples them again, and fails only then.
   *
   * @return the columns whose keysets wait
   */
  static List<KeySample> holdBack(List<AttributeColumn> columns, DataSource database) {
    try {
      refuse(columns, database);
      return List.of();
    } catch (LatchkeyException refusal) {
      List<KeySample> held = columns.stream().flatMap(KeySample::of).toList();
      for (KeySample column : held) {
        absentKeysets(column)
            .forEach(
                keyset ->
                    column
                        .registry()
                        .absent()
                        .postpone(
                            keyset,
                            refusal,
                            () -> held.forEach(each -> refuse(each, Route.to(database)))));
      }
      return held;
    }
  }

  /** Fails if the rows of a declared tenant are encrypted with unknown keys. */
  static void refuse(List<AttributeColumn> columns, DataSource database, TenantRoutes tenants) {
    checkNowOrLater(
        columns,
        column -> routes(column, database, tenants).forEach(route -> refuse(column, route)));
  }

  private static List<Route> routes(KeySample column, DataSource database, TenantRoutes tenants) {
    try {
      return tenants.in(database);
    } catch (RuntimeException ex) {
      failed(column, "the declared Tenants", ex);
      return List.of();
    }
  }

  /**
   * Checks columns now, or postpones the check. After the first failure, startup does not wait for
   * the same database again.
   */
  private static void checkNowOrLater(List<AttributeColumn> columns, Consumer<KeySample> check) {
    Unchecked failure = null;
    for (KeySample column :
        columns.stream().flatMap(KeySample::of).filter(ForeignRows::waits).toList()) {
      if (failure == null) {
        try {
          check.accept(column);
          continue;
        } catch (Unchecked ex) {
          failure = ex;
        }
      }
      for (String keyset : absentKeysets(column)) {
        AbsentKeysets absent = column.registry().absent();
        LatchkeyException reason = new Unchecked(keyset, failure.obstacle);
        if (!absent.isPostponed(keyset) && !column.registry().problemsAreListed()) {
          logger.warn("{}. It is created when they can be read", reason.getMessage());
        }
        absent.postpone(keyset, reason, () -> check.accept(column));
      }
    }
  }

  private static List<String> absentKeysets(KeySample column) {
    return column.keysets().stream().filter(column.registry().absent()::contains).toList();
  }

  /** Whether a keyset of the column does not exist yet, and nothing holds it back. */
  static boolean awaitsFirstUse(KeySample column) {
    return waits(column)
        && column.keysets().stream().noneMatch(column.registry().absent()::isPostponed);
  }

  private static boolean waits(KeySample column) {
    return !absentKeysets(column).isEmpty();
  }

  private static void refuse(KeySample column, Route route) {
    if (!waits(column)) {
      return;
    }
    String rows =
        "rows of " + column + (route.tenant() == null ? "" : " of tenant " + route.tenant());
    Set<Long> unknown;
    try {
      unknown = column.sampledKeys(route);
    } catch (SQLException | RuntimeException ex) {
      if (!needsTenant(route, ex)) {
        failed(column, "the " + rows, ex);
      }
      return;
    }
    if (unknown.isEmpty()) {
      return;
    }
    // an instance that started at the same time may have written these rows
    KeysetRegistry registry = column.registry();
    List<String> absent =
        column.keysets().stream().filter(registry.absent()::isStillAbsent).toList();
    for (String keyset : registry.names()) { // if any keyset has the key, the store is right
      if (!registry.absent().contains(keyset)) {
        unknown.removeIf(key -> registry.snapshot(keyset).metadata().find(key).isPresent());
      }
    }
    if (!absent.isEmpty() && !unknown.isEmpty()) {
      throw refusal(absent.get(0), rows, column.isIndex());
    }
  }

  /**
   * Whether a failure only shows that no tenant is selected. Without a tenant, a data source may
   * refuse connections before it asks a database.
   */
  private static boolean needsTenant(Route route, Exception failure) {
    return route.tenant() == null
        && (errors(failure).findAny().isEmpty()
            || (errors(failure).allMatch(each -> each.getSQLState() == null)
                && DataSources.router(route.dataSource()) != null));
  }

  /**
   * Handles a sample that has failed. After an outage or a timeout, the rows are unknown, which is
   * not the same as absent.
   */
  private static void failed(KeySample column, String what, Exception failure) {
    String cause =
        errors(failure)
            .filter(each -> each.getSQLState() != null)
            .map(each -> "SQL state " + each.getSQLState())
            .findFirst()
            .orElse(failure.getClass().getName());
    if (errors(failure).anyMatch(ForeignRows::hasNoRowsToShow)) {
      logger.debug("Startup does not sample {}: {}", what, cause); // the next check warns
      return;
    }
    List<String> absent = absentKeysets(column);
    if (!absent.isEmpty()) {
      throw new Unchecked(absent.get(0), "%s cannot be read (%s)".formatted(what, cause));
    }
  }

  private static Stream<SQLException> errors(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .filter(SQLException.class::isInstance)
        .map(SQLException.class::cast);
  }

  private static boolean hasNoRowsToShow(SQLException error) {
    String state = error.getSQLState();
    return error instanceof SQLSyntaxErrorException
        || error instanceof SQLDataException
        || (state == null
            ? error.getErrorCode() == SQLITE_ERROR
            : NO_ROWS_TO_SHOW.stream().anyMatch(state::startsWith));
  }

  /** The rows of a column are unknown, so its keyset is not created yet. */
  private static final class Unchecked extends LatchkeyException {

    private static final long serialVersionUID = 1;

    private final String obstacle;

    Unchecked(String keyset, String obstacle) {
      super(
          "Keyset %s does not exist in this store, and %s".formatted(keyset, obstacle),
          """
          Rows may need keys of another store, so Latchkey creates the keyset only when it can read \
          them. Remove the cause, such as an outage or a lock. If no row is encrypted yet, you can \
          skip the check:
              latchkey.keysets.%s.create=despite-rows"""
              .formatted(keyset));
      this.obstacle = obstacle;
    }
  }

  private static LatchkeyException refusal(String keyset, String rows, boolean isIndex) {
    return new LatchkeyException(
        "Keyset %s does not exist in this store, but %s were written with other keys"
            .formatted(keyset, rows),
        """
        The keyset was not created. %3$s

        %4$s.
        If its keys are in another store, import them, for example \
        from the embedded store:
            latchkey.keysets.%1$s.import-from=file-store:.latchkey
        If the store is the right one, check spring.application.name, latchkey.owner and the name \
        of the keyset. If these rows need not be %2$s, as in a copy of production, create new keys:
            latchkey.keysets.%1$s.create=despite-rows"""
            .formatted(
                keyset,
                isIndex ? "found until they are re-encrypted" : "read",
                LostKeys.ADVICE,
                MissingKeys.OTHER_APPLICATION));
  }
}
