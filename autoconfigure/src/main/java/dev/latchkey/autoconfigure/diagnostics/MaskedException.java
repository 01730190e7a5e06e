package dev.latchkey.autoconfigure.diagnostics;

import dev.latchkey.env.internal.text.SecretMask;
import dev.latchkey.internal.Causes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.IdentityHashMap;
import java.util.stream.Stream;

/** A copy of a failure that has the same stack trace, but no secrets in its messages. */
final class MaskedException extends RuntimeException {

  private MaskedException(Throwable original, SecretMask mask) {
    super(heading(original, mask));
    setStackTrace(original.getStackTrace());
  }

  static MaskedException of(Throwable failure, SecretMask mask) {
    IdentityHashMap<Throwable, MaskedException> copies = new IdentityHashMap<>();
    MaskedException first = new MaskedException(failure, mask);
    copies.put(failure, first);
    Causes.of(failure).skip(1).forEach(each -> copies.put(each, new MaskedException(each, mask)));
    copies.forEach(
        (original, copy) -> {
          copy.initCause(copies.get(original.getCause()));
          Stream.of(original.getSuppressed()).map(copies::get).forEach(copy::addSuppressed);
        });
    return first;
  }

  private static String heading(Throwable original, SecretMask mask) {
    String message = original.getMessage();
    return original.getClass().getName() + (message == null ? "" : ": " + mask.apply(message));
  }

  String trace() {
    StringWriter trace = new StringWriter();
    printStackTrace(new PrintWriter(trace));
    return trace.toString().replace(getClass().getName() + ": ", "").stripTrailing();
  }
}
