package dev.latchkey.actuate.internal.text;

import dev.latchkey.key.document.internal.KeyHistory;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import dev.latchkey.key.rotation.internal.column.ColumnStatusSource;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.key.rotation.internal.data.KeysetData;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * What the page says about a keyset beyond its status.
 *
 * @param obstacle why the keyset does not rotate automatically; or null
 * @param steps where the rotation of an index with a next column is; or null
 * @param imported the IDs of the keys that are known to be imported
 * @param run what the last run is doing
 * @param mayHaveUncountedData whether {@link UncountedData} finds any, which inspects all beans
 * @param history reads the history from the store
 */
public record KeysetNotes(
    List<ColumnStatus> columns,
    @Nullable String obstacle,
    @Nullable String steps,
    Set<Long> imported,
    RunState run,
    BooleanSupplier mayHaveUncountedData,
    Supplier<KeyHistory> history) {

  public static final KeysetNotes NONE = ofColumns(List.of());

  public static KeysetNotes ofColumns(List<ColumnStatus> columns) {
    return new KeysetNotes(
        columns,
        /* obstacle= */ null,
        /* steps= */ null,
        Set.of(),
        RunState.NONE,
        () -> true,
        () -> KeyHistory.NONE);
  }

  public static KeysetNotes of(Rotator keyset, ColumnStatusSource source, UncountedData uncounted) {
    List<ColumnStatus> columns = source.columns(keyset.name());
    if (!(keyset instanceof KeysetOwner owner)) {
      return ofColumns(columns);
    }
    Set<Long> imported = new HashSet<>(ImportedKeyIds.in(owner.data().metadata()));
    imported.addAll(owner.definition().origin().importedKeys());
    return new KeysetNotes(
        columns.stream().map(owner.data().wayBack()::advise).toList(),
        owner.data().obstacleToRotating().map(it -> it.reason() + ".").orElse(null),
        owner.data().rotatesInSteps() ? steps(owner.data()) : null,
        imported,
        owner.data().runs().state(),
        () -> uncounted.of(owner).isPresent(),
        SingletonSupplier.of(owner::history));
  }

  private static String steps(KeysetData data) {
    IndexKeys keys = IndexKeys.of(data.metadata());
    String next =
        keys.next() == keys.active()
            ? "step 2 of 2 moves the next column to a new key, while the index column rejects duplicates"
            : "step 1 of 2 moves the index column to key %s, while the next column rejects duplicates"
                .formatted(keys.next());
    return "%s.%s"
        .formatted(
            next,
            KeyLife.replacementRequestedAt(data.metadata().active()) == null
                ? ""
                : " A rotation is requested.");
  }
}
