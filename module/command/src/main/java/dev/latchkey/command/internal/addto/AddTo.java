package dev.latchkey.command.internal.addto;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.edit.ChangedFile;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.internal.StandardStreams;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Adds Latchkey to the POMs of a build, or changes its version there. Exits with 1 if it cannot.
 */
@Command(name = "add-to")
public final class AddTo implements Callable<Integer> {

  @Mixin private final Console console = new Console();

  @Parameters(index = "0", description = "The XML file with the entries to add.")
  private Path lines = Path.of("");

  @Parameters(index = "1", description = "The directory of the top POM.")
  private Path top = Path.of("");

  @Parameters(index = "2", description = "The directory that the user has named.")
  private Path named = Path.of("");

  @Option(names = "--way-to-top", description = "Only print the path for a module's own URL.")
  private boolean wayToTop;

  private AddTo() {}

  public static void main(String... arguments) {
    System.exit(run(StandardStreams.outWriter(), StandardStreams.errWriter(), arguments));
  }

  /** Edits the build, and returns the exit code. */
  public static int run(PrintWriter out, PrintWriter err, String... arguments) {
    return new Invocation(Launcher.of("add-to"), System.getenv())
        .run(AddTo.class, out, err, arguments);
  }

  @Override
  public Integer call() throws IOException {
    Entries entries = Entries.read(lines);
    Reactor build = Reactor.read(top, named);
    if (wayToTop) {
      build.wayToTop().ifPresent(way -> console.line("%s", way));
      return 0;
    }
    if (Versions.usesFolder(build)) {
      Versions.update(build, entries.version());
    } else {
      Versions.requireNone(build);
      if (Build.in(named).hasInPoms("latchkey-spring-boot-starter")) {
        throw new LatchkeyException(
            "%s gets Latchkey from a parent outside of this build".formatted(build.named()),
            "Change Latchkey's version in that parent, and delete the folder .mvn/latchkey.");
      }
    }
    entries.addTo(build);
    List<ChangedFile> files = build.all().stream().flatMap(pom -> pom.changed().stream()).toList();
    Changes.allOrNone(it -> it.write(files));
    for (ChangedFile each : files) {
      console.line("Changed %s:", each.file());
      each.diff().stream().distinct().forEach(change -> console.line("  %s", change));
    }
    if (files.isEmpty()) {
      console.line("The POMs already have Latchkey %s, and are unchanged.", entries.version());
    }
    if (!entries.hasStarter(build.all())) {
      console.line(
          "%n%s is only a parent. Add these lines to each application that inherits from it,"
              + "%nor run this script again for the application's directory:%n%s",
          build.named(), entries.ofApplication(build.lineage(build.named())));
    }
    boolean isShared = build.top().first("properties/" + Versions.PROPERTY).isPresent();
    console.line(
        "%nTo try Latchkey, run `./latchkeyw audit` in the directory of the top POM.%nIn a module that has the BOM, further dependencies of the group dev.latchkey need no version.");
    if (build.all().size() > 1) {
      console.line(
          isShared
              ? "In other modules, give them <version>${latchkey.version}</version>."
              : "For another module that needs Latchkey, run this script with its directory.");
    }
    return 0;
  }
}
