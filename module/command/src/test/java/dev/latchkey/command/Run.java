package dev.latchkey.command;

import dev.latchkey.test.internal.machine.Machine;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What one run of the command printed. */
public record Run(int code, String out, String err) {

  public Run {
    out = portable(out);
    err = portable(err);
  }

  /** Only on Windows, a printed command has quotes around a plain {@code name=value}. */
  private static String portable(String printed) {
    String text = Machine.text(printed);
    return Machine.IS_WINDOWS ? text.replaceAll("(?<= )\"([\\w-]+=[\\w:,./-]*)\"", "$1") : text;
  }

  public static Run in(Path project, String... arguments) {
    List<Object> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--project", project));
    return of(all.toArray());
  }

  public static Run of(Object... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] texts = new String[arguments.length];
    for (int i = 0; i < texts.length; i++) {
      texts[i] = arguments[i].toString();
    }
    int code = LatchkeyCommand.run(new PrintWriter(out), new PrintWriter(err), texts);
    return new Run(code, out.toString(), err.toString());
  }
}
