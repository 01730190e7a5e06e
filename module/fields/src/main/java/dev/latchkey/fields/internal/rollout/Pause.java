package dev.latchkey.fields.internal.rollout;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.schema.PauseScript;
import dev.latchkey.fields.internal.schema.Step;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Script;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.sql.DataSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.core.env.Environment;

/**
 * What a rollout with a pause needs: one migration, some properties, and free space.
 *
 * @param space a sentence for each table
 */
record Pause(
    List<TablePlan> tables,
    MigrationFile migration,
    boolean isMigrationDue,
    List<String> space,
    Environment environment) {

  private static final String HEADING =
      "Scale the application to zero first: no older instance may run once these have run. After that, a rollback needs the way back in Latchkey's docs/fields/existing-rows.md.";

  private static final String NEW_STORE =
      "These statements also create the table of the keysets. If it has existed before, restore it instead: new keys do not decrypt your data. If another user runs migrations, `latchkey policy` prints the grant for the application.";

  private static final String KEYSETS = "latchkey.keysets.";

  /**
   * Plans the pause for tables that have been examined.
   *
   * @param ofStore the statements that create the table of the keysets, if it is needed
   */
  static Pause of(
      List<TablePlan> tables, List<String> ofStore, DataSource database, Environment environment)
      throws SQLException {
    List<Change> store =
        ofStore.stream()
            .map(sql -> Change.statement(Change.Phase.ALTER, sql).withEffects(List.of(NEW_STORE)))
            .toList();
    try (Connection connection = database.getConnection()) {
      List<String> space = new ArrayList<>();
      for (TablePlan each : tables) {
        FreeSpace.of(List.copyOf(each.columns()), connection).ifPresent(space::add);
      }
      Script script =
          PauseScript.of(
              tables.stream().flatMap(TablePlan::verdicts).toList(),
              store,
              Dialects.ddl(connection));
      return new Pause(
          tables,
          new MigrationFile(
              "pause", HEADING, script, H2Script.encrypting().of(tables, Step.values())),
          !store.isEmpty() || tables.stream().anyMatch(TablePlan::isInSteps),
          space,
          environment);
    }
  }

  boolean createsStore() {
    return migration.script().effects().contains(NEW_STORE);
  }

  boolean isHeldBack() {
    return tables.stream().anyMatch(TablePlan::hasObstacle);
  }

  /**
   * Whether this pause begins the encryption of a column. In a column that is already encrypted,
   * the mode {@code ACCEPT} would admit forged values.
   */
  boolean prepares(Position column) {
    if (column.isEncrypting()) {
      return false;
    }
    return column.counts().total() == 0
        ? !isDeclared(column.attribute().keyset())
            || tables.stream().anyMatch(it -> it.alters(column))
        : column.counts().plain() == column.counts().total();
  }

  /**
   * The properties that the annotations need, and that the configuration lacks.
   *
   * @param hasModeProperty whether a property already sets the mode of an attribute
   */
  Map<String, String> properties(
      List<AttributeDescription> attributes, Predicate<AttributeDescription> hasModeProperty) {
    Map<String, String> properties = new LinkedHashMap<>();
    for (AttributeDescription each : attributes) {
      if (isNew(each.keyset())) {
        properties.put(KEYSETS + each.keyset() + ".template", PrimitiveFamily.AEAD.example());
        properties.put(KEYSETS + each.keyset() + ".reencrypt", "after-rotation");
      }
      AttributeDescription.Index index = each.index();
      if (index != null && isNew(index.keyset())) {
        properties.putIfAbsent(
            KEYSETS + index.keyset() + ".template", PrimitiveFamily.PRF.example());
      }
    }
    columns()
        .filter(each -> !isHeldBack() && prepares(each))
        .filter(each -> each.mode() != Plaintext.ACCEPT && !hasModeProperty.test(each.attribute()))
        .forEach(each -> properties.put(each.property(), "accept"));
    return properties;
  }

  /** A keyset that has encrypted rows is declared where the command does not see it. */
  private boolean isNew(String keyset) {
    KeysetId.requireName(keyset);
    return !isDeclared(keyset)
        && columns()
            .noneMatch(
                it ->
                    it.counts().encrypted() > 0
                        && it.isEncrypting()
                        && it.attribute().keyset().equals(keyset));
  }

  private boolean isDeclared(String keyset) {
    ConfigurationPropertyName name = ConfigurationPropertyName.adapt(KEYSETS + keyset, '.');
    return StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false)
        .anyMatch(each -> each.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
  }

  private Stream<Position> columns() {
    return tables.stream().flatMap(each -> each.columns().stream());
  }
}
