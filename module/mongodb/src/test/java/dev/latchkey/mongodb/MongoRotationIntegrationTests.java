package dev.latchkey.mongodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.FindIterable;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.InsertOneModel;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.Updates;
import com.mongodb.client.model.WriteModel;
import dev.latchkey.LatchkeyException;
import dev.latchkey.test.internal.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.data.mongodb.ReactiveMongoDatabaseFactory;
import org.springframework.data.mongodb.ReactiveMongoTransactionManager;
import org.springframework.data.mongodb.core.query.Query;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A real MongoDB, whose users are created and dropped while both drivers work. */
final class MongoRotationIntegrationTests {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final MongoServer server = MongoServer.shared();

  @Test
  void failsNothingAndMixesNoPairWhenUsersAreDroppedAfterAnOverlap() {
    rotateWithOverlap(3);
  }

  @Test
  @Tag("thorough")
  void failsNothingAndMixesNoPairWhenUsersAreDroppedAfterAnOverlapTwentyTimes() {
    rotateWithOverlap(20);
  }

  private void rotateWithOverlap(int rotations) {
    try (Shop shop = new Shop()) {
      long unsuccessful = server.unsuccessfulLogins();
      Workload blocking = Workload.start(() -> writeAndRead(shop));
      Workload reactive = Workload.start(() -> writeAndReadReactively(shop));
      try (blocking;
          reactive) {
        for (int i = 0; i < rotations; i++) {
          String before = shop.rotate();
          blocking.awaitNewOperations();
          reactive.awaitNewOperations();
          server.drop(before);
        }
        blocking.awaitNewOperations();
        reactive.awaitNewOperations();
      }

      assertWroteEachOnce(rotations, shop, blocking, reactive);
      await().atMost(TIMEOUT).until(() -> server.unsuccessfulLogins() == unsuccessful);
    }
  }

  @Test
  void repeatsOperationsWhenUsersAreDroppedBeforeTheApplicationKnows() {
    rotateWithoutOverlap(3);
  }

  @Test
  @Tag("thorough")
  void repeatsOperationsWhenUsersAreDroppedBeforeTheApplicationKnowsTwentyTimes() {
    rotateWithoutOverlap(20);
  }

  private void rotateWithoutOverlap(int rotations) {
    try (Shop shop = new Shop()) {
      Workload blocking = Workload.start(shop::increment);
      Workload reactive = Workload.start(() -> shop.incrementReactively().block());
      try (blocking;
          reactive) {
        for (int i = 0; i < rotations; i++) {
          server.drop(shop.storeNextUser());
          blocking.awaitNewOperations();
          reactive.awaitNewOperations();
        }
      }

      assertWroteEachOnce(rotations, shop, blocking, reactive);
      assertThat(shop.secret().get("username")).isEqualTo(shop.user(rotations));
    }
  }

  private static void writeAndRead(Shop shop) {
    shop.increment();
    assertThat(shop.blocking().findAll(Document.class, shop.collection)).hasSize(1);
  }

  private static void writeAndReadReactively(Shop shop) {
    Flux<Document> all = shop.reactive().findAll(Document.class, shop.collection);
    assertThat(shop.incrementReactively().thenMany(all).collectList().block()).hasSize(1);
  }

