package dev.latchkey;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a broken connection to a server in a chain of causes, and keeps it as a suppressed
 * exception.
 *
 * <p>Spring MVC and WebFlux search the causes of an exception for signs of a broken connection. If
 * they find one, they assume that their own client has disconnected: they log nothing, and respond
 * with status 200.
 */
final class ServerConnectionException extends IOException {

  /**
   * The exception types that Spring's {@code DisconnectedClientHelper} looks for among all causes.
   */
  private static final Set<String> TYPES =
      Set.of("AbortedException", "ClientAbortException", "EOFException", "EofException");

  /** The phrases that {@code DisconnectedClientHelper} looks for in the root cause's message. */
  private static final List<String> PHRASES = List.of("broken pipe", "connection reset by peer");

  /** A chain of causes can be circular. */
  private static final int MAX_CAUSES = 100;

  private ServerConnectionException(@Nullable Throwable original) {
    super("The connection to a server broke");
    if (original != null) {
      addSuppressed(original);
    }
  }

  /**
   * The cause for an exception with a message: the given one, unless Spring would misread the two.
   */
  static @Nullable Throwable insteadOf(@Nullable Throwable cause, String message) {
    List<Throwable> chain =
        Stream.iterate(cause, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList();
    String root = chain.isEmpty() ? message : chain.getLast().getMessage();
    boolean isMisread =
        chain.stream().anyMatch(each -> TYPES.contains(each.getClass().getSimpleName()))
            || PHRASES.stream().anyMatch(String.valueOf(root).toLowerCase(Locale.ROOT)::contains);
    return isMisread ? new ServerConnectionException(cause) : cause;
  }
}
