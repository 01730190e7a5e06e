package dev.latchkey.reencryption;

import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.Gated;
import dev.latchkey.reencryption.internal.jdbc.Pages;
import dev.latchkey.reencryption.internal.jdbc.RowReview;
import dev.latchkey.reencryption.internal.jdbc.RunGate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes one attempt of a run pass each {@link RunGate} once. No result is stored, since the
 * instance that resumes the run may have other settings.
 */
final class RunGates {

  private record Check(RunGate gate, @Nullable String tenant, boolean decrypts) {}

  private final Map<Check, RowReview> passed = new HashMap<>();
  private final Map<Check, RuntimeException> failed = new HashMap<>();
  private final BooleanSupplier isStopped;

  RunGates(BooleanSupplier isStopped) {
    this.isStopped = isStopped;
  }

  /** Passes the gate of one column, if it has a gate. */
  void require(Rows<?> rows, boolean decrypts) {
    var _ = reviewed(rows, decrypts);
  }

  /** Passes the gate, and returns the rows as a pass has to read them. */
  <I> Rows<I> reviewed(Rows<I> rows, boolean decrypts) {
    return rows instanceof Rows.OfColumn<I> own
        ? new Rows.OfColumn<>(
            own.column(), own.writer(), reviewed(own, own.associatedData(), decrypts), own.check())
        : rows;
  }

  /** The same for another reader of those rows. */
  Pages.AssociatedData reviewed(
      Rows.OfColumn<?> rows, Pages.AssociatedData reader, boolean decrypts) {
    return gate(rows)
        .map(it -> review(it, rows.column().route(), decrypts).after(reader))
        .orElse(reader);
  }

  /** Completes a pass that has read all rows. */
  void finish(Rows<?> rows, boolean decrypts) {
    if (decrypts && rows instanceof Rows.OfColumn<?> own) {
      gate(own).ifPresent(it -> it.afterDecrypting(own.column().route(), isStopped));
    }
  }

  private static Optional<RunGate> gate(Rows.OfColumn<?> rows) {
    return rows.associatedData() instanceof Gated data
        ? Optional.ofNullable(data.gate())
        : Optional.empty();
  }

  private RowReview review(RunGate gate, Route route, boolean decrypts) {
    Check check = new Check(gate, route.tenant(), decrypts);
    RuntimeException earlier = failed.get(check);
    if (earlier != null) {
      throw earlier;
    }
    try {
      return passed.computeIfAbsent(check, key -> gate.require(route, decrypts, isStopped));
    } catch (RuntimeException ex) {
      failed.put(check, ex);
      throw ex;
    }
  }
}
