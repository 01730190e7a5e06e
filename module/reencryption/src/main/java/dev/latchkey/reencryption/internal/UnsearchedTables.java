package dev.latchkey.reencryption.internal;

import dev.latchkey.sql.internal.catalog.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The tables whose values need no key: those that the team lists, and the table of the keysets. */
public record UnsearchedTables(List<String> names) {

  public static final String PROPERTY = "latchkey.reencryption.unsearched-tables";

  public static final UnsearchedTables NONE = new UnsearchedTables(List.of());

  /** Reads the application's properties. */
  public static UnsearchedTables in(Environment environment) {
    Binder binder = Binder.get(environment);
    List<String> names =
        new ArrayList<>(binder.bind(PROPERTY, Bindable.listOf(String.class)).orElseGet(List::of));
    names.add(binder.bind("latchkey.store.jdbc.table", String.class).orElse("latchkey_keysets"));
    return new UnsearchedTables(names);
  }

  public boolean contains(Relation table) {
    return Stream.of(table.toString(), table.name(), table.schema() + ".*")
        .anyMatch(name -> names.stream().anyMatch(name::equalsIgnoreCase));
  }
}