  private static void assertWroteEachOnce(
      int rotations, Shop shop, Workload blocking, Workload reactive) {
    assertThat(blocking.failures()).isEmpty();
    assertThat(reactive.failures()).isEmpty();
    assertThat((long) shop.count()).isEqualTo(blocking.operations() + reactive.operations());
    System.out.printf(
        "MEASURED %d rotations: %d blocking and %d reactive operations, 0 failures%n",
        rotations, blocking.operations(), reactive.operations());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readsTheSecretAgainWhenANewConnectionHasTheOldPassword(boolean reactive) {
    try (Shop shop = new Shop()) {
      server.changePassword(shop.user(0), "changed");
      shop.store(Map.of("username", shop.user(0), "password", "changed"));

      if (reactive) {
        shop.incrementReactively().block();
      } else {
        shop.increment();
      }

      assertThat(shop.count()).isOne();
    }
  }

  @Test
  void keepsATransactionWithItsClient() {
    try (Shop shop = new Shop()) {
      TransactionTemplate transactions =
          new TransactionTemplate(
              new MongoTransactionManager(shop.bean(MongoDatabaseFactory.class)));

      transactions.executeWithoutResult(
          status -> {
            shop.increment();
            shop.rotate();
            shop.increment();
            assertThat(shop.count()).as("before the commit").isZero();
          });

      assertThat(shop.count()).isEqualTo(2);
    }
  }

  @Test
  void keepsAReactiveTransactionWithItsClient() {
    try (Shop shop = new Shop()) {
      TransactionalOperator transactions =
          TransactionalOperator.create(
              new ReactiveMongoTransactionManager(shop.bean(ReactiveMongoDatabaseFactory.class)));

      Integer beforeCommit =
          shop.incrementReactively()
              .then(Mono.fromSupplier(shop::rotate).subscribeOn(Schedulers.boundedElastic()))
              .then(shop.incrementReactively())
              .then(Mono.fromSupplier(shop::count).subscribeOn(Schedulers.boundedElastic()))
              .as(transactions::transactional)
              .block();

      assertThat(beforeCommit).isZero();
      assertThat(shop.count()).isEqualTo(2);
    }
  }

  @Test
  void failsATransactionWhoseUserIsDroppedAndStartsTheNextAsTheNewUser() {
    try (Shop shop = new Shop()) {
      TransactionTemplate transactions =
          new TransactionTemplate(
              new MongoTransactionManager(shop.bean(MongoDatabaseFactory.class)));
      shop.increment();
      server.drop(shop.storeNextUser());

      assertThatThrownBy(() -> transactions.executeWithoutResult(status -> shop.increment()))
          .hasRootCauseInstanceOf(MongoCommandException.class);
      transactions.executeWithoutResult(status -> shop.increment());

      assertThat(shop.count()).isEqualTo(2);
    }
  }

  @Test
  void letsCursorsAndChangeStreamsContinueDuringTheDrain() {
    try (Shop shop = new Shop()) {
      MongoCollection<Document> items = shop.blocking().getCollection(shop.collection);
      items.insertMany(Stream.generate(Document::new).limit(9).toList());
      try (MongoCursor<Document> cursor = items.find().batchSize(2).iterator();
          MongoCursor<?> changes = items.watch().iterator()) {
        shop.rotate();
        shop.increment();

        assertThat(cursor).toIterable().hasSize(10);
        assertThat(changes.next()).isNotNull();
      }
      Flux<Document> slow =
          shop.reactive().find(new Query().cursorBatchSize(2), Document.class, shop.collection);
      Iterator<Document> documents = slow.toIterable(1).iterator();
      documents.next();
      shop.rotate();

      assertThat(documents).toIterable().hasSize(9);
    }
  }

  @Test
  void movesKeptCollectionsAndQueriesWhenTheOldClientIsClosed() {
    try (Shop shop = new Shop("latchkey.mongodb.drain=0s")) {
      MongoCollection<Document> items =
          shop.blocking().getCollection(shop.collection).withReadConcern(ReadConcern.LOCAL);
      items.insertMany(List.of(new Document("_id", 1), new Document("_id", 2)));
      FindIterable<Document> query = items.find().sort(new Document("_id", 1));
      query.limit(2);
      Publisher<Document> publisher =
          shop.reactive().getCollection(shop.collection).block().find().limit(2);
      assertThat(Flux.from(publisher).count().block()).isEqualTo(2);
      assertThat(server.connections(shop.user(0))).isPositive();

      String before = shop.rotate();
      await().atMost(TIMEOUT).until(() -> server.connections(before) == 0);
      server.drop(before);

      assertThat(items.countDocuments()).isEqualTo(3);
      assertThat(items.getReadConcern()).isEqualTo(ReadConcern.LOCAL);
      assertThat(query.map(each -> each.get("_id")).into(new ArrayList<>())).containsExactly(1, 2);
      assertThat(Flux.from(publisher).count().block()).isEqualTo(2);
    }
  }

  @Test
  void failsSessionsAfterTheDrain() {
    try (Shop shop = new Shop("latchkey.mongodb.drain=0s");
        ClientSession session = shop.bean(MongoClient.class).startSession()) {
      MongoCollection<Document> items = shop.blocking().getCollection(shop.collection);
      shop.increment();

      String before = shop.rotate();
      await().atMost(TIMEOUT).until(() -> server.connections(before) == 0);

      assertThatThrownBy(() -> items.countDocuments(session))
          .isInstanceOf(LatchkeyException.class)
          .hasMessageContaining("closed after a rotation");
    }
  }

  @Test
  void repeatsABatchThatHasNotBegun() {
    try (Shop shop = new Shop()) {
      shop.increment();
      server.drop(shop.storeNextUser());

      shop.blocking().insert(List.of(new Document(), new Document()), shop.collection);

      assertThat(server.shop().getCollection(shop.collection).countDocuments()).isEqualTo(3);
    }
  }

  @Test
  void doesNotRepeatABatchWhoseUserIsDroppedHalfway() {
    try (Shop shop = new Shop()) {
      MongoCollection<Document> items = shop.blocking().getCollection(shop.collection);
      Document counter = new Document("_id", Shop.COUNT);
      shop.afterNextCommand(() -> server.drop(shop.storeNextUser()));
      List<WriteModel<Document>> twoCommands =
          List.of(
              new UpdateOneModel<>(counter, Updates.inc(Shop.COUNT, 1)),
              new InsertOneModel<>(new Document()));

      assertThatThrownBy(() -> items.bulkWrite(twoCommands)).hasMessageContaining("Unauthorized");

      assertThat(shop.count()).isOne();
      assertThat(shop.secret().get("username")).isEqualTo(shop.user(1));
    }
  }

  @Test
  void deliversNoDocumentTwiceWhenTheUserOfACursorIsDropped() {
    try (Shop shop = new Shop()) {
      MongoCollection<Document> items = shop.blocking().getCollection(shop.collection);
      items.insertMany(Stream.generate(Document::new).limit(9).toList());
      Publisher<Document> publisher =
          shop.reactive().getCollection(shop.collection).block().find().batchSize(2);
      List<Document> seen = new CopyOnWriteArrayList<>();

      shop.afterNextCommand(() -> server.drop(shop.storeNextUser()));
      assertThatThrownBy(() -> items.find().batchSize(2).into(seen))
          .isInstanceOf(MongoException.class);
      assertThat(seen).hasSize(2);

      seen.clear();
      shop.refresh();
      shop.afterNextCommand(() -> server.drop(shop.storeNextUser()));
      assertThatThrownBy(() -> Flux.from(publisher).doOnNext(seen::add).blockLast())
          .isInstanceOf(MongoException.class);
      assertThat(seen).hasSize(2);
    }
  }

  @Test
  void sendsACommandOnceWhenTheUserLacksThePrivilege() {
    try (Shop shop = new Shop()) {
      MongoDatabase admin = shop.bean(MongoClient.class).getDatabase("admin");

      assertThatThrownBy(() -> admin.runCommand(new Document("serverStatus", 1)))
          .hasMessageContaining("not authorized");

      assertThat(shop.failedCommands()).containsExactly("serverStatus");
    }
  }

  @Test
  void keepsItsClientWhenAVersionHasNoPassword() {
    try (Shop shop = new Shop()) {
      shop.store(Map.of("username", "incomplete"));
      assertThat(shop.secret().refresh(TIMEOUT)).as("rotated").isFalse();

      shop.increment();

      assertThat(shop.count()).isOne();
    }
  }

  @Test
  void closesEveryClientWhenTheApplicationStops() {
    Shop shop = new Shop();
    try (shop) {
      shop.increment();
      shop.rotate();
      shop.incrementReactively().block();
      assertThat(server.connections(shop.user(0))).isPositive();
    }

    await()
        .atMost(TIMEOUT)
        .until(() -> server.connections(shop.user(0)) + server.connections(shop.user(1)) == 0);
  }
}
