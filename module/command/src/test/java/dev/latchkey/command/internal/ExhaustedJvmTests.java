package dev.latchkey.command.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.command.internal.file.FileLimit;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

class ExhaustedJvmTests {

  @ParameterizedTest
  @CsvSource({"memory, -Xmx", "stack space, -Xss"})
  void namesTheOptionAndUndoesTheChanges(String resource, String option, @TempDir Path directory)
      throws IOException {
    Path file = Files.writeString(directory.resolve("input.txt"), resource);
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);

    int code =
        new Invocation(Launcher.of("latchkey"), Map.of())
            .run(Exhausting.class, out, out, file.toString());

    assertThat(code).isOne();
    assertThat(text.toString())
        .contains("ran out of " + resource, "JDK_JAVA_OPTIONS to " + option)
        .doesNotContain("\tat ", "input.txt");
    assertThat(file).hasContent(resource);
  }

  @Command(name = "exhaust")
  public static final class Exhausting implements Callable<Integer> {

    @Parameters private Path file = Path.of("");

    @Override
    public Integer call() throws IOException {
      boolean isMemory = FileLimit.read(file)[0] == 'm';
      Changes.allOrNone(
          changes -> {
            changes.overwrite(file, "changed");
            throw isMemory ? new OutOfMemoryError() : new StackOverflowError();
          });
      return 0;
    }
  }
}
