package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.document.internal.ReferenceNames.Names;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The databases in which this instance has columns of a keyset. Their names are stored with those
 * of the data, because another environment has the same columns, but other rows.
 */
public final class Databases {

  /** The kind of a keyset that is also used with another database. */
  public static final ProblemKind KEYSET_SHARED = ProblemKind.warning("keyset-shared");

  private static final String PREFIX = "database ";

  private final Purpose purpose;

  private final Set<Supplier<Optional<String>>> sources = ConcurrentHashMap.newKeySet();

  private final Map<Supplier<Optional<String>>, Optional<String>> names = new ConcurrentHashMap<>();

  private volatile boolean expectsOthers;

  Databases(Purpose purpose) {
    this.purpose = purpose;
  }

  /**
   * Adds a database, unless an equal one was added.
   *
   * @param name asks the database; empty if no other process can have rows in it
   * @param isOneOfSeveral whether deployments with separate databases share keysets on purpose
   */
  public void add(Supplier<Optional<String>> name, boolean isOneOfSeveral) {
    expectsOthers = isOneOfSeveral;
    sources.add(name);
  }

  /** Whether each database has reported its name. */
  public boolean areIdentified() {
    return names.keySet().containsAll(sources);
  }

  /** Asks the databases for their names, and returns why that failed. */
  Optional<Block> identify() {
    try {
      sources.forEach(each -> names.put(each, each.get()));
      return Optional.empty();
    } catch (RuntimeException ex) {
      return Optional.of(References.failure("it is unknown which database was counted", ex));
    }
  }

  Set<String> own() {
    return names.values().stream()
        .flatMap(Optional::stream)
        .map(PREFIX::concat)
        .collect(Collectors.toSet());
  }

  /** An action registers none: started on a wrong database, it would hold back all instances. */
  Set<String> toRegister() {
    return purpose == Purpose.SERVICE ? own() : Set.of();
  }

  /** Whether stored data is a database. An application's own counters have the name of a bean. */
  static boolean isDatabase(Map.Entry<String, Kind> data) {
    return data.getValue() == Kind.COUNTED
        && data.getKey().startsWith(PREFIX)
        && !data.getKey().contains(" (bean ");
  }

  /** An instance without a database compares none: the names of the columns hold it back. */
  List<String> others(Names stored) {
    return sources.isEmpty() || !areIdentified()
        ? List.of()
        : stored.data().entrySet().stream()
            .filter(Databases::isDatabase)
            .map(Map.Entry::getKey)
            .filter(name -> !own().contains(name))
            .toList();
  }

  /** Why a count in these databases does not allow the next step to disable or destroy a key. */
  Optional<Block> obstacle(Names stored, KeyState key) {
    List<String> others = others(stored);
    if (others.isEmpty() || (isDeliberate(stored) && key == KeyState.DESTROY_SCHEDULED)) {
      return Optional.empty();
    }
    String reason =
        "it is also used with %s, whose rows are not counted here"
            .formatted(String.join(" and ", others));
    return Optional.of(
        new Block(
            reason,
            isDeliberate(stored)
                ? Remedy.act(
                    Text.of(
                        "In each deployment, %s, and check that no row has the key.",
                        Request.count()))
                : remedy(others)));
  }

  Optional<Problem> attention(Names stored) {
    List<String> others = others(stored);
    if (others.isEmpty() || isDeliberate(stored)) {
      return Optional.empty();
    }
    return Optional.of(
        KEYSET_SHARED
            .of(
                "its keys are also used with %s, so none is disabled or destroyed here",
                String.join(" and ", others))
            .with(remedy(others)));
  }

  private boolean isDeliberate(Names stored) {
    return expectsOthers && !own().isEmpty() && stored.data().keySet().containsAll(own());
  }

  /** Each request stays in one sentence with its condition: it may name production's database. */
  private static Remedy remedy(List<String> others) {
    Text text =
        Text.of(
            "Check that this process has the right database. If another environment shares the keys, give it its own `latchkey.owner`, but never change that of production.");
    for (String name : others) {
      text =
          text.then(Text.of("Only if %s no longer uses the keys, %s.", name, Request.forget(name)));
    }
    return Remedy.act(text);
  }
}
