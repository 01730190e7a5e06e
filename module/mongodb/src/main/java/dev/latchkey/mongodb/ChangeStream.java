package dev.latchkey.mongodb;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * A change stream, and the position up to which its reader has seen it. The stream can be opened at
 * that position on the client of another generation.
 */
final class ChangeStream {

  private static final String WATCH = "watch";
  private static final String RESUME_AFTER = "resumeAfter";
  private static final String START_AFTER = "startAfter";
  private static final String START_AT = "startAtOperationTime";
  private static final Set<String> STARTS = Set.of(RESUME_AFTER, START_AFTER, START_AT);

  private final List<Call> calls;
  private volatile @Nullable Call position;
  private volatile boolean wasOpened;

  private ChangeStream(List<Call> calls) {
    this.calls = calls;
  }

  /** Returns the stream that an attempt opens; empty for other calls, and in a session. */
  static Optional<ChangeStream> of(Attempt attempt) {
    List<Call> calls = attempt.calls();
    return attempt.hasCall(WATCH) && !attempt.hasSession()
        ? Optional.of(new ChangeStream(calls.subList(0, calls.size() - 1)))
        : Optional.empty();
  }

  /**
   * Returns whether only the server's time shows where the stream begins. The driver shows no
   * resume token before it has read from the stream.
   */
  boolean needsTime() {
    return !wasOpened && calls.stream().map(Call::name).noneMatch(STARTS::contains);
  }

  /** Takes the time from the reply to a command that has preceded the stream. */
  void beginsAfter(Document reply) {
    if (reply.get("operationTime") instanceof BsonTimestamp time) {
      position = option(START_AT, BsonTimestamp.class, new BsonTimestamp(time.getValue() + 1));
    }
  }

  /**
   * Only {@code startAfter} accepts the token of an invalidation, with which a stream can begin.
   */
  void reached(BsonDocument token) {
    boolean startsAfter = calls.stream().map(Call::name).anyMatch(START_AFTER::equals);
    position = option(startsAfter ? START_AFTER : RESUME_AFTER, BsonDocument.class, token);
  }

  private Call option(String name, Class<?> type, Object value) {
    Call watch = calls.stream().filter(it -> it.name().equals(WATCH)).findFirst().orElseThrow();
    return new Call(
        ClassUtils.getMethod(watch.method().getReturnType(), name, type), List.of(value));
  }

  /** Returns whether the stream would miss no event if it were opened again. */
  boolean hasPosition() {
    return !wasOpened
        || position != null
        || calls.stream().map(Call::name).anyMatch(STARTS::contains);
  }

  /** Returns the driver's query: as the application has made it, and later at the position. */
  Object on(Generation generation) {
    Call start = wasOpened ? position : null;
    wasOpened = true;
    Object target = generation.client();
    for (Call each : calls) {
      if (start == null || !STARTS.contains(each.name())) {
        target = Objects.requireNonNull(each.on(target));
      }
      if (start != null && each.name().equals(WATCH)) {
        target = Objects.requireNonNull(start.on(target));
      }
    }
    return target;
  }
}
