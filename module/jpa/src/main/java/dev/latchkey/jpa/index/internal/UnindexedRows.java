package dev.latchkey.jpa.index.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.BlindIndex;
import dev.latchkey.fields.table.internal.DeclaredColumn;
import dev.latchkey.fields.table.internal.MappedColumn;
import dev.latchkey.fields.value.internal.PlaintextPolicy;
import dev.latchkey.fields.value.internal.StoredForm;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongBiFunction;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a search from missing rows that have no index, as after an index was added to an encrypted
 * column, or whose index is that of a key which the keyset lacks. Startup asks the database on a
 * connection of its own. Only if that has not shown the index to be complete does a search ask
 * again, until it is.
 */
public final class UnindexedRows {

  /** Startup does not wait for a table that has to be read whole. */
  private static final int STARTUP_TIMEOUT_SECONDS = 2;

  /** The bytes at the beginning of an index that name its key. */
  private static final int KEY_PREFIX = 5;

  private record Scope(String column, @Nullable Object tenant) {}

  private final ToLongBiFunction<String, String> unfinished;
  private final Set<Scope> complete = ConcurrentHashMap.newKeySet();
  private List<MappedColumn> columns = List.of();
  private boolean isPerTenant;

  /**
   * Creates it for one session factory.
   *
   * @param unfinished how many rows of a table and column the last complete run had to leave. The
   *     status reports those rows, and they do not stop searches for all others.
   */
  public UnindexedRows(ToLongBiFunction<String, String> unfinished) {
    this.unfinished = unfinished;
  }

  /**
   * Sets the columns of the factory.
   *
   * @param isPerTenant whether each tenant has tables of its own
   */
  public void watch(List<MappedColumn> all, boolean isPerTenant) {
    this.columns = all.stream().filter(each -> each.index() != null).toList();
    this.isPerTenant = isPerTenant;
  }

  /** Asks at startup, and returns the error that searches will get, if any. */
  @Nullable LatchkeyException check(DeclaredColumn attribute, Connection connection)
      throws SQLException {
    return probe(attribute, new Scope(name(attribute), null), connection, STARTUP_TIMEOUT_SECONDS);
  }

  /** Fails if a search of an attribute would miss rows. */
  public void requireNone(DeclaredColumn attribute, SharedSessionContractImplementor session) {
    Scope scope =
        new Scope(name(attribute), isPerTenant ? session.getTenantIdentifierValue() : null);
    if (complete.contains(scope)) {
      return;
    }
    Connection connection =
        session.getJdbcCoordinator().getLogicalConnection().getPhysicalConnection();
    try {
      LatchkeyException refusal = probe(attribute, scope, connection, 0);
      if (refusal != null) {
        throw refusal;
      }
    } catch (SQLException ex) {
      throw session
          .getJdbcServices()
          .getSqlExceptionHelper()
          .convert(ex, "Cannot check the index of " + attribute.attribute());
    }
  }

  private @Nullable LatchkeyException probe(
      DeclaredColumn attribute, Scope scope, Connection connection, int timeout)
      throws SQLException {
    if (complete.contains(scope)) {
      return null;
    }
    for (MappedColumn column : columns) {
      if (name(column.declared()).equals(scope.column)
          && lacksIndexes(column, connection, timeout)) {
        return refusal(attribute, column);
      }
    }
    complete.add(scope);
    return null;
  }

  private boolean lacksIndexes(MappedColumn column, Connection connection, int timeout)
      throws SQLException {
    long reported = reported(column);
    List<byte[]> bounds = bounds(requireNonNull(column.index()).index());
    String index = index(column);
    StringBuilder sql = new StringBuilder("select 1 from %s where (".formatted(column.table()));
    // the gaps between the keys, which a database index finds without reading the table
    sql.append("%1$s is null or %1$s < ?".formatted(index))
        .append(" or (%1$s > ? and %1$s < ?)".formatted(index).repeat(bounds.size() / 2 - 1))
        .append(" or %s > ?) and %s ".formatted(index, column.name()));
    // a search compares plaintext without the index
    if (!column.declared().cipher().acceptsPlaintext()) {
      sql.append("is not null");
    } else if (column.form() == StoredForm.TEXT) {
      sql.append("like '%s%%'".formatted(StoredForm.MARKER));
    } else {
      sql.append(">= ? and %s < ?".formatted(column.name()));
      bounds.addAll(List.of(new byte[] {1}, new byte[] {2}));
    }
    try (PreparedStatement query = connection.prepareStatement(sql.toString())) {
      for (int i = 0; i < bounds.size(); i++) {
        query.setBytes(i + 1, bounds.get(i));
      }
      query.setMaxRows((int) Math.min(reported + 1, Integer.MAX_VALUE));
      return count(query, timeout) > reported;
    }
  }

  /** The lowest and the highest index of each key that searches use, in ascending order. */
  private static List<byte[]> bounds(BlindIndex index) {
    Set<byte[]> bounds = new TreeSet<>(Arrays::compareUnsigned);
    for (byte[] example : index.of("")) {
      for (int filler : List.of(0, 0xFF)) {
        byte[] bound = example.clone();
        Arrays.fill(bound, KEY_PREFIX, bound.length, (byte) filler);
        bounds.add(bound);
      }
    }
    return new ArrayList<>(bounds);
  }

  private static long count(PreparedStatement query, int timeout) throws SQLException {
    int before = query.getQueryTimeout();
    query.setQueryTimeout(timeout == 0 ? before : timeout);
    try (ResultSet row = query.executeQuery()) {
      long count = 0;
      while (row.next()) {
        count++;
      }
      return count;
    } finally {
      query.setQueryTimeout(before); // a driver may keep it for the session
    }
  }

  /** A run leaves the rows of a view in its table, whose ciphertexts have the same context. */
  private long reported(MappedColumn column) {
    return columns.stream()
        .filter(
            each ->
                column.mapping().isWritten()
                    ? each.equals(column)
                    : each.declared().context().equalsIgnoreCase(column.declared().context()))
        .mapToLong(each -> unfinished.applyAsLong(each.table(), index(each)))
        .sum();
  }

  private static LatchkeyException refusal(DeclaredColumn attribute, MappedColumn column) {
    return new LatchkeyException(
        "%s cannot be searched: rows of %s have no index yet, or an index of an unknown key"
            .formatted(attribute.attribute(), column),
        ("Fill the indexes, after which searches work without a restart:%n%n    POST"
                + " /actuator/rotation/%s   {\"action\": \"reencrypt\"}%n%nIf their keys are in another store, import the keyset instead. If those rows are"
                + " plaintext, use Plaintext.ACCEPT, or for seed data in tests or development, set %s=true.")
            .formatted(requireNonNull(column.index()).index().keyset(), PlaintextPolicy.PROPERTY));
  }

  /** Attributes that share a column have the same name. */
  private static String name(DeclaredColumn attribute) {
    return attribute.cipher().name();
  }

  private static String index(MappedColumn column) {
    return requireNonNull(column.index()).name();
  }
}
