package dev.latchkey.soak;

import dev.latchkey.soak.shop.Request.Command;
import dev.latchkey.soak.shop.Status;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Three instances. The first is never killed, so that its heap and threads mean something. */
final class Fleet implements AutoCloseable {

  /** Backoffs double, so a retry may come as long after an outage as that lasted. */
  private static final Duration RECOVERY = Duration.ofSeconds(40);

  private final List<Instance> instances;
  private final Report report;

  Fleet(Servers servers, Report report) {
    this.instances = IntStream.rangeClosed(1, 3).mapToObj(i -> new Instance(i, servers)).toList();
    this.report = report;
  }

  List<Instance> all() {
    return instances;
  }

  Instance survivor() {
    return instances.get(0);
  }

  List<Instance> ready() {
    return instances.stream().filter(instance -> instance.jvm().isReady()).toList();
  }

  Status status(Instance instance) {
    return instance.jvm().ask(Command.STATUS, Status.class);
  }

  /** Waits for the instances that are starting, and returns whether all are ready. */
  boolean awaitStartup() {
    for (Instance instance : instances) {
      Jvm jvm = instance.jvm();
      Waiting.until(Jvm.STARTUP, () -> jvm.isReady() || jvm.hasDied());
      if (!jvm.isReady()) {
        report.violation("An instance does not start", instance.toString(), instance.log()::tail);
      }
    }
    return ready().equals(instances);
  }

  /** With a retry policy, an instance also starts during a fault. No fault stops one that runs. */
  void replaceDead() {
    for (Instance instance : instances) {
      if (instance.jvm().hasDied()) {
        report.violation("A process ends by itself", instance.toString(), instance.log()::tail);
        instance.start();
      }
    }
  }

  /** After a fault, each instance follows everything again without an operator. */
  void awaitRecovery(Object fault) {
    for (Instance instance : ready()) {
      if (!Waiting.until(RECOVERY, () -> status(instance).problems().isEmpty())) {
        report.violation(
            "No recovery after " + fault,
            instance + ": " + status(instance).problems(),
            instance.log()::tail);
      }
    }
  }

  @Override
  public void close() {
    instances.forEach(Instance::close);
  }
}
