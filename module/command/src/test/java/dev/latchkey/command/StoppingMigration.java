package dev.latchkey.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;

/** Runs a migration that waits to be killed after a given number of changes. */
final class StoppingMigration {

  private StoppingMigration() {}

  public static void main(String[] arguments) {
    int steps = Integer.parseInt(arguments[0]);
    LatchkeyCommand.run(
        new PrintWriter(new Stopping(steps)),
        new PrintWriter(System.err, true),
        "migrate",
        "--project",
        arguments[1],
        "--apply");
  }

  private static final class Stopping extends Writer {

    private int steps;

    private Stopping(int steps) {
      this.steps = steps;
    }

    @Override
    public void write(char[] text, int offset, int length) {
      String line = new String(text, offset, length);
      if (line.startsWith("Wrote ") || line.startsWith("Changed ")) {
        steps--;
      }
      System.out.print(line);
      System.out.flush();
    }

    @Override
    public void flush() {
      if (steps == 0) {
        try {
          System.in.read(); // until the process is killed
        } catch (IOException ex) {
          throw new UncheckedIOException(ex);
        }
      }
    }

    @Override
    public void close() {}
  }
}
