package dev.latchkey.action.internal;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * What an action needs from its process. A test registers its own in the bootstrap context.
 *
 * @param command the main class or jar and its arguments, separated by spaces
 * @param onShutdown registers what runs when the process is asked to stop
 * @param exit stops the process, whichever threads the application has started
 */
record Jvm(String command, Consumer<Runnable> onShutdown, IntConsumer exit) {

  static Jvm current() {
    return new Jvm(
        System.getProperty("sun.java.command", ""),
        task -> Runtime.getRuntime().addShutdownHook(new Thread(task, "latchkey-action-shutdown")),
        System::exit);
  }

  /** The options that the process was started with, which {@code main} may not have passed on. */
  List<String> options() {
    return Stream.of(command.split(" (?=-)", -1)).skip(1).toList();
  }
}
