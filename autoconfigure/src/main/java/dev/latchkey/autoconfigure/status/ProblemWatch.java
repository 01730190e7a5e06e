package dev.latchkey.autoconfigure.status;

import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemLog;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Brings the list of problems into the log: at startup, when it is read, and regularly. An
 * application in which Latchkey follows nothing gets no thread for that.
 */
final class ProblemWatch implements SmartLifecycle, Followed {

  private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(10);

  private final ProblemLog log = new ProblemLog(LoggerFactory.getLogger("dev.latchkey.attention"));
  private final ProblemList problems;
  private final Followers followers;
  private final Duration interval;
  private volatile boolean running;
  private List<Problem> logged = List.of();
  private @Nullable Following following;

  ProblemWatch(ProblemList problems, Followers followers, Duration refreshInterval) {
    this.problems = problems;
    this.followers = followers;
    this.interval =
        refreshInterval.compareTo(LONGEST_INTERVAL) < 0 ? refreshInterval : LONGEST_INTERVAL;
    problems.onRead(this::update);
  }

  /** Reads a changed list again, since a slow thread's list may be older than the logged one. */
  private void update(List<Problem> found) {
    synchronized (log) {
      if (running && !found.equals(logged)) {
        logged = problems.peek();
        log.update(logged);
      }
    }
  }

  @Override
  public void start() {
    running = true;
    update(problems.current());
    followers.onceInUse(this::follow);
  }

  private synchronized void follow() {
    if (running && following == null) {
      following = followers.follow(this);
      following.start(interval);
    }
  }

  @Override
  public String description() {
    return "The list of problems";
  }

  @Override
  public Step step() {
    update(problems.current());
    return new Step(interval, false);
  }

  @Override
  public synchronized void stop() {
    running = false;
    if (following != null) {
      Following.await(Duration.ofSeconds(1), Stream.of(following.stop(() -> {})));
      following = null;
    }
  }

  @Override
  public boolean isRunning() {
    return running;
  }
}
