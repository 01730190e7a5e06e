package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A user's shell. It runs {@code latchkey} in this process, and {@code vault} as an operator.
 *
 * @param variables the environment of {@code latchkey}
 */
public record Terminal(Map<String, String> variables) {

  private static final Pattern ADVICE =
      Pattern.compile("(?m)(?<=`)(?:latchkey|vault) [^`]+(?=`)|(?<=^ {4})latchkey .*");

  /** The commands that a run tells the user to type. */
  public static List<String> advisedBy(Run run) {
    return ADVICE.matcher(run.out() + run.err()).results().map(each -> each.group()).toList();
  }

  public Run latchkey(Object... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        new Invocation(Launcher.of("latchkey"), variables)
            .run(
                LatchkeyCommand.class,
                new PrintWriter(out),
                new PrintWriter(err),
                List.of(arguments).stream().map(Object::toString).toArray(String[]::new));
    return new Run(code, out.toString(), err.toString());
  }

  /** Runs a line, and fails unless each of its commands succeeds. */
  public Run type(String line) throws IOException, InterruptedException {
    Run run = new Run(0, "", "");
    for (String command : line.split(" \\| ", -1)) {
      List<String> words = Machine.words(command);
      run =
          words.get(0).equals("vault")
              ? vault(words.subList(1, words.size()), run.out())
              : latchkey(words.subList(1, words.size()).toArray());
      assertThat(run.code()).as("%s: %s", command, run).isZero();
    }
    return run;
  }

  private static Run vault(List<String> arguments, String input)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(BaoServer.binary().toString()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("VAULT_ADDR", BaoServer.shared().uri().toString());
    builder.environment().put("VAULT_TOKEN", BaoServer.shared().rootToken());
    return execute(builder, input);
  }

  /** Standard error is part of the output. */
  static Run execute(ProcessBuilder builder, String input)
      throws IOException, InterruptedException {
    Process process = builder.redirectErrorStream(true).start();
    try (OutputStream stream = process.getOutputStream()) {
      stream.write(input.getBytes(UTF_8));
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Run(process.waitFor(), output, "");
  }
}
