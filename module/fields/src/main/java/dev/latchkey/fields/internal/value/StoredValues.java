package dev.latchkey.fields.internal.value;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.RoutedReencryptor;
import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.syntax.Filter;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * Re-encrypts values as a column stores them, which may be plaintext. It opens every value, so that
 * one that cannot be read counts as failed whatever its key is.
 *
 * @param keys the keyset whose ciphertexts are counted
 * @param inRow the cipher of a row, from the associated data that the column read for it
 * @param decrypts whether it replaces ciphertexts with their plaintext
 * @param route leads to the tenant as which a former converter is called
 */
public record StoredValues(
    Reencryptor keys,
    StoredForm form,
    Function<byte[], ValueCipher<?>> inRow,
    Guard beforeReplacing,
    boolean decrypts,
    @Nullable Route route)
    implements RoutedReencryptor {

  /** Sees each plaintext before it is replaced, and throws if it must remain. */
  @FunctionalInterface
  public interface Guard {

    void check(byte[] plaintext);

    /** The guard for the rows of one tenant. */
    default Guard on(Route route) {
      return this;
    }
  }

  /** The values of a column that provides the associated data of each row, or none. */
  public static StoredValues of(ValueCipher<?> cipher, StoredForm form) {
    ValueCipher<?> job = cipher.uncounted();
    Context context = job.contexts().get(0);
    return new StoredValues(
        context.keys().ids(),
        form,
        data -> data.length == 0 ? job : job.in(List.of(context.with(data))),
        plaintext -> {},
        false,
        /* route= */ null);
  }

  /** The values of a column that provides the {@link #contextsOf contexts} of each row, or none. */
  public static StoredValues of(
      ValueCipher<?> cipher, ColumnKeys keys, StoredForm form, Guard beforeReplacing) {
    ValueCipher<?> job = cipher.uncounted();
    return new StoredValues(
        keys.ids(),
        form,
        data -> data.length == 0 ? job : in(job, data),
        beforeReplacing,
        false,
        /* route= */ null);
  }

  /** All contexts of a row as one array, which is what a job passes from a row to its value. */
  public static byte[] contextsOf(ValueCipher<?> row) {
    var _ = row.associatedData(); // fails if the row cannot be written
    int size = 0;
    for (Context each : row.contexts()) {
      size += Integer.BYTES + each.associatedData().length;
    }
    ByteBuffer all = ByteBuffer.allocate(size);
    for (Context each : row.contexts()) {
      all.putInt(each.associatedData().length).put(each.associatedData());
    }
    return all.array();
  }

  private static ValueCipher<?> in(ValueCipher<?> column, byte[] contextsOfRow) {
    ByteBuffer all = ByteBuffer.wrap(contextsOfRow);
    List<Context> contexts = new ArrayList<>();
    for (Context each : column.contexts()) {
      byte[] data = new byte[all.getInt()];
      all.get(data);
      contexts.add(each.with(data));
    }
    return column.in(contexts);
  }

  /** The cipher of the column, apart from any row. */
  public ValueCipher<?> cipher() {
    return inRow.apply(new byte[0]);
  }

  /** Whether this counts the keyset with which values are written, and not a former keyset. */
  public boolean isOfWrittenKeyset() {
    return cipher().contexts().get(0).keys().keyset().equals(keyset());
  }

  /** Creates the job that re-encrypts the column. */
  public <I> Reencryption<I> in(JdbcColumn<I> column) {
    return Reencryption.of(
        this, form == StoredForm.TEXT ? column.asMarkedText(StoredForm.MARKER) : column);
  }

  @Override
  public Reencryptor on(Route route) {
    return new StoredValues(keys, form, inRow, beforeReplacing.on(route), decrypts, route);
  }

  @Override
  public Reencryptor on(Route route, LongSupplier room) {
    SingletonSupplier<Long> bytes = SingletonSupplier.of(() -> form.longest(room.getAsLong()));
    Padding padding = cipher().padding().within(bytes::obtain);
    Function<byte[], ValueCipher<?>> fitting = data -> inRow.apply(data).with(padding);
    return new StoredValues(keys, form, fitting, beforeReplacing.on(route), decrypts, route);
  }

  @Override
  public boolean writesPlaintext() {
    return cipher().writesPlaintext();
  }

  @Override
  public StoredValues decrypting() {
    if (!writesPlaintext()) {
      throw new LatchkeyException(
          "%s cannot be decrypted: it is not written as plaintext".formatted(cipher()),
          "Deploy the column with Plaintext.WRITE on all instances first.");
    }
    return new StoredValues(keys, form, inRow, beforeReplacing, true, route);
  }

  @Override
  public boolean acceptsPlaintext() {
    return cipher().acceptsPlaintext();
  }

  @Override
  public Optional<String> foreignWriter() {
    return Optional.ofNullable(cipher().former()).map(FormerCipher::name);
  }

  @Override
  public boolean isForeign(byte[] stored) {
    return !form.isCiphertext(stored);
  }

  @Override
  public Filter ciphertextsIn(String column, Syntax syntax) {
    return CiphertextCondition.of(column, form, syntax);
  }

  @Override
  public String keyset() {
    return keys.keyset();
  }

  @Override
  public long primaryKeyId() {
    return keys.primaryKeyId();
  }

  @Override
  public OptionalLong keyId(byte[] stored) {
    return keys.keyId(form.prefix(stored));
  }

  @Override
  public long keyNamedBy(byte[] stored) {
    return form.keyId(stored);
  }

  @Override
  public boolean identifies(long keyId) {
    return keys.identifies(keyId);
  }

  @Override
  public boolean usesPrimaryKey(byte[] stored) {
    return keys.usesPrimaryKey(form.prefix(stored));
  }

  @Override
  public boolean needsReencryption(byte[] stored) {
    return true;
  }

  @Override
  public byte[] reencrypt(byte[] stored, byte[] associatedData) throws GeneralSecurityException {
    return open(stored, associatedData).replacement();
  }

  @Override
  public Opened open(byte[] stored, byte[] associatedData) throws GeneralSecurityException {
    Supplier<byte[]> replacement = reported(() -> opened(inRow.apply(associatedData), stored));
    return () -> reported(replacement);
  }

  private Supplier<byte[]> opened(ValueCipher<?> cipher, byte[] stored) {
    if (decrypts) {
      return () -> asTenant(cipher, () -> cipher.decrypt(stored, form));
    }
    if (cipher.acceptsPlaintext()
        && !cipher.writesPlaintext()
        && cipher.isPlaintext(stored, form)) {
      beforeReplacing.check(stored);
      return asTenant(cipher, () -> cipher.reencryption(stored, form));
    }
    return cipher.reencryption(stored, form);
  }

  private static <T> T reported(Supplier<T> step) throws GeneralSecurityException {
    try {
      return step.get();
    } catch (IllegalStateException | IllegalArgumentException ex) {
      // these are the cipher's own messages, which contain no value
      throw new GeneralSecurityException(
          new LatchkeyException(String.valueOf(ex.getMessage()), "Correct the row.", ex));
    }
  }

  private <T> T asTenant(ValueCipher<?> cipher, Supplier<T> task) {
    return route == null || cipher.former() == null ? task.get() : route.call(task);
  }
}
