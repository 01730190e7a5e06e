package dev.latchkey.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Command;
import com.rabbitmq.client.TrafficListener;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.amqp.core.Queue;

/**
 * Notes the queues that any code declares and listens to during startup. Neither the queues nor the
 * listeners of Spring Cloud Stream are beans, so only the commands to the broker show them.
 */
final class DeclaredQueues implements TrafficListener {

  private final Map<String, Queue> declared = new ConcurrentHashMap<>();
  private final Set<String> heard = ConcurrentHashMap.newKeySet();
  private volatile boolean isComplete;

  @Override
  public void write(Command command) {
    if (isComplete) {
      return;
    }
    switch (command.getMethod()) {
      case AMQP.Queue.Declare it
          when !it.getPassive() && (it.getExclusive() || it.getAutoDelete()) ->
          declared.put(
              it.getQueue(),
              new Queue(it.getQueue(), it.getDurable(), it.getExclusive(), it.getAutoDelete()));
      case AMQP.Queue.Delete it -> declared.remove(it.getQueue());
      case AMQP.Basic.Consume it -> heard.add(it.getQueue());
      default -> {}
    }
  }

  @Override
  public void read(Command command) {}

  /** Stops noting queues, because later ones may be as many as the application's requests. */
  void complete() {
    isComplete = true;
  }

  /** Returns the queues that the broker deletes with their connection or their listeners. */
  Stream<Queue> temporary() {
    return declared.values().stream().filter(each -> heard.contains(each.getName()));
  }
}
