package dev.latchkey.mongodb;

import com.mongodb.MongoClientSettings;
import com.mongodb.reactivestreams.client.MongoClient;
import com.mongodb.reactivestreams.client.MongoCluster;
import com.mongodb.reactivestreams.client.MongoCollection;
import com.mongodb.reactivestreams.client.MongoDatabase;
import com.mongodb.reactivestreams.client.internal.MongoClientImpl;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.springframework.boot.mongodb.autoconfigure.ReactiveMongoClientFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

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
    Flux.defer(() -> repeat(first.get())).subscribe((Subscriber<Object>) call.argument());
    return null;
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
