package dev.latchkey.proof.manual;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.command.internal.Invocation;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.proof.manual.Page.Block;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes the steps of "Go to production" on a developer's machine, with other addresses only. */
final class GuideReader {

  static final String SECRET_ID = "LATCHKEY_VAULT_APPROLE_SECRETIDFILE";

  static final String ROTATING_PASSWORD = "Let the database password rotate";

  final StringWriter printed = new StringWriter();

  private final Machine machine;
  private final ExistingProject project;
  private final @Nullable PrivateVault vault;
  private final StringBuilder dependencies = new StringBuilder();
  private final Deque<String> ofOperator = new ArrayDeque<>();
  private final Set<String> done = new HashSet<>();

  /**
   * @param vault null for the way without a server
   */
  GuideReader(Machine machine, @Nullable PrivateVault vault) throws IOException {
    this.machine = machine;
    this.project = new ExistingProject(machine.directory);
    this.vault = vault;
    if (vault != null) {
      Files.copy(vault.authority(), home().resolve("ca.pem"));
      machine.variables.put("VAULT_ADDR", vault.address());
      machine.variables.put("VAULT_CACERT", vault.authority().toString());
    }
  }

  /** The sections, with the name of an environment. This reader keeps a fixed password. */
  List<Page> sections(String profile) {

    return Page.of("start/production.md")
        .sections()
        .filter(each -> !heading(each).equals(ROTATING_PASSWORD))
        .map(each -> new Page(heading(each), withAColumn(each).replaceAll("\\bprod\\b", profile)))
        .toList();
  }

  /** Adds the steps of "With a pause" where the guide sends its reader there. */
  private static String withAColumn(Page section) {
    return section.text()
        + switch (heading(section)) {
          case PausedRollout.HEADING ->
              "```java\n%s```\n```sh\n%s```\n"
                  .formatted(PausedRollout.entity(), PausedRollout.commands());
          case "Deploy" ->
              "```sh\n%s\n```\n```sql\n%s\n```\n"
                  .formatted(PausedRollout.reencrypt(), PausedRollout.vacuum());
          default -> "";
        };
  }

  private static String heading(Page section) {
    return section.text().lines().findFirst().orElseThrow().replaceFirst("#+ ", "");
  }

  /** The blocks and single commands of a section that no earlier environment has made needless. */
  List<Block> steps(Page section) {
    return section.blocks().stream()
        .flatMap(
            block ->
                block.language().equals("sh")
                    ? block.text().lines().map(line -> new Block("sh", line))
                    : Stream.of(block))
        .filter(each -> done.add(each.text()))
        .toList();
  }

  /** What the page says to leave out if all secrets are in files. */
  static Page withoutVariables(Page section) {
    return new Page(
        section.name(), section.text().replaceAll("docker exec.*\\| | --env-file \\S+", ""));
  }

  /** Follows the first example of "Take over a token key", for a secret that is used as text. */
  void takeOverTheTokenKey() throws IOException {
    Page page = Page.of("keys/takeover.md");
    Sources.write(machine.directory, "LoginTokens", page.first("java"));
    project.append(
        ExistingProject.RESOURCES + "application.properties",
        page.first("properties").replace("=base64", "=text"));
  }

  void take(Block step, String profile) throws Exception {
    String text = step.text();
    switch (step.language()) {
      case "java" -> Sources.write(machine.directory, "Customer", text);
      case "properties" -> project.append(text.substring(2, text.indexOf('\n')), text);
      case "sh" -> type(text, profile);
      default -> throw new AssertionError("No step leads to " + step);
    }
  }

