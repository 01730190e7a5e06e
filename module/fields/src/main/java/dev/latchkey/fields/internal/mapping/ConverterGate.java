package dev.latchkey.fields.internal.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.internal.value.ConverterTrial;
import dev.latchkey.fields.internal.value.FormerCipher;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.RowIdText;
import dev.latchkey.reencryption.internal.jdbc.CiphertextEncoding;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.IdColumns;
import dev.latchkey.reencryption.internal.jdbc.IdColumns.AnyType;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.reencryption.internal.jdbc.NullRows;
import dev.latchkey.reencryption.internal.jdbc.Pages;
import dev.latchkey.reencryption.internal.jdbc.RowReview;
import dev.latchkey.reencryption.internal.jdbc.RunGate;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a run from writing to a table before a {@link ConverterTrial} of one column has succeeded.
 * It then judges all old rows for a {@link ConverterReview}, also in a run that resumes. The values
 * of the column, its index and its next column all have this gate.
 *
 * @param id columns that identify a row
 */
record ConverterGate(
    String table,
    String column,
    List<String> id,
    ValueCipher<?> cipher,
    FormerCipher converter,
    boolean hasIndex)
    implements RunGate {

  private static final Logger logger = LoggerFactory.getLogger(ConverterGate.class);

  private static final int PAGE = 500;

  @Override
  public RowReview require(Route route, boolean decrypts, BooleanSupplier isStopped) {
    return require(rows(route), decrypts, isStopped);
  }

  /** The version with the converter may rely on its text for null. */
  @Override
  public void afterDecrypting(Route route, BooleanSupplier isStopped) {
    route
        .call(() -> Optional.ofNullable(converter.textToRestoreNull()))
        .ifPresent(text -> NullRows.fill(rows(route), text.getBytes(UTF_8), isStopped));
  }

  private Column<?> rows(Route route) {
    IdColumns<?> key = IdColumns.of(id.get(0), AnyType.class);
    for (String more : id.subList(1, id.size())) {
      key = key.and(more, AnyType.class);
    }
    CiphertextEncoding text = CiphertextEncoding.marked(StoredForm.MARKER);
    return new Column<>(JdbcColumnSql.of(table, key, column), text, route).alongIndex();
  }

  private <I> RowReview require(Column<I> rows, boolean decrypts, BooleanSupplier isStopped) {
    ConverterTrial trial = new ConverterTrial(cipher, converter);
    Pages<I> all = pages(rows, isStopped);
    while (!trial.isDecided(decrypts) && all.hasNext()) {
      StoredRow<I> row = all.next();
      rows.route().run(() -> trial.add(row.bytes(), () -> RowIdText.of(rows.printable(row.id()))));
    }
    trial.require(rows.what(), decrypts);
    boolean usesOldRows =
        trial.hasOldRows() && !decrypts && (hasIndex || !cipher.writesPlaintext());
    if (usesOldRows) {
      logger.info("Checking the {} with {} before the first write", rows.what(), converter);
    }
    return ConverterReview.judging(
        cipher, rows, usesOldRows ? pages(rows, isStopped) : Collections.emptyIterator());
  }

  private static <I> Pages<I> pages(Column<I> rows, BooleanSupplier isStopped) {
    return new Pages<>(rows, /* after= */ null, PAGE, /* associatedData= */ null).until(isStopped);
  }
}
