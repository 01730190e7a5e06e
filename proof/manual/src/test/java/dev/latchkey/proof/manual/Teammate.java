package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.ClassArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.util.FileSystemUtils;
import org.springframework.web.client.RestClient;

/**
 * A clone of the project on a machine of its own. Git and the command run as they are typed, and a
 * line for Maven starts the process that its goal would start.
 */
final class Teammate implements AutoCloseable {

  private static final String RUN = "mvn -q spring-boot:run";

  /** A prompt ends with the reference, whose last part is the field. */
  private static final Pattern PROMPT = Pattern.compile("\\(vault@\\S+#(\\S+)\\): ");

  /** Runs a line at a terminal, and answers each prompt with the file of its field. */
  private static final String TYPIST =
      """
      import os, pathlib, pty, re, sys
      seen = ""
      def read(terminal):
          global seen
          data = os.read(terminal, 1024)
          seen += data.decode(errors="replace")
          if prompt := re.search(sys.argv[1] + r"\\Z", seen):
              answer = pathlib.Path.home() / "answers" / prompt[1]
              os.write(terminal, (answer.read_bytes() if answer.exists() else b"") + b"\\n")
              seen = ""
          return data
      sys.exit(os.waitstatus_to_exitcode(pty.spawn(["sh", "-c", sys.argv[2]], read)))
      """;

  final Path home;
  final Machine machine;
  final ExistingProject project;

  /** The output of all commands. */
  final StringBuilder printed = new StringBuilder();

  Teammate(Path home) throws IOException {
    this.home = home;
    this.machine = new Machine(home);
    this.project = new ExistingProject(machine.directory);
    Files.writeString(home.resolve(".gitconfig"), "[user]\nname=Test\nemail=test@example.org\n");
  }

  /** Runs each line, and returns the output. No line may fail. */
  String type(String lines) throws Exception {
    StringBuilder output = new StringBuilder();
    for (String each : lines.lines().toList()) {
      output.append(type(each, 0));
    }
    return output.toString();
  }

  String type(String line, int expectedCode) throws Exception {
    String output = machine.type(withoutMaven(line), expectedCode);
    printed.append(output);
    return output;
  }

  /** Starts the application, and returns a client for it. */
  RestClient serve(String line) throws IOException {
    return machine.serve(withoutMaven(line));
  }

  /** Runs {@code secret put --missing}, which must ask once for each of these fields. */
  void storeWhatIsMissing(String line, Map<String, String> values) throws Exception {
    Path answers = Files.createDirectories(home.resolve("answers"));
    for (Map.Entry<String, String> each : values.entrySet()) {
      Files.writeString(answers.resolve(each.getKey()), each.getValue());
    }
    Files.writeString(home.resolve("typist.py"), TYPIST);

    String output = type("python3 ~/typist.py '%s' '%s' < /dev/null".formatted(PROMPT, line));

    assertThat(PROMPT.matcher(output).results().map(it -> it.group(1)))
        .containsExactlyInAnyOrderElementsOf(values.keySet());
  }

  void commit() throws Exception {
    type("git add -A && git commit -q -m 'Follow the guide'");
  }

  void pull(Teammate author) throws Exception {
    type("[ -d .git ] || rm latchkeyw"); // a clone gets the script from Git
    type("git init -q && git pull -q --ff-only '%s'".formatted(author.machine.directory));
  }

  private String withoutMaven(String line) throws IOException {

    if (!line.startsWith("mvn ")) {
      return line;
    }
    project.build();
    if (line.startsWith(RUN)) {
      return java("target/classes", "shop.Shop")
          + line.substring(RUN.length()).replaceFirst("\"-Dspring-boot.run.arguments=(.*)\"", "$1");
    }
    if (line.equals("mvn compile")) {
      return "true";
    }
    assertThat(line).isIn("mvn test", "mvn package");
    FileSystemUtils.copyRecursively(
        machine.directory.resolve("src/test/resources"), Sources.compileTests(machine.directory));
    return java("target/test-classes:target/classes", TestLauncher.class.getName());
  }

  private String java(String classes, String main) {
    return Machine.words(
        ClassArchive.java("-Duser.home=" + home, "-cp", classes + ":" + Shop.libraries(), main));
  }

  @Override
  public void close() {
    machine.close();
  }
}
