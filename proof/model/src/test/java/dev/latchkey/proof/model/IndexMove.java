package dev.latchkey.proof.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * One event in the life of a unique index.
 *
 * @param instance 0 for A, and 1 for B
 */
record IndexMove(Kind kind, int instance) {

  /** The events, each with its share of a random sequence. */
  enum Kind {
    INSERT(1),
    CHANGE(4),
    /** Reads the keyset, and takes a step if it may. */
    REFRESH(4),
    /** Works on a run, with the keys that the instance has. */
    WORK(3),
    /** Refreshes and works several times, without any time passing. */
    HURRY(8),
    /** Holds the next run between reading a batch and writing it. */
    HOLD_RUN(1),
    RELEASE_RUN(2),
    ROTATE(4),
    COMPROMISE(1),
    COMPROMISE_SPARE(1),
    WAIT_AN_HOUR(3),
    WAIT_ELEVEN_HOURS(2),
    WAIT_A_DAY(3),
    WAIT_HALF_A_PERIOD(1),
    /** Starts a run unless one is unfinished, and pauses it. */
    PAUSE(1),
    RESUME(3);

    private final int share;

    Kind(int share) {
      this.share = share;
    }

    IndexMove onA() {
      return new IndexMove(this, 0);
    }

    IndexMove onB() {
      return new IndexMove(this, 1);
    }
  }

  private static final int LENGTH = 120;

  /**
   * B writes most rows, but rarely does anything that makes it read the keyset. Odd seeds have
   * pauses.
   */
  static List<IndexMove> random(long seed) {
    Random random = new Random(seed);
    List<Kind> kinds =
        Stream.of(Kind.values())
            .filter(kind -> seed % 2 == 1 || (kind != Kind.PAUSE && kind != Kind.RESUME))
            .flatMap(kind -> Collections.nCopies(kind.share, kind).stream())
            .toList();
    List<IndexMove> moves = new ArrayList<>();
    while (moves.size() < LENGTH) {
      Kind kind = kinds.get(random.nextInt(kinds.size()));
      int percentOnB =
          switch (kind) {
            case INSERT, CHANGE -> 75;
            case WORK -> 50;
            default -> 15;
          };
      moves.add(random.nextInt(100) < percentOnB ? kind.onB() : kind.onA());
    }
    return moves;
  }
}
