package dev.latchkey.mongodb;

import com.mongodb.MongoClientSettings;
import com.mongodb.client.model.changestream.ChangeStreamDocument;
import com.mongodb.reactivestreams.client.MongoClient;
import com.mongodb.reactivestreams.client.MongoCluster;
import com.mongodb.reactivestreams.client.MongoCollection;
import com.mongodb.reactivestreams.client.MongoDatabase;
import com.mongodb.reactivestreams.client.internal.MongoClientImpl;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.bson.Document;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.springframework.boot.mongodb.autoconfigure.ReactiveMongoClientFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/** The reactive driver. A publisher uses the credentials that are current when it is subscribed. */
final class ReactiveDriver implements Driver<MongoClient> {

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
    return new ReactiveMongoClientFactory(List.of()).createMongoClient(settings);
  }

  @Override
  public boolean isLazy(Class<?> type) {
    return type == MongoCluster.class
        || type == MongoDatabase.class
        || type == MongoCollection.class
        || Publisher.class.isAssignableFrom(type);
  }

  @Override
  @SuppressWarnings("unchecked")
  public @Nullable Object execute(Object facade, Call call, Supplier<Attempt> first) {
    if (!call.name().equals("subscribe")) {
      return call.on(first.get().target());
    }
    Flux.defer(() -> open(first.get())).subscribe((Subscriber<Object>) call.argument());
    return null;
  }

  /** The documents of {@code withDocumentClass} need not have a resume token. */
  private static Flux<Object> open(Attempt attempt) {
    return ChangeStream.of(attempt)
        .filter(stream -> !attempt.hasCall("withDocumentClass"))
        .map(stream -> follow(stream, attempt.ofStream(stream::on)))
        .orElseGet(() -> repeat(attempt));
  }

  /** Continues a change stream after its last event whenever it loses its client or its user. */
  private static Flux<Object> follow(ChangeStream stream, Attempt first) {
    AtomicReference<Attempt> attempt = new AtomicReference<>(first);
    Function<Throwable, Mono<Attempt>> next =
        failure ->
            Mono.defer(() -> Mono.justOrEmpty(current(attempt).afterInterruption(failure)))
                .subscribeOn(Schedulers.boundedElastic())
                .filter(it -> stream.hasPosition())
                .doOnNext(attempt::set)
                .switchIfEmpty(Mono.error(failure));
    return Flux.defer(() -> events(stream, current(attempt)))
        .doOnNext(it -> stream.reached(((ChangeStreamDocument<?>) it).getResumeToken()))
        .retryWhen(Retry.from(signals -> signals.map(Retry.RetrySignal::failure).concatMap(next)));
  }

  private static Attempt current(AtomicReference<Attempt> attempt) {
    return Objects.requireNonNull(attempt.get());
  }

  private static Flux<Object> events(ChangeStream stream, Attempt attempt) {
    Flux<Object> events = Flux.defer(() -> Flux.<Object>from((Publisher<?>) attempt.target()));
    if (!stream.needsTime()) {
      return events;
    }
    MongoClient client = (MongoClient) attempt.generation().client();
    return Mono.from(client.getDatabase("admin").runCommand(new Document("ping", 1)))
        .doOnNext(stream::beginsAfter)
        .thenMany(events);
  }

  /** Another thread waits for the store. A subscriber gets no document twice. */
  private static Flux<Object> repeat(Attempt attempt) {
    AtomicBoolean emitted = new AtomicBoolean();
    return Flux.<Object>from((Publisher<?>) attempt.target())
        .doOnNext(each -> emitted.set(true))
        .onErrorResume(
            Attempt::isRejection,
            failure ->
                Mono.defer(() -> Mono.justOrEmpty(attempt.afterRejection(failure)))
                    .subscribeOn(Schedulers.boundedElastic())
                    .filter(next -> !emitted.get())
                    .switchIfEmpty(Mono.error(failure))
                    .flatMapMany(ReactiveDriver::repeat));
  }
}
