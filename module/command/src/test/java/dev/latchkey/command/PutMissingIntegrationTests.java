package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code secret put --missing} prompts for exactly what {@code check} finds missing. */
@Timeout(value = 40, threadMode = ThreadMode.SEPARATE_THREAD)
class PutMissingIntegrationTests {

  /** A build that runs in the background ignores Ctrl-C, and its processes inherit that. */
  private static final String IN_A_TERMINAL =
      """
      import os, pty, signal, sys
      signal.signal(signal.SIGINT, signal.SIG_DFL)
      sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))
      """;

  private static final String THREE =
      """
      a=${vault@secret/shop#a}
      b=${vault@secret/shop#b}
      c=${vault@secret/shop#c}
      """;

  @TempDir private Path home;

  private TestProject project;

  @BeforeEach
  void create() {
    project = new TestProject(home.resolve("my shop"));
  }

  @Test
  void fillsANewCloneAndAsksOnceForEachRequiredSecret() throws Exception {
    configure(
        """
        mail.password=${vault@secret/shop#mail}
        backup.password=${vault@secret/shop#mail}
        api.key=${vault@secret/shop#api}
        optional=${vault@secret/shop#optional:none}
        random=${vault@secret/shop?generate=32#random}
        latchkey.secrets.db.reference=vault@secret/db
        latchkey.datasource.secret=db
        """);
    assertThat(Terminal.advisedBy(run("check"))).last().asString().contains("put --missing");

    Run put = typing("canary 1\n", "canary-%s\n", "canary-3\n");

    assertThat(put.code()).as(put.out()).isZero();
    assertThat(put.out())
        .containsSubsequence(
            "mail.password, backup.password (vault@secret/shop#mail): ",
            "api.key (vault@secret/shop#api): ",
            "latchkey.secrets.db.reference (vault@secret/db#password): ",
            "No secret is missing")
        .doesNotContain("canary");
    assertThat(stored("secret/shop")).containsExactly("api: canary-%s", "mail: canary 1");
    assertThat(stored("secret/db")).containsExactly("password: canary-3");
    assertThat(run("check").code()).isZero();
    assertThat(run("secret put --missing").code()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\u0003", "\u0004", "-----BEGIN KEY-----\ncanary\n-----END KEY-----\n"})
  void keepsEarlierAnswersWhenTheInputStops(String stop) throws Exception {
    configure(THREE);

    Run put = typing("first\n", stop);

    assertThat(put.code()).isNotZero();
    assertThat(stored("secret/shop")).containsExactly("a: first");
  }

  @Test
  void skipsAnEmptyAnswerAndReplacesNothingInVault() throws Exception {
    BaoServer server = BaoServer.shared();
    String kv = server.mountKv(2);
    String old = server.mountKv(1);
    configure("");
    project.resource(
        "application-prod.properties",
        """
        latchkey.vault.uri=%s
        latchkey.vault.token=%s
        kept=${vault@KV/shop#kept}
        skipped=${vault@KV/shop#skipped}
        typed=${vault@KV/shop#typed}
        raced=${vault@KV/shop#raced}
        unversioned=${vault@%s/shop#key}
        mounted=${dir@absent#key}
        latchkey.secrets.api.reference=vault@KV/api
        """
            .replace("KV", kv)
            .formatted(server.uri(), server.rootToken(), old));
    put(kv + "/shop kept --profiles prod", "before");

    Run put =
        typing(
            List.of("--profiles", "prod"),
            List.of(
                () -> "\n",
                () -> "canary\n",
                () -> put(kv + "/shop raced --profiles prod", "theirs") + "canary\n"));

    assertThat(put.code()).as(put.out()).isOne();
    assertThat(put.out().lines().filter(it -> it.startsWith("PROBLEM")))
        .map(it -> it.split(" +", -1)[1])
        .containsExactly("skipped", "unversioned", "latchkey.secrets.api.reference", "mounted");
    assertThat(put.out()).contains("KV version 1", "kept raced").doesNotContain("canary");
    assertThat(stored(kv + "/shop --profiles prod"))
        .containsExactly("kept: before", "raced: theirs", "typed: canary");
    assertThat(project.directory().resolve(".latchkey")).doesNotExist();
  }

  @Test
  void sealsWithoutTheMasterKey() throws Exception {
    configure(THREE + "latchkey.sealed-file=classpath:prod.sealed\n");
    Path key = home.resolve("master.key");
    project.run("secret", "keygen", "--key-file", key.toString());
    put("secret/shop b", "before");

    assertThat(typing("1\n", "3\n").code()).isZero();

    Run get =
        new Terminal(Map.of("LATCHKEY_MASTER_KEY_FILE", key.toString()))
            .latchkey("secret", "get", "secret/shop", "--reveal", "--project", project.directory());
    assertThat(get.out().lines()).containsExactly("a: 1", "b: before", "c: 3");
  }

  @Test
  void listsWithoutATerminalAndCreatesNothing() throws Exception {
    configure(THREE + "leased=${vault@database/creds/shop#password}\n");

    Run put = run("secret put --missing");

    assertThat(put.code()).isOne();
    assertThat(put.err()).contains("no terminal");
    assertThat(put.out()).contains("b (vault@secret/shop#b)", "one of its engines issues");
    assertThat(Terminal.advisedBy(put)).hasSize(3);
    assertThat(home).isDirectoryNotContaining(each -> !each.equals(project.directory()));
    assertThat(project.directory().resolve(".latchkey")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a=${vault@secret/shop#a:none}", "latchkey.store.type=memory"})
  void succeedsWithoutATerminalIfNothingIsMissing(String property) {
    configure(property);

    Run put = run("secret put --missing");

    assertThat(put.code()).as(put.err()).isZero();
    assertThat(put.out()).isEqualTo("No secret is missing\n");
    assertThat(project.directory().resolve(".latchkey")).doesNotExist();
  }

  @Test
  void takesNeitherADenialNorAnOutageForAnAbsence() throws IOException {
    BaoServer server = BaoServer.shared();
    String kv = server.mountKv(2);
    String token =
        server.token(
            server.policy("path \"%s/data/other\" { capabilities = [\"read\"] }".formatted(kv)));
    String properties = "a=${vault@%s/shop#a}\nlatchkey.vault.token=%s\nlatchkey.vault.uri=%s\n";
    configure(properties.formatted(kv, token, server.uri()));
    Run denied = run("secret put --missing");
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      configure(properties.formatted(kv, token, "http://127.0.0.1:" + silent.getLocalPort()));
    }
    Run unreachable = run("secret put --missing");

    assertThat(denied.out()).contains("permission denied");
    assertThat(unreachable.err()).contains("not reachable");
    assertThat(List.of(denied, unreachable))
        .allMatch(it -> it.code() == 1 && !it.toString().matches("(?s).*(terminal|not exist).*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--missing secret/shop a", "--missing --replace", "secret/shop", ""})
  void refusesArgumentsThatDoNotSayWhatToWrite(String arguments) {
    configure(THREE);

    Run put = run(("secret put " + arguments).strip());

    assertThat(put.code()).isEqualTo(2);
    assertThat(put.err()).contains("--missing");
  }

  @Test
  void checkAdvisesTheUsualCommandForOneSecret() {
    configure("a=${vault@secret/shop#a}\nb=${vault@secret/shop#a}\n");

    assertThat(Terminal.advisedBy(run("check"))).singleElement().asString().contains("shop a");
  }

  private void configure(String properties) {
    project.resource(
        "application.properties",
        "spring.application.name=shop\nlatchkey.store.file.key=%s\n%s"
            .formatted(home.resolve("store.key"), properties));
  }

  private Run run(String line) {
    return project.run(line.split(" ", -1));
  }

  private Stream<String> stored(String arguments) {
    return run("secret get --reveal " + arguments).out().lines().sorted();
  }

  /** Returns an empty text, so that it can precede an answer. */
  private String put(String arguments, String value) {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream(value.getBytes(UTF_8)));
    try {
      assertThat(run("secret put " + arguments).code()).isZero();
      return "";
    } finally {
      System.setIn(before);
    }
  }

  private Run typing(String... answers) throws Exception {
    return typing(List.of(), Stream.of(answers).<Supplier<String>>map(it -> () -> it).toList());
  }

  /** Types each answer at a pseudo-terminal, once its prompt is shown. */
  private Run typing(List<String> options, List<Supplier<String>> answers) throws Exception {
    ProcessBuilder command =
        JavaProcess.of(LatchkeyCommand.class.getName(), "secret", "put", "--missing");
    command.command().addAll(List.of("--project", project.directory().toString()));
    command.command().addAll(options);
    command.command().addAll(0, List.of("python3", "-c", IN_A_TERMINAL));
    Process process = command.redirectErrorStream(true).start();
    StringBuilder screen = new StringBuilder();
    Iterator<Supplier<String>> next = answers.iterator();
    try (OutputStream keyboard = process.getOutputStream()) {
      for (int each; (each = process.getInputStream().read()) >= 0; ) {
        screen.append((char) each);
        String line = screen.substring(screen.lastIndexOf("\n") + 1);
        if (line.endsWith("): ") && !line.contains("PROBLEM") && !line.contains("The value of")) {
          assertThat(next).as("an answer for %s", screen).hasNext();
          keyboard.write(next.next().get().getBytes(UTF_8));
          keyboard.flush();
        }
      }
      assertThat(next).as("answers after %s", screen).isExhausted();
      return new Run(process.waitFor(), screen.toString().replace("\r", ""), "");
    } finally {
      process.destroyForcibly();
    }
  }
}
