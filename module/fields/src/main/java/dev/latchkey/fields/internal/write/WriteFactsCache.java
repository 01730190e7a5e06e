package dev.latchkey.fields.internal.write;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.reencryption.internal.Route;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the facts of a column for each database and schema. It learns them on a connection of its
 * own, for which a write never waits. Only if it cannot open one to the rows, as with a tenant that
 * the application's thread selects, does it use the connection of the write.
 */
final class WriteFactsCache {

  private static final Logger logger = LoggerFactory.getLogger(WriteFactsCache.class);

  /** How long facts are trusted: a column may be altered, or get a trigger. */
  private static final long TRUSTED_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * The database and schema of a column.
   *
   * @param schema null if only one schema has the table
   */
  private record Place(Writer.Database database, @Nullable String schema) {}

  /**
   * Facts and their age.
   *
   * @param isInReach whether a connection of its own leads to the place
   */
  private record Learned(WriteFacts facts, long at, boolean isInReach) {}

  private final AttributeColumn column;
  private final DataSource database;
  private final WriteChecks checks;
  private final Map<Place, Learned> places = new ConcurrentHashMap<>();
  private final Set<Place> refreshing = ConcurrentHashMap.newKeySet();
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();

  WriteFactsCache(AttributeColumn column, DataSource database, WriteChecks checks) {
    this.column = column;
    this.database = database;
    this.checks = checks;
  }

  /** The facts for a write. It leaves the transaction as it is. */
  WriteFacts facts(Writer writer) throws SQLException {
    Place place = new Place(writer.database(), null);
    Learned known = places.get(place);
    if (known == null) {
      place = new Place(place.database, writer.currentSchema());
      known = places.get(place);
    }
    if (known != null) {
      long age = checks.nanoTime().getAsLong() - known.at;
      if (known.isInReach && age > TRUSTED_NANOS / 2) {
        refresh(place, writer.tenant());
      }
      if (age < TRUSTED_NANOS) {
        return known.facts;
      }
      if (known.isInReach) {
        return known.facts.doubted();
      }
    }
    WriteFactsReader survey = survey(writer.connection());
    WriteFacts facts = survey.disturbsTransaction() ? survey.glance() : null;
    if (facts == null || facts.type() == null) { // a user who cannot glance cannot read back
      facts = read(survey(writer.connection()));
    }
    refresh(remember(facts, writer, false), writer.tenant());
    return facts;
  }

  /** The facts of every place that has been seen. */
  List<WriteFacts> everywhere() {
    return places.values().stream().map(Learned::facts).toList();
  }

  WriteFactsReader survey(Connection connection) throws SQLException {
    return new WriteFactsReader(ColumnNeeds.of(column), connection);
  }

  WriteFacts read(WriteFactsReader survey) throws SQLException {
    WriteFacts facts = survey.read();
    String failures = survey.questions().failures();
    if (!failures.isEmpty()) {
      warnOnce(
          "Column %s is not fully checked. Latchkey cannot read %s".formatted(column, failures));
    }
    if (checks.readsBack() && facts.needsReadBack() && !facts.isReadable()) {
      warnOnce(
          ("Column %s is written without a read-back, which would show whether the database"
                  + " changes a ciphertext. Grant SELECT on it, or set"
                  + " latchkey.fields.read-back=false")
              .formatted(column));
    }
    return facts;
  }

  private void warnOnce(String warning) {
    if (warnings.add(warning)) {
      logger.warn(warning);
    }
  }

  /** Keeps facts that were read on a separate connection. */
  void rememberOwn(WriteFacts facts, Connection connection) throws SQLException {
    remember(facts, Writer.on(connection), true);
  }

  /** Keeps facts that were read on the connection of a write. */
  void remember(WriteFacts facts, Writer writer) throws SQLException {
    remember(facts, writer, false);
  }

  private Place remember(WriteFacts facts, Writer writer, boolean isOwn) throws SQLException {
    Place anySchema = new Place(writer.database(), null);
    Place place =
        facts.isOnlyTable() ? anySchema : new Place(anySchema.database, writer.currentSchema());
    long now = checks.nanoTime().getAsLong();
    places.compute(
        place, (key, last) -> new Learned(facts, now, isOwn || (last != null && last.isInReach)));
    if (!facts.isOnlyTable()) {
      places.remove(anySchema);
    }
    return place;
  }

  private void refresh(Place place, @Nullable String tenant) {
    if (refreshing.add(place)) {
      checks.background().execute(() -> learn(place, tenant));
    }
  }

  private void learn(Place place, @Nullable String tenant) {
    boolean isReached = false;
    try {
      isReached = Route.toTenant(database, tenant).read(connection -> learn(place, connection));
    } catch (SQLException | RuntimeException ex) { // a routing data source may lack a default
      logger.debug("Column {} cannot be examined in the background", column, ex);
    } finally {
      if (!isReached) {
        places.computeIfPresent(place, (key, last) -> new Learned(last.facts, last.at, false));
      }
      refreshing.remove(place);
    }
  }

  /**
   * Reads the column's facts, and returns false if the connection leads to another database or
   * schema.
   */
  private boolean learn(Place place, Connection connection) throws SQLException {
    Writer own = Writer.on(connection);
    boolean isThere =
        own.database().equals(place.database)
            && (place.schema == null || place.schema.equals(own.currentSchema()));
    if (isThere) {
      remember(read(survey(connection)), own, true);
    }
    return isThere;
  }
}
