package dev.latchkey.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoCommandException;
import com.mongodb.client.MongoChangeStreamCursor;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.CreateCollectionOptions;
import com.mongodb.client.model.changestream.ChangeStreamDocument;
import com.mongodb.client.model.changestream.OperationType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.data.mongodb.core.messaging.ChangeStreamRequest;
import org.springframework.data.mongodb.core.messaging.DefaultMessageListenerContainer;
import org.springframework.data.mongodb.core.messaging.MessageListenerContainer;
import org.springframework.data.mongodb.core.messaging.Subscription;
import org.springframework.data.mongodb.core.messaging.SubscriptionRequest;
import org.springframework.data.mongodb.core.messaging.TailableCursorRequest;
import reactor.core.Disposable;

/** Change streams and tailable cursors outlive their client and their user. */
final class EndlessCursorsIntegrationTests {

  private final MongoServer server = MongoServer.shared();
  private final Shop shop = new Shop("latchkey.mongodb.drain=0s");
  private final List<Object> received = new CopyOnWriteArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private String collection = shop.collection;
  private int inserted;

  @AfterEach
  void stop() {
    shop.close();
  }

  @Test
  void deliversEachChangeOnceToAListenerContainer() throws InterruptedException {
    listen(
        ChangeStreamRequest.<Document>builder(it -> received.add(it.getBody().get("_id")))
            .collection(collection)
            .maxAwaitTime(Duration.ofMillis(50))
            .build());
  }

  @Test
  void deliversEachDocumentOfACappedCollectionOnceToAListenerContainer()
      throws InterruptedException {
    collection += "-capped";
    server
        .shop()
        .createCollection(
            collection, new CreateCollectionOptions().capped(true).sizeInBytes(65_536));
    insert();

    listen(
        TailableCursorRequest.<Document>builder(it -> received.add(it.getBody().get("_id")))
            .collection(collection)
            .build());
  }

  private void listen(SubscriptionRequest<?, Document, ?> request) throws InterruptedException {
    MessageListenerContainer container = new DefaultMessageListenerContainer(shop.blocking());
    container.start();
    try {
      Subscription subscription = container.register(request, Document.class, failures::add);
      assertThat(subscription.await(Duration.ofSeconds(30))).isTrue();

      assertReceivesEachOnceDuringRotations();

      assertThat(subscription.isActive()).isTrue();
    } finally {
      container.stop();
    }
  }

  @Test
  void deliversEachChangeOnceToAReactiveSubscriber() {
    Disposable subscription =
        shop.reactive()
            .changeStream(Document.class)
            .watchCollection(collection)
            .listen()
            .subscribe(it -> received.add(it.getBody().get("_id")), failures::add);
    try {
      await().until(() -> server.isAwaited(collection));

      assertReceivesEachOnceDuringRotations();
    } finally {
      subscription.dispose();
    }
  }

  /** The first rotation precedes the first event. Four dropped users exceed the retries. */
  private void assertReceivesEachOnceDuringRotations() {
    for (int rotation = 0; rotation < 6; rotation++) {
      if (rotation < 2) {
        rotateAndAwaitTheClose();
      } else {
        server.drop(shop.storeNextUser());
      }
      insert();
      insert();
      await().until(() -> received.size() >= inserted || !failures.isEmpty());
      assertThat(failures).isEmpty();
      String user = shop.user(rotation + 1);
      await()
          .until(() -> shop.secret().get("username").equals(user) && server.connections(user) > 0);
    }
    insert();
    await().until(() -> received.size() >= inserted);
    assertThat(received).isEqualTo(IntStream.range(0, inserted).boxed().toList());
  }

  @Test
  void missesNoChangeWhenTheClientIsClosedBeforeTheFirstRead() {
    insert();
    try (MongoCursor<ChangeStreamDocument<Document>> changes = items().watch().iterator()) {
      insert();
      rotateAndAwaitTheClose();

      assertThat(changes.next().getFullDocument()).containsEntry("_id", 1);
    }
  }

  @Test
  void replacesTheStartOfAStreamAndShowsOnlyTheTokensOfDeliveredChanges() {
    BsonDocument token;
    try (MongoChangeStreamCursor<?> changes = items().watch().cursor()) {
      insert();
      changes.next();
      insert();
      assertThat(changes.hasNext()).isTrue();
      token = changes.getResumeToken();
    }
    try (MongoCursor<ChangeStreamDocument<Document>> changes =
        items().watch().startAfter(token).iterator()) {
      assertThat(changes.next().getFullDocument()).containsEntry("_id", 1);
      rotateAndAwaitTheClose();
      insert();

      assertThat(changes.next().getFullDocument()).containsEntry("_id", 2);
    }
  }

  @Test
  void endsAndFailsAsTheDriverDoes() {
    assertThatThrownBy(() -> items().watch(List.of(new Document("$none", 1))).iterator())
        .isInstanceOf(MongoCommandException.class);
    MongoCursor<ChangeStreamDocument<Document>> changes =
        items().watch().maxAwaitTime(50, TimeUnit.MILLISECONDS).iterator();
    server.shop().getCollection(collection).drop();

    assertThat(changes)
        .toIterable()
        .map(ChangeStreamDocument::getOperationType)
        .containsExactly(OperationType.DROP, OperationType.INVALIDATE);
    changes.close();
    assertThatThrownBy(changes::tryNext).isInstanceOf(IllegalStateException.class);
  }

  private MongoCollection<Document> items() {
    return shop.blocking().getCollection(collection);
  }

  private void insert() {
    server.shop().getCollection(collection).insertOne(new Document("_id", inserted++));
  }

  private void rotateAndAwaitTheClose() {
    String before = shop.rotate();
    await().until(() -> server.connections(before) == 0);
  }
}
