package dev.latchkey.rabbitmq;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Printable;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.secret.SecretValue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.core.Queue;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Guards the queues that cannot move to another user. Leased users change all the time, so startup
 * fails: before any listener starts, or at its end for a queue that is not a bean. If an operator
 * changes the user, the status reports the gap.
 */
final class QueueGaps
    implements SmartLifecycle, ApplicationListener<ContextRefreshedEvent>, ProblemSource {

  private static final ProblemKind GAP = ProblemKind.warning("queue-gap");

  private static final Duration REPORTED_FOR = Duration.ofHours(1);

  private static final String FIX =
      "Use a queue that is neither anonymous, exclusive nor auto-delete, or a secret whose user stays the same. If the application can lose these messages, set latchkey.rabbitmq.accept-queue-gaps=true.";

  private record Gap(Problem problem, Instant until) {}

  private final @Nullable RotatingConnectionFactory connections;
  private final DeclaredQueues declared;
  private final ApplicationContext context;
  private final Clock clock;
  private volatile @Nullable Gap last;

  /**
   * @param connections null if there is nothing to guard
   */
  QueueGaps(
      @Nullable RotatingConnectionFactory connections,
      DeclaredQueues declared,
      ApplicationContext context,
      Clock clock) {
    this.connections = connections;
    this.declared = declared;
    this.context = context;
    this.clock = clock;
  }

  static String names(List<Queue> queues) {
    return Printable.names(queues.stream().map(Queue::getActualName).toList());
  }

  @Override
  public void start() {
    if (connections == null) {
      return;
    }
    String secret = connections.secret().name();
    List<Queue> queues = connections.queuesOfConnection();
    if (!queues.isEmpty() && connections.secret().current().kind() == SecretValue.Kind.LEASE) {
      throw new LatchkeyException(
          "latchkey.rabbitmq.secret=%s leases its users, and these queues would lose messages with each new user: %s"
              .formatted(secret, names(queues)),
          FIX);
    }
    connections.onGap(lost -> report(secret, lost));
  }

  @Override
  public void onApplicationEvent(ContextRefreshedEvent event) {
    if (event.getApplicationContext().equals(context)) {
      declared.complete();
      start();
    }
  }

  private void report(String secret, List<Queue> lost) {
    Instant now = clock.instant();
    Problem problem =
        GAP.of(
                "its user changed at %s, so these queues may have lost messages: %s",
                now, names(lost))
            .act("%s", FIX);
    last = new Gap(problem.about(Subject.secret(secret)), now.plus(REPORTED_FOR));
  }

  @Override
  public List<Problem> problems() {
    Gap gap = last;
    return gap != null && clock.instant().isBefore(gap.until) ? List.of(gap.problem) : List.of();
  }

  @Override
  public int getPhase() {
    return Integer.MIN_VALUE;
  }

  @Override
  public void stop() {}

  @Override
  public boolean isRunning() {
    return false;
  }
}
