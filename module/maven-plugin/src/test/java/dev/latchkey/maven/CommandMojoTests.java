package dev.latchkey.maven;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.util.ReflectionTestUtils;

@ExtendWith(OutputCaptureExtension.class)
class CommandMojoTests {

  private static final boolean ON_WINDOWS = OS.WINDOWS.isCurrentOs();
  private static final String OUTER_QUOTE = ON_WINDOWS ? "\"" : "'";

  @TempDir private Path project;

  @BeforeEach
  void configure() throws IOException {
    Files.writeString(
        project.resolve("application.properties"),
        "spring.application.name=shop\nlatchkey.keysets.orders.template=AES256_GCM");
  }

  @Test
  void runsTheCommandForTheProject(CapturedOutput output) throws MojoFailureException {
    run(new PolicyMojo(), null);

    assertThat(output.getOut()).contains("path \"secret/data/latchkey/shop/orders\"");
  }

  @Test
  void writesAPolicyThatVaultAcceptsNextToSecretsInAws() throws Exception {
    Files.writeString(
        project.resolve("application.yml"), "a: ${aws@shop/db#password}\nb: ${ssm@shop/db#user}");
    Path file = project.resolve("policy.hcl");

    run(new PolicyMojo(), "--output " + quoted(file));

    assertThat(Files.readAllLines(file)).isNotEmpty().allMatch(line -> line.startsWith("path "));
  }

  @Test
  void findsASealedFileAmongTheSources(CapturedOutput output, @TempDir Path home) throws Exception {
    Files.writeString(
        project.resolve("application.properties"), "latchkey.sealed-file=classpath:prod.sealed");

    run(new SecretMojo(), "keygen --key-file " + quoted(home.resolve("prod.key")));
    run(new CheckMojo(), null);

    assertThat(project.resolve("src/main/resources/prod.sealed")).isNotEmptyFile();
    assertThat(output.getOut()).contains("prod.sealed: well-formed", "No problems");
  }

  @Test
  void passesArgumentsToSubcommands(CapturedOutput output) {
    assertThatExceptionOfType(MojoFailureException.class)
        .isThrownBy(() -> run(new SecretMojo(), "get  secret/mail"));

    assertThat(output.getErr())
        .contains("no embedded store at " + captured(project.resolve(".latchkey")));
  }

  @Test
  void failsTheBuildWhenTheCommandFails() {
    assertThatExceptionOfType(MojoFailureException.class)
        .isThrownBy(() -> run(new PolicyMojo(), "--unknown"))
        .withMessage("latchkey policy ended with exit code 2");
  }

  @Test
  void advisesGoalsWithTheSameProfilesAndProject(CapturedOutput output) throws Exception {
    Files.writeString(project.resolve("pom.xml"), "<project/>");
    Files.writeString(project.resolve("application-prod.yml"), "db.password: Zk48qLp2-one");

    run(new MigrateMojo(), "--profiles prod");

    assertThat(output.getOut())
        .containsPattern(
            "mvn -q -f (\\S+|\"[^\"]+\") dev.latchkey:latchkey-maven-plugin:(\\S+:)?migrate -Dapply"
                + " %1$s-Dargs=--profiles prod%1$s\\R".formatted(OUTER_QUOTE));
  }

  @Test
  void passesTheFileOfVariables(CapturedOutput output, @TempDir Path home) throws Exception {
    Path file = Files.writeString(home.resolve("my prod.env"), "SPRING_MAIL_PASSWORD=Zk48qLp2-one");
    MigrateMojo goal = new MigrateMojo();
    ReflectionTestUtils.setField(goal, "envFile", file.toString());

    run(goal, "--profiles prod");

    assertThat(output.getOut())
        .contains("spring.mail.password: ${vault@secret/shop/prod#SPRING_MAIL_PASSWORD}")
        .contains("--env-file " + captured(quoted(file)));
  }

  @Test
  void keepsTheSpacesInAQuotedValueOfAnOption() throws Exception {
    Path file = project.resolve("my policies/shop.hcl");

    run(new PolicyMojo(), "\n\t--output=" + quoted(file) + "\n  ");

    assertThat(file).content().contains("latchkey/shop/orders");
  }

  @Test
  void splitsEachQuotedWordOfItsAdviceAsItWas() throws Exception {
    for (String word :
        ON_WINDOWS ? List.of("a b") : List.of("it's", "a b", "a\\", "it's \"a\" b\"")) {
      String last =
          lastWord(new MavenLauncher("mvn", project).command(List.of("secret", word, "x")));

      assertThat(CommandMojo.split(last.substring("-Dargs=".length()))).containsExactly(word, "x");
    }
  }

  @Test
  void refusesAnOpenQuoteWithoutShowingTheArguments() {
    assertThatThrownBy(() -> run(new SecretMojo(), "put secret/db key=can'ary"))
        .hasMessageContaining("quote in -Dargs is not closed")
        .hasMessageNotContaining("ary")
        .hasNoCause();
  }

  @Test
  void readsArgumentsAsItsAdviceQuotesThem() throws Exception {
    Path file = project.resolve("my policies/shop.hcl");
    String advice =
        new MavenLauncher("mvn", project.getParent())
            .command(
                List.of("policy", "--output", file.toString(), "--project", project.toString()));
    String last = lastWord(advice);

    assertThat(last).startsWith("-Dargs=").endsWith("--project " + project.getFileName());
    run(new PolicyMojo(), last.substring(7).replaceFirst("\\S+$", "") + quoted(project));

    assertThat(file).content().contains("latchkey/shop/orders");
  }

