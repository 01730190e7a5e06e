package dev.latchkey.key.document.internal;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Printable;
import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.internal.KeyLife;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Who changed the state of each key of a keyset, and when. Only the status shows it: no step
 * depends on it.
 *
 * @param changes from the oldest to the newest
 * @param note why the history cannot be read or written, with the fix; or null
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record KeyHistory(List<Change> changes, @Nullable String note) {

  public static final KeyHistory NONE = new KeyHistory(List.of(), null);

  public static final String SCHEDULE = "the schedule";

  public static final String IMPORT = "an import";

  public static final String STARTUP = "the first startup";

  public static final String NOT_RECORDED = "not recorded";

  /** The requester in the receipt of a key that the schedule has destroyed. */
  public static final String DESTROY_AFTER = "rotation.destroy-after";

  /**
   * A key has entered a state.
   *
   * @param at by the store's clock
   * @param by a person, or one of the constants of {@link KeyHistory}
   */
  public record Change(Instant at, String key, KeyState state, String by) {

    private static final int LONGEST_NAME = 200;

    public Change {
      Objects.requireNonNull(state);
      at = Instant.ofEpochMilli(at.toEpochMilli());
      key = Long.toString(Long.parseLong(key));
      by = Printable.name(by);
      if (by.codePointCount(0, by.length()) > LONGEST_NAME) {
        by = by.substring(0, by.offsetByCodePoints(0, LONGEST_NAME));
      }
    }

    /** The instance that completes a destruction may not be the one that has requested it. */
    static Change of(KeyMetadata key, KeyState state, Instant at, String by) {
      KeyDestruction destruction = state == KeyState.DESTROYED ? key.destruction() : null;
      String requester = destruction == null || by.equals(IMPORT) ? by : destruction.by();
      return new Change(
          at,
          Long.toString(key.id()),
          state,
          requester.equals(DESTROY_AFTER) ? SCHEDULE : requester);
    }
  }

  /**
   * Combines the recorded changes with the times in a keyset. A time without a record becomes a
   * change that is {@link #NOT_RECORDED}.
   *
   * @param keyset with the keys of its receipts
   * @param failure why the history cannot be read or written, or null
   */
  public static KeyHistory of(
      KeysetMetadata keyset, List<Change> recorded, @Nullable LatchkeyException failure) {
    List<Change> all = new ArrayList<>(recorded);
    // a keyset that was deleted may have left its history behind
    all.removeIf(it -> keyset.state(Long.parseLong(it.key())).isEmpty());
    for (KeyMetadata key : keyset.keys()) {
      Map<Instant, Change> gaps = new HashMap<>();
      key.times().entrySet().stream()
          .filter(it -> hasEntered(key, it.getKey()))
          .map(it -> Change.of(key, it.getKey(), it.getValue(), NOT_RECORDED))
          .forEach(it -> gaps.put(it.at(), it));
      String id = Long.toString(key.id());
      recorded.stream().filter(it -> it.key().equals(id)).map(Change::at).forEach(gaps::remove);
      all.addAll(gaps.values());
    }
    all.sort(Comparator.comparing(Change::at));
    return new KeyHistory(List.copyOf(all), failure == null ? null : note(failure));
  }

  /** Two times of a key can be requests, and not states that it has had. */
  private static boolean hasEntered(KeyMetadata key, KeyState state) {
    return switch (state) {
      case RETIRED -> KeyLife.replacementRequestedAt(key) == null;
      case DESTROYED -> !KeyLife.isKept(key);
      default -> true;
    };
  }

  private static String note(LatchkeyException failure) {
    return "The history of keys is incomplete, which affects no key.\n%s. %s"
        .formatted(failure.getMessage(), failure.action());
  }

  /** Returns whether a key came from an import, and the keyset has no earlier time for it. */
  public boolean beginsWithImport(String key) {
    return changes.stream()
        .filter(it -> it.key().equals(key))
        .limit(1)
        .anyMatch(it -> it.by().equals(IMPORT));
  }
}
