package dev.latchkey.autoconfigure.status;

import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemLog;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Brings the list of problems into the log: at startup, and then regularly. An application in which
 * Latchkey follows nothing gets no thread for that.
 */
final class ProblemWatch implements SmartLifecycle, Followed {

  private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(10);

  private final ProblemLog log = new ProblemLog(LoggerFactory.getLogger("dev.latchkey.attention"));
  private final ProblemList problems;
  private final Followers followers;
  private final Duration interval;
  private volatile boolean running;
  private @Nullable Following following;

  ProblemWatch(ProblemList problems, Followers followers, Duration refreshInterval) {
    this.problems = problems;
    this.followers = followers;
    this.interval =
        refreshInterval.compareTo(LONGEST_INTERVAL) < 0 ? refreshInterval : LONGEST_INTERVAL;
  }

  @Override
  public void start() {
    running = true;
    log.update(problems.current());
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
    log.update(problems.current());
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
