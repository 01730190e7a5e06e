package dev.latchkey.fields;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.EveryBean;
import dev.latchkey.fields.internal.value.FieldCipherUses;
import dev.latchkey.fields.internal.value.StoredValues;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumns;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;

/** Keeps the keys of a keyset while a {@link FieldCipher} has a column that nothing counts. */
final class UncountedColumns implements KeyReferences {

  private final ListableBeanFactory beans;
  private final FieldCipherUses uses = new FieldCipherUses(this::guard);

  UncountedColumns(ListableBeanFactory beans) {
    this.beans = beans;
  }

  FieldCipherUses uses() {
    return uses;
  }

  /**
   * Registers this counter for a keyset. Its name is not stored, because it knows only the columns
   * that this instance has used so far.
   */
  private void guard(String keyset) {
    beans
        .getBeanProvider(RotationService.class)
        .ifAvailable(it -> it.addReferences(keyset, ReferenceSource.unlisted(this)));
  }

  @Override
  public long count(KeysetId keyset, long keyId) {
    List<RegisteredColumn> counted =
        beans.getBeanProvider(RegisteredColumns.class).stream()
            .flatMap(each -> each.columnsOf(keyset.name()).stream())
            .toList();
    List<String> columns =
        uses.withoutAttribute(keyset.name()).stream()
            .filter(column -> counted.stream().noneMatch(each -> counts(each, column)))
            .toList();
    if (columns.isEmpty() || hasCounterOfItsOwn(keyset, counted)) {
      return 0;
    }
    throw new LatchkeyException(
        "No bean counts the encrypted rows of " + String.join(", ", columns),
        "Declare a bean for each column, with reencryptText or reencryptBytes. If the values are"
            + " not in a table, or may be lost with their key, declare a KeyReferences bean.");
  }

  /** The names of a cipher differ from those of its column after a rename. */
  private static boolean counts(RegisteredColumn counted, String column) {
    int dot = column.lastIndexOf('.');
    return (counted.reencryptor() instanceof StoredValues values
            && values.cipher().name().equalsIgnoreCase(column))
        || counted.direct().isNamed(column.substring(0, dot), column.substring(dot + 1));
  }

  /**
   * Whether the application counts data of a keyset with its own code. Such a bean may count any
   * column, so the application is trusted.
   */
  private boolean hasCounterOfItsOwn(KeysetId keyset, List<RegisteredColumn> counted) {
    return EveryBean.of(KeyReferences.class, beans).values().stream()
        .filter(each -> each.covers(keyset) || mayCountAnyKeyset(each))
        .anyMatch(each -> counted.stream().noneMatch(it -> it.what().equals(each.what())));
  }

  private boolean mayCountAnyKeyset(KeyReferences counter) {
    return !(counter instanceof Reencryption)
        && beans.getBean(RotationService.class).keysets().values().stream()
            .noneMatch(each -> counter.covers(each.id()));
  }

  @Override
  public String what() {
    return "columns of a FieldCipher";
  }
}