  @Test
  void skipsModulesWithoutAnApplication(@TempDir Path root, CapturedOutput output)
      throws Exception {
    List<MavenProject> reactor = List.of(new MavenProject(), new MavenProject());
    reactor.get(0).setFile(root.resolve("pom.xml").toFile());
    reactor.get(1).setFile(project.resolve("pom.xml").toFile());

    for (MavenProject each : reactor) {
      PolicyMojo goal = new PolicyMojo();
      ReflectionTestUtils.setField(goal, "reactor", reactor);
      ReflectionTestUtils.setField(goal, "directory", each.getBasedir());
      goal.execute();
    }

    assertThat(output.getOut()).containsOnlyOnce("Skipped").contains("latchkey/shop/orders\"");
  }

  @Test
  void setsUpTheApplicationButNotItsLibrary(@TempDir Path home, CapturedOutput output)
      throws Exception {
    Path library = Files.createDirectory(project.resolve("library"));
    Files.writeString(library.resolve("application-db.properties"), "pool=5");
    Files.writeString(
        library.resolve("pom.xml"), "<project><artifactId>library</artifactId></project>");
    Files.writeString(
        project.resolve("pom.xml"),
        """
        <project>
          <modules><module>library</module></modules>
          <dependencies><dependency><artifactId>library</artifactId></dependency></dependencies>
        </project>
        """);
    List<MavenProject> reactor = List.of(new MavenProject(), new MavenProject());
    reactor.get(0).setFile(library.resolve("pom.xml").toFile());
    reactor.get(1).setFile(project.resolve("pom.xml").toFile());
    String args = "--profiles prod --no-server --used-before no --key-directory " + quoted(home);

    run(new InitMojo(), args);
    assertThat(output.getOut()).contains("init -Dapply");
    assertThat(home).isEmptyDirectory();
    applyInit(reactor, args);

    assertThat(home.toFile().list()).containsOnly("shop-prod.key", "shop-prod-offline.json");

    Files.writeString(library.resolve("application.properties"), "spring.application.name=api");
    Files.writeString(
        Files.createDirectories(library.resolve("src/main/java")).resolve("Api.java"),
        "@SpringBootApplication class Api {}");
    applyInit(reactor, args);

    assertThat(home.toFile().list()).doesNotContain("api-prod.key");
    assertThat(output.getOut()).contains("library: it is a library", "select it with \"-pl ");

    Files.writeString(
        library.resolve("pom.xml"),
        "<project><artifactId>library</artifactId><packaging>war</packaging></project>");
    applyInit(reactor, args);

    assertThat(home.toFile().list()).as("once it is an application").contains("api-prod.key");
  }

  @Test
  void initKeepsTheLoginInTheCommandThatItAdvises(@TempDir Path home, CapturedOutput output)
      throws Exception {
    Files.writeString(project.resolve("application.properties"), "spring.application.name=shop");

    run(
        new InitMojo(),
        "--profiles prod --vault https://127.0.0.1:8200 --login kubernetes --used-before no --key-directory "
            + quoted(home));

    assertThat(output.getOut())
        .contains("+ latchkey.vault.kubernetes.role: shop-prod")
        .containsPattern("init -Dapply .*--login kubernetes");
  }

  private static void applyInit(List<MavenProject> reactor, String args)
      throws MojoFailureException {
    for (MavenProject each : reactor) {
      InitMojo goal = new InitMojo();
      Map.of("reactor", reactor, "directory", each.getBasedir(), "args", args, "apply", true)
          .forEach((name, value) -> ReflectionTestUtils.setField(goal, name, value));
      goal.execute();
    }
  }

  /** Maven closes the class loader of the plugin while a request can be on its way. */
  @Test
  void printsNoFailureOfAThreadThatOutlastsTheCommand(CapturedOutput output) throws Exception {
    List<Thread> threads = new ArrayList<>();
    Runnable failing =
        () -> {
          throw new NoClassDefFoundError(Thread.currentThread().getName());
        };
    new CommandThreads()
        .run(
            () -> {
              threads.addAll(List.of(new Thread(failing, "early"), new Thread(failing, "late")));
              threads.get(0).start();
              threads.get(0).join();
              return 0;
            });

    threads.get(1).start();
    threads.get(1).join();

    assertThat(output.getErr()).contains("Error: early").doesNotContain("Error: late");
  }

  /** Maven sets the parameters of a goal in the same way. */
  private void run(CommandMojo goal, String args) throws MojoFailureException {
    ReflectionTestUtils.setField(goal, "directory", project.toFile());
    ReflectionTestUtils.setField(goal, "args", args);
    goal.execute();
  }

  /** The goal writes UTF-8, and {@link CapturedOutput} reads the default charset. */
  private static String captured(Object text) {
    return new String(text.toString().getBytes(UTF_8), Charset.defaultCharset());
  }

  private static String quoted(Path path) {
    String quote = ON_WINDOWS && !path.toString().contains("'") ? "'" : "\"";
    return quote + path + quote;
  }

  private static String lastWord(String command) throws IOException {
    if (ON_WINDOWS) {
      return command.replaceFirst(".* \"([^\"]+)\"$", "$1");
    }
    Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\n' " + command).start();
    return shell.inputReader().lines().reduce((first, second) -> second).orElseThrow();
  }
}