  void type(String line, String profile) throws Exception {
    if (line.startsWith("mvn ")) {
      project.build();
    } else if (line.startsWith("./latchkeyw init ")) {
      init(line, profile);
    } else if (line.startsWith("docker ")) {
      pipeVariables(line.split(" \\| ", 2));
    } else if (line.startsWith("./latchkeyw check ") && !ofOperator.isEmpty()) {
      operate("", profile);
      machine.variables.put(SECRET_ID, secretId(profile).toString());
      latchkey(line);
      machine.variables.remove(SECRET_ID);
    } else if (line.startsWith("./latchkeyw ")) {
      String[] saving = line.split(" --migration ", 2);
      boolean isSaved = saving.length > 1 && Files.exists(machine.directory.resolve(saving[1]));
      String[] pipe = (isSaved ? saving[0] : line).split(" \\| ", 2);
      Files.writeString(home().resolve("piped"), latchkey(pipe[0]));
      if (pipe.length > 1) {
        machine.type(pipe[1] + " < ~/piped", 0);
      }
    } else if (line.contains("-field=secret_id")) {
      machine.type("umask 077; %s > '%s'".formatted(line, secretId(profile)), 0);
    } else {
      machine.type(line, 0);
    }
  }

  /** Answers with the page's options for scripts, and follows what the command prints. */
  private void init(String line, String profile) throws Exception {
    String address = "https://vault.example.org:8200";
    List<String> options =
        vault == null
            ? List.of("--used-before no", "--no-server")
            : List.of("--used-before no", "--vault " + address, "--vault-ca ca.pem");
    assertThat(Page.of("start/production.md").text()).contains(options);
    String answers =
        String.join(" ", options)
            .replace(address, vault == null ? "" : vault.address())
            .replace("ca.pem", "~/ca.pem");
    for (String each : latchkey(line + " " + answers).lines().toList()) {
      if (each.matches(" {4,}<.*")) {
        dependencies.append(each);
      } else if (each.matches(" {4}(vault|\\./latchkeyw policy) .*") && done.add(each)) {
        ofOperator.add(each.strip().replaceFirst(" --project \\S+", ""));
      }
    }
    assertThat(dependencies)
        .containsOnlyOnce("latchkey-spring-boot-starter")
        .containsOnlyOnce("latchkey-jpa");
    Files.writeString(machine.directory.resolve("pom.xml"), Shop.pom(dependencies.toString()));
    operate("vault secrets ", profile);
  }

  /** Runs the operator's next commands, as long as they begin with a text. */
  private void operate(String start, String profile) throws Exception {
    while (!ofOperator.isEmpty() && ofOperator.element().startsWith(start)) {
      type(ofOperator.remove(), profile);
    }
  }

  private void pipeVariables(String[] commands) throws Exception {
    machine.type(commands[0] + " > ~/piped", 0);
    InputStream before = System.in;
    try (InputStream piped = Files.newInputStream(home().resolve("piped"))) {
      System.setIn(piped);
      latchkey(commands[1]);
    } finally {
      System.setIn(before);
    }
  }

  /** Runs the command in this process, which saves seconds each time. */
  String latchkey(String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    assertThat(words.remove(0)).isEqualTo(Machine.LAUNCHER);
    words.replaceAll(
        word -> word.startsWith("src/") ? machine.directory.resolve(word).toString() : word);
    words.replaceAll(word -> word.startsWith("~/") ? home() + word.substring(1) : word);
    words.add("--project=" + machine.directory);
    StringWriter output = new StringWriter();
    int code =
        new Invocation(Launcher.of(Machine.LAUNCHER), machine.variables)
            .run(
                LatchkeyCommand.class,
                new PrintWriter(output),
                new PrintWriter(printed),
                words.toArray(String[]::new));
    printed.append(output.toString());
    System.out.println("$ " + line + "\n" + output);
    boolean onlyReports = line.contains("encrypt-column") && !line.contains("--migration");
    assertThat(code).as("%s%n%s", line, printed).isEqualTo(onlyReports ? 1 : 0);
    return output.toString();
  }

  Path home() {
    return requireNonNull(machine.directory.getParent());
  }

  Path secretId(String profile) {
    return home().resolve("secret-id-" + profile);
  }
}
