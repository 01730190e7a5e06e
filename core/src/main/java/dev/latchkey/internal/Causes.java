package dev.latchkey.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the causes of a failure. */
public final class Causes {

  private Causes() {}

  /**
   * A failure, its causes and their suppressed exceptions, each once. A client that tries several
   * hosts reports their failures as suppressed ones.
   */
  public static Stream<Throwable> of(Throwable failure) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Throwable> all = new ArrayList<>(List.of(failure));
    seen.add(failure);
    for (int i = 0; i < all.size(); i++) {
      Throwable each = all.get(i);
      Stream.concat(Stream.ofNullable(each.getCause()), Stream.of(each.getSuppressed()))
          .filter(seen::add)
          .forEach(all::add);
    }
    return all.stream();
  }
}
