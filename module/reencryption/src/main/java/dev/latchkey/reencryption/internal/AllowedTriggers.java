package dev.latchkey.reencryption.internal;

import dev.latchkey.internal.Printable;
import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.Trigger.Effect;
import dev.latchkey.sql.internal.catalog.UpdateTriggers;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The update triggers that a team lets a run fire. Latchkey cannot know whether another trigger
 * should see a run, so runs and {@code encrypt-column} both ask here, and stop for that trigger.
 * Any name, or {@code none}, also states that the team has looked for triggers that Latchkey cannot
 * see.
 */
public record AllowedTriggers(List<String> names) {

  private static final String PROPERTY = "latchkey.reencryption.allowed-triggers";
  private static final String GUIDE =
      "See \"Update triggers\" in Latchkey's docs/fields/columns.md";

  /**
   * A trigger about which the team has yet to decide.
   *
   * @param toSkip how it can skip the updates of a run, as an imperative clause
   */
  public record Undecided(String name, String table, String toSkip) {

    /** Returns whether this represents any triggers that the catalog does not show. */
    public boolean isUnseen() {
      return name.isEmpty();
    }
  }

  /** Reads the application's property. */
  public static AllowedTriggers in(Environment environment) {
    return new AllowedTriggers(
        Binder.get(environment).bind(PROPERTY, Bindable.listOf(String.class)).orElseGet(List::of));
  }

  /** Returns a copy that also allows further triggers. */
  public AllowedTriggers plus(List<String> others) {
    return new AllowedTriggers(Stream.concat(names.stream(), others.stream()).toList());
  }

  /** Returns what is undecided about a table whose triggers Latchkey cannot see. */
  public List<Undecided> unseen(String table) {
    return names.isEmpty() ? List.of(new Undecided("", table, "")) : List.of();
  }

  /**
   * Returns the triggers that an update of a column fires, and that are not allowed.
   *
   * @param rewritten all columns of the table that any run writes
   * @param migrated the columns from which a migration drops the triggers that compute them
   */
  public List<Undecided> undecided(
      Connection connection,
      String table,
      String column,
      List<String> rewritten,
      List<String> migrated)
      throws SQLException {
    Dialect dialect = Dialects.of(connection);
    UpdateTriggers triggers = new UpdateTriggers(CatalogEntry.of(dialect, table, column));
    List<String> fired = new ArrayList<>(triggers.names());
    if (fired.isEmpty() && triggers.column().hidesUpdateTriggers()) {
      return unseen(table);
    }
    fired.removeIf(name -> names.stream().anyMatch(name::equalsIgnoreCase));
    for (String each : fired.isEmpty() ? List.<String>of() : migrated) {
      CatalogEntry.of(dialect, table, each).triggers().entrySet().stream()
          .filter(it -> it.getValue() == Effect.COMPUTES)
          .forEach(it -> fired.remove(it.getKey().name()));
    }
    Predicate<String> isRewritten =
        name -> rewritten.stream().anyMatch(it -> SqlName.of(it).name().equalsIgnoreCase(name));
    List<Undecided> undecided = new ArrayList<>();
    for (String name : fired) {
      undecided.add(new Undecided(name, table, triggers.adviceToSkip(name, isRewritten)));
    }
    return undecided;
  }

  /** Says what triggers would do, and names the two ways out. The last full stop is left out. */
  public String objection(Collection<Undecided> undecided) {
    List<Undecided> triggers = undecided.stream().filter(it -> !it.isUnseen()).toList();
    if (triggers.isEmpty()) {
      return ("the database user cannot see the triggers of %s, so a run leaves plaintext rows"
              + " alone: a trigger may overwrite the time of the last change, or copy plaintext."
              + " Let the user see them, on MySQL with the privilege TRIGGER. Or look for update"
              + " triggers yourself, and set %s=none if there are none. %s")
          .formatted(Printable.name(undecided.iterator().next().table), PROPERTY, GUIDE);
    }
    List<String> fired =
        triggers.stream().map(it -> it.name + " on " + it.table).distinct().toList();
    String skipping =
        triggers.stream()
            .map(it -> "To let %s skip these updates, %s.".formatted(it.name, it.toSkip))
            .distinct()
            .collect(Collectors.joining(" "));
    String allowed =
        Stream.concat(names.stream(), triggers.stream().map(Undecided::name))
            .filter(name -> !name.equalsIgnoreCase("none"))
            .distinct()
            .collect(Collectors.joining(","));
    return Printable.name(
        ("a run would fire the %s %s for each row that it updates, which may overwrite the time of"
                + " the last change, or copy plaintext. %s Or set %s=%s to let %s fire. %s")
            .formatted(
                fired.size() == 1 ? "trigger" : "triggers",
                String.join(", ", fired),
                skipping,
                PROPERTY,
                allowed,
                fired.size() == 1 ? "it" : "them",
                GUIDE));
  }
}
