package dev.latchkey.test.internal;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A store whose failures a test scripts. Override a method to change anything else. */
public class ScriptedStore extends Scripted<ScriptedStore.Request> implements KeysetStore {

  public enum Request {
    LOAD,
    SAVE,
    ERASE
  }

  private final KeysetStore documents;
  private final AtomicReference<@Nullable RuntimeException> lostResponse = new AtomicReference<>();
  private volatile UnaryOperator<Optional<StoredDocument>> response = UnaryOperator.identity();

  /** An empty store in memory. */
  public ScriptedStore(Clock clock) {
    this(new MemoryKeysetStore(clock));
  }

  /** Keeps its documents in another store, which other instances can use undisturbed. */
  public ScriptedStore(KeysetStore documents) {
    this.documents = documents;
  }

  /** Changes what each read returns, for example to an older generation. */
  public final void respond(UnaryOperator<Optional<StoredDocument>> response) {
    this.response = response;
  }

  /** Responds like a node that was last known to be current at a time, or never. */
  public final void proveUntil(@Nullable Instant time) {
    respond(found -> found.map(it -> provedAt(time, it)));
  }

  /** The next write succeeds, but its caller sees a failure. */
  public final void loseNextResponse(RuntimeException failure) {
    lostResponse.set(failure);
  }

  @Override
  public Optional<StoredDocument> load(KeysetId keyset) {
    receive(Request.LOAD);
    return response.apply(documents.load(keyset));
  }

  @Override
  public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
    receive(Request.SAVE);
    StoredDocument saved = documents.save(keyset, content, expectedGeneration);
    RuntimeException failure = lostResponse.getAndSet(null);
    if (failure != null) {
      throw failure;
    }
    return saved;
  }

  @Override
  public Erased erase(KeysetId keyset, long generation) {
    receive(Request.ERASE);
    return documents.erase(keyset, generation);
  }

  @Override
  public String location(KeysetId keyset) {
    return documents.location(keyset);
  }

  protected static StoredDocument provedAt(@Nullable Instant time, StoredDocument it) {
    return new StoredDocument(it.content(), it.generation(), it.createdAt(), it.readAt(), time);
  }
}
