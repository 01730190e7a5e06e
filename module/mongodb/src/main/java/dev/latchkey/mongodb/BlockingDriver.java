package dev.latchkey.mongodb;

import com.mongodb.MongoClientSettings;
import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCluster;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.MongoIterable;
import com.mongodb.client.internal.MongoClientImpl;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.mongodb.autoconfigure.MongoClientFactory;

/** The blocking driver. */
final class BlockingDriver implements Driver<MongoClient> {

  @Override
  public Class<MongoClient> type() {
    return MongoClient.class;
  }

  @Override
  public @Nullable MongoClientSettings settings(MongoClient client) {
    return client instanceof MongoClientImpl own ? own.getSettings() : null;
  }

  @Override
  public MongoClient create(MongoClientSettings settings) {
    return new MongoClientFactory(List.of()).createMongoClient(settings);
  }

  @Override
  public boolean isLazy(Class<?> type) {
    return type == MongoCluster.class
        || type == MongoDatabase.class
        || type == MongoCollection.class
        || MongoIterable.class.isAssignableFrom(type);
  }

  /**
   * Executes a call. For a cursor, only the opening is repeated, so that a caller gets no document
   * twice.
   */
  @Override
  @SuppressWarnings("unchecked")
  public @Nullable Object execute(Object facade, Call call, Supplier<Attempt> first) {
    switch (call.name()) {
      case "forEach" -> drain(facade, (Consumer<Object>) call.argument());
      case "into" -> drain(facade, ((Collection<Object>) call.argument())::add);
      case "iterator", "cursor" -> {
        return open(call, first.get());
      }
      default -> {
        return repeat(call, first.get());
      }
    }
    return call.argument();
  }

  /** The cursor of {@code map} hides the position of its stream. */
  private static @Nullable Object open(Call call, Attempt attempt) {
    if (attempt.hasCall("map")) {
      return repeat(call, attempt);
    }
    Optional<ChangeStream> stream = ChangeStream.of(attempt);
    if (stream.isPresent()) {
      return new ChangeStreamCursor<>(attempt, stream.get()).start();
    }
    return TailableCursor.isOpenedBy(attempt)
        ? new TailableCursor<>(attempt).start()
        : repeat(call, attempt);
  }

  private static void drain(Object iterable, Consumer<Object> action) {
    try (MongoCursor<?> cursor = ((MongoIterable<?>) iterable).iterator()) {
      cursor.forEachRemaining(action);
    }
  }

  private static @Nullable Object repeat(Call call, Attempt attempt) {
    try {
      return call.on(attempt.target());
    } catch (MongoException ex) {
      if (!Attempt.isRejection(ex)) {
        throw ex;
      }
      return repeat(call, attempt.afterRejection(ex).orElseThrow(() -> ex));
    }
  }
}
