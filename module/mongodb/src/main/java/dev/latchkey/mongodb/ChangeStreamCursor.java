package dev.latchkey.mongodb;

import com.mongodb.client.MongoChangeStreamCursor;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoIterable;
import org.bson.BsonDocument;
import org.bson.Document;
import org.jspecify.annotations.Nullable;

/** The cursor of a change stream, which continues with its resume token. */
final class ChangeStreamCursor<T> extends MovingCursor<T> implements MongoChangeStreamCursor<T> {

  private final ChangeStream stream;
  private @Nullable BsonDocument token;
  private @Nullable BsonDocument earlierToken;

  ChangeStreamCursor(Attempt first, ChangeStream stream) {
    super(first.ofStream(stream::on));
    this.stream = stream;
  }

  @Override
  @SuppressWarnings("unchecked")
  MongoCursor<T> open(Attempt attempt) {
    if (stream.needsTime()) {
      MongoClient client = (MongoClient) attempt.generation().client();
      stream.beginsAfter(client.getDatabase("admin").runCommand(new Document("ping", 1)));
    }
    MongoCursor<T> cursor = ((MongoIterable<T>) attempt.target()).iterator();
    if (token == null) {
      token = ((MongoChangeStreamCursor<T>) cursor).getResumeToken();
    }
    return cursor;
  }

  @Override
  void passed(MongoCursor<T> cursor, @Nullable T document) {
    earlierToken = token;
    BsonDocument reached = ((MongoChangeStreamCursor<T>) cursor).getResumeToken();
    if (reached != null) {
      token = reached;
      stream.reached(reached);
    }
  }

  @Override
  boolean hasPosition() {
    return stream.hasPosition();
  }

  /** Does not cover an event that only {@code hasNext} has read. */
  @Override
  public @Nullable BsonDocument getResumeToken() {
    return isAhead() ? earlierToken : token;
  }
}
