package dev.latchkey.actuate.internal.text;

import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import dev.latchkey.key.rotation.internal.column.ColumnStatusSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the page says about a keyset beyond its status.
 *
 * @param obstacle why the keyset does not rotate automatically, and how to rotate it; or null
 * @param imported the IDs of the keys that are known to be imported
 */
public record KeysetNotes(
    List<ColumnStatus> columns, @Nullable String obstacle, Set<Long> imported) {

  public static final KeysetNotes NONE = new KeysetNotes(List.of(), null, Set.of());

  public static KeysetNotes of(Rotator keyset, ColumnStatusSource source) {
    List<ColumnStatus> columns = source.columns(keyset.name());
    if (!(keyset instanceof KeysetOwner owner)) {
      return new KeysetNotes(columns, null, Set.of());
    }
    Set<Long> imported = new HashSet<>(ImportedKeyIds.in(owner.data().metadata()));
    imported.addAll(owner.definition().origin().importedKeys());
    return new KeysetNotes(
        columns,
        owner.data().obstacleToRotating().map(it -> it.reason() + ". " + it.fix()).orElse(null),
        imported);
  }
}
