package dev.latchkey.key.live.internal;

import static java.util.Objects.requireNonNull;

import com.google.crypto.tink.Parameters;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Subject;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The keysets that never existed in the store, and that startup has not created yet. Until then,
 * the application's data can show that their keys are in another store. A keyset whose data cannot
 * be read yet is postponed: it also waits after startup.
 */
public final class AbsentKeysets {

  private static final ProblemKind NOT_CREATED = ProblemKind.critical("keyset-not-created");

  /**
   * The number of failures after which callers stop waiting for a database that they may not need.
   */
  private static final int ATTEMPTS_OF_CALLERS = 3;

  private final AtomicInteger failedCallers = new AtomicInteger();
  private final Map<String, Waiting> waiting = new ConcurrentHashMap<>();

  private final Map<String, Queue<Check>> checks = new ConcurrentHashMap<>();
  private final Map<String, LatchkeyException> obstacles = new ConcurrentHashMap<>();
  private final Set<Thread> creating = ConcurrentHashMap.newKeySet();

  /** Reads data, and throws a {@link LatchkeyException} unless it shows that new keys are safe. */
  public interface Check {
    void run();
  }

  private record Waiting(Parameters parameters, BooleanSupplier open, Runnable create) {}

  /**
   * Lets the creation of a keyset wait.
   *
   * @param parameters those of the keys that it will have
   * @param open opens the keyset, or returns false if it still does not exist
   * @param create creates the keyset, or opens it if it exists by then
   */
  public void add(String name, Parameters parameters, BooleanSupplier open, Runnable create) {
    waiting.put(name, new Waiting(parameters, open, create));
  }

  /** The kind of keys that a keyset will have; null if it exists. */
  public @Nullable Parameters parameters(String name) {
    Waiting keyset = waiting.get(name);
    return keyset == null ? null : keyset.parameters;
  }

  /**
   * Lets a keyset wait until a check passes.
   *
   * @param reason why the check cannot pass now
   */
  public void postpone(String name, LatchkeyException reason, Check check) {
    obstacles.putIfAbsent(name, reason);
    checks.computeIfAbsent(name, key -> new ConcurrentLinkedQueue<>()).add(check);
  }

  public boolean isPostponed(String name) {
    return contains(name) && checks.containsKey(name);
  }

  public boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Why keysets are postponed, as of the last attempt. */
  public List<Problem> problems() {
    return new TreeMap<>(obstacles)
        .entrySet().stream()
            .filter(each -> contains(each.getKey()))
            .map(each -> NOT_CREATED.failure(each.getValue()).about(Subject.keyset(each.getKey())))
            .toList();
  }

  public boolean contains(String name) {
    return waiting.containsKey(name);
  }

  /** Reads the store again, since another instance may have created the keyset meanwhile. */
  public boolean isStillAbsent(String name) {
    Waiting keyset = waiting.get(name);
    if (keyset != null && keyset.open.getAsBoolean()) {
      create(name);
    }
    return contains(name);
  }

  /**
   * Creates the keysets that can be created, before the caller takes a connection. At their first
   * use, the caller may hold the only connection, which the checks and the store need too.
   *
   * @param checked the keysets whose data startup has examined; postponed ones are tried too
   */
  public void createBeforeUse(Set<String> checked) {
    if (waiting.isEmpty()
        || failedCallers.get() >= ATTEMPTS_OF_CALLERS
        || creating.contains(Thread.currentThread())) {
      return;
    }
    for (String name : waiting.keySet()) {
      if ((checked.contains(name) || isPostponed(name)) && !tryToCreate(name)) {
        failedCallers.incrementAndGet();
        return; // each further attempt would wait for the same database
      }
    }
  }

  /** Whether a keyset exists afterwards. If it does not, {@link #problems} says why. */
  public boolean tryToCreate(String name) {
    try {
      create(name);
      return true;
    } catch (LatchkeyException ex) {
      obstacles.put(name, ex);
      return false;
    }
  }

  /** Creates a keyset now, and returns whether it was waiting. */
  public boolean create(String name) {
    Waiting keyset = waiting.get(name);
    if (keyset == null) {
      return false;
    }
    boolean isOutermost = creating.add(Thread.currentThread());
    try {
      Queue<Check> open = checks.get(name);
      if (open != null && !keyset.open.getAsBoolean()) {
        if (!isOutermost) { // a check needs the keyset that it checks for
          throw requireNonNull(obstacles.get(name));
        }
        open.forEach(Check::run);
      }
      keyset.create.run();
      waiting.remove(name);
      return true;
    } finally {
      if (isOutermost) {
        creating.remove(Thread.currentThread());
      }
    }
  }
}
