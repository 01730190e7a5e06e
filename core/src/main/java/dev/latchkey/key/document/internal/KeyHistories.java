package dev.latchkey.key.document.internal;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.KeyHistory.Change;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the newest changes of each keyset for its {@link KeyHistory}, in plaintext, in a document
 * next to that of the keyset. Anyone who changes that document can change what is shown, but no
 * key.
 */
public final class KeyHistories {

  /** The suffix of the document's name. */
  public static final String KIND = "history";

  /** How many changes a keyset keeps. A rotation has three. */
  public static final int KEPT = 500;

  private final SharedDocument<Content> document;

  public KeyHistories(KeysetStore keysets) {
    document =
        new SharedDocument<>(
            new CompanionDocuments(keysets, KIND), Content.class, "a history of keys");
  }

  /**
   * Reads the recorded changes.
   *
   * @throws dev.latchkey.LatchkeyException if they cannot be read
   */
  public List<Change> load(KeysetId keyset) {
    return document.load(keyset).map(Content::changes).orElse(List.of());
  }

  /**
   * Adds the changes of some writes. Can be repeated after a response was lost.
   *
   * @throws dev.latchkey.LatchkeyException if they cannot be read or written
   */
  public void add(KeysetId keyset, List<KeyChanges> writes) {
    var _ =
        document.change(
            keyset,
            Optional.of(new Content(1, List.of(), null)),
            before -> {
              Content after = before;
              for (KeyChanges write : writes) {
                after = after.and(write);
              }
              return after;
            });
  }

  /**
   * The content of the document.
   *
   * @param request the last request to replace an active key that had to wait
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Content(int format, List<Change> changes, @Nullable Change request) {

    private Content {
      if (format != 1) {
        throw new IllegalArgumentException("unknown format");
      }
      changes = List.copyOf(changes);
    }

    private Content and(KeyChanges write) {
      List<Change> all =
          Stream.concat(changes.stream(), write.after(request).stream()).distinct().toList();
      return new Content(
          format,
          all.subList(Math.max(0, all.size() - KEPT), all.size()),
          write.request() == null ? request : write.request());
    }
  }
}
