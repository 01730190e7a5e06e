package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.RowIdText;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterators;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Ciphertexts that are read and written one at a time. */
record CiphertextsById<I>(String what, Ids<I> ids, Reader<I> reader, Writer<I> writer)
    implements Ciphertexts<I> {

  /** Skips ciphertexts that no longer exist. */
  @Override
  public Iterator<Ciphertext<I>> after(@Nullable I position, int batch) {
    Iterator<I> found =
        attempt(() -> ids.after(position), "The IDs of the %s cannot be read", what);
    return StreamSupport.stream(Spliterators.spliteratorUnknownSize(found, 0), false)
        .flatMap(id -> Stream.ofNullable(read(id)))
        .iterator();
  }

  @Override
  public int replace(List<Replacement<I>> replacements) {
    return (int) replacements.stream().filter(this::write).count();
  }

  private @Nullable Ciphertext<I> read(I id) {
    return attempt(() -> reader.read(id), "%s of the %s cannot be read", RowIdText.of(id), what);
  }

  private boolean write(Replacement<I> replacement) {
    Ciphertext<I> old = replacement.old();
    return attempt(
        () -> writer.write(old.id(), old.bytes(), replacement.bytes()),
        "%s of the %s cannot be written",
        RowIdText.of(old.id()),
        what);
  }

  private static <T extends @Nullable Object> T attempt(
      Callable<T> task, String failure, Object... names) {
    try {
      return task.call();
    } catch (RuntimeException ex) {
      throw ex;
    } catch (Exception ex) {
      if (ex instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new LatchkeyException(
          failure.formatted(names),
          "Fix the cause, then resume from the last reported position.",
          ex);
    }
  }
}
