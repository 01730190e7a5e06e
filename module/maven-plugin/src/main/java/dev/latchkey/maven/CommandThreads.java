package dev.latchkey.maven;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.apache.maven.plugin.MojoFailureException;

/**
 * The threads of one command. A request in the background can outlast the command. Maven then
 * closes the class loader of the plugin, so that the thread fails with a linkage error.
 */
final class CommandThreads extends ThreadGroup {

  private volatile boolean isOver;

  CommandThreads() {
    super("latchkey");
  }

  /** Runs a command on a thread of this group, which the threads that it starts belong to. */
  int run(Callable<Integer> command) throws MojoFailureException {
    FutureTask<Integer> task = new FutureTask<>(command);
    new Thread(this, task, "latchkey").start();
    try {
      return task.get();
    } catch (ExecutionException ex) {
      throw new MojoFailureException("latchkey failed", ex.getCause());
    } catch (InterruptedException ex) {
      task.cancel(true);
      Thread.currentThread().interrupt();
      throw new MojoFailureException("latchkey was interrupted", ex);
    } finally {
      isOver = true;
    }
  }

  @Override
  public void uncaughtException(Thread thread, Throwable failure) {
    if (!isOver) {
      super.uncaughtException(thread, failure);
    }
  }
}
