package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.ClientThreads;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretCommandIntegrationTests {

  private static final String CANARY = "canary-7b1f";

  private static final List<String> IN_A_TERMINAL =
      List.of("python3", "-c", "import pty, sys; pty.spawn(sys.argv[1:])");

  private final BaoServer server = BaoServer.shared();
  private final String mount = server.mountKv(2);
  private final InputStream input = System.in;

  @TempDir private Path home;

  private Path project;

  @BeforeEach
  void configure() throws IOException {
    project = Files.createDirectory(home.resolve("shop"));
    Files.writeString(
        project.resolve("application.properties"),
        """
        spring.application.name=shop
        latchkey.store.file.key=%s
        latchkey.vault.uri=%s
        latchkey.vault.token=%s
        """
            .formatted(home.resolve("store.key"), server.uri(), server.rootToken()));
  }

  @AfterEach
  void restoreInput() {
    System.setIn(input);
  }

  @Test
  void embeddedStoreTakesAndReturnsSecret() {
    Run put = typing(CANARY, "secret", "put", "--store", "file", path("db"), "password");

    assertThat(put.err().lines()).singleElement().asString().startsWith("Store: embedded store in");
    assertThat(put.code()).isZero();
    assertThat(run("secret", "list", "--store", "file").out())
        .isEqualToIgnoringNewLines(path("db"));
    assertThat(run("secret", "get", "--store", "file", path("db")).out())
        .isEqualToIgnoringNewLines("password: ******");
    assertThat(run("secret", "get", "--store", "file", "--reveal", path("db")).out())
        .isEqualToIgnoringNewLines("password: " + CANARY);
  }

  /** The command also runs within Maven, whose JVM goes on. */
  @Test
  void leavesNoThreadOfItsConnections() {
    ClientThreads threads = ClientThreads.fromNowOn();

    assertThat(typing(CANARY, "secret", "put", "--store", "vault", path("db"), "password").code())
        .isZero();
    assertThat(run("secret", "get", "--store", "vault", path("none")).code()).isNotZero();
    assertThat(run("check").out()).contains(server.uri().toString());

    threads.awaitTheirEnd();
  }

  @Test
  void advisesAnotherTokenOnlyIfVaultRefusesThisOne() throws IOException {
    Run invalid = run("secret", "get", "--store", "vault", path("permission denied"));
    Run noMount = run("secret", "get", "--store", "vault", "no-such-mount/db");
    Files.writeString(
        project.resolve("application.properties"),
        "latchkey.vault.token=expired",
        StandardOpenOption.APPEND);
    Run expired = run("secret", "get", "--store", "vault", path("db"));

    assertThat(invalid.err())
        .contains("Invalid path", "percent-encode")
        .doesNotContain("VAULT_TOKEN");
    assertThat(noMount.err()).contains("VAULT_TOKEN", "Also check the mount");
    assertThat(expired.err()).contains("VAULT_TOKEN").doesNotContain("Also check the mount");
  }

  @Test
  void putKeepsOtherFieldsAndRefusesAnotherValue() {
    server.post(mount + "/data/db", Map.of("data", Map.of("password", "old", "user", "shop")));

    Run refused = typing(CANARY, "secret", "put", "--store", "vault", path("db"), "password");

    assertThat(refused.code()).isEqualTo(1);
    assertThat(refused.err())
        .contains("already has another value of password", "--replace")
        .doesNotContain(CANARY);
    assertThat(stored("db", "password")).isEqualTo("old");

    typing(CANARY, "secret", "put", "--store", "vault", "--replace", path("db"), "password");

    assertThat(stored("db", "password")).isEqualTo(CANARY);
    assertThat(stored("db", "user")).isEqualTo("shop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"file", "vault"})
  void putRefusesAValueAsArgumentBeforeThePrompt(String store) throws IOException {
    for (String argument :
        List.of("password=" + CANARY, "=" + CANARY, CANARY + "==", "a=b=" + CANARY)) {
      Run refused =
          typing("typed\ntyped", "secret", "put", "--store", store, path("db"), "user", argument);

      assertThat(refused.code()).isEqualTo(2);
      assertThat(refused.out() + refused.err())
          .contains("Pass only the name")
          .doesNotContain(CANARY);
      assertThat(System.in.available()).isPositive();
    }
    assertThat(project.resolve(".latchkey")).doesNotExist();
    assertThat(run("secret", "get", "--store", "vault", path("db")).err())
        .contains("has no secret");
  }

  @Test
  void putWritesAFieldWithAnEqualsSignThatExistsOrIsReferredTo() throws IOException {
    server.post(mount + "/data/db", Map.of("data", Map.of("cn=admin", "old")));
    Files.writeString(
        project.resolve("application.properties"),
        "a=${vault@%s#cn%%3Dreader}%n".formatted(path("ldap")),
        StandardOpenOption.APPEND);

    typing(CANARY, "secret", "put", "--replace", path("db"), "cn=admin");
    typing(CANARY, "secret", "put", path("ldap"), "cn=reader");

    assertThat(List.of(stored("db", "cn=admin"), stored("ldap", "cn=reader"))).containsOnly(CANARY);
    assertThat(typing(CANARY, "secret", "put", "--store", "file", path("ldap"), "cn=reader").code())
        .isZero();
    assertThat(typing(CANARY, "secret", "put", path("db"), "cn=reader").code()).isEqualTo(2);
  }

  @Test
  void copiesFromEmbeddedStoreToVaultButNotOverAnotherValue() throws IOException {
    typing(CANARY, "secret", "put", "--store", "file", path("mail"), "key");
    typing("mine", "secret", "put", "--store", "file", path("db"), "password");
    server.post(mount + "/data/db", Map.of("data", Map.of("password", "theirs")));

    Run copy = run(documentedMove());

    assertThat(copy.code()).isEqualTo(1);
    assertThat(copy.out())
        .contains(path("mail") + ": wrote key", path("db") + ": not copied")
        .doesNotContain(CANARY, "mine", "theirs");
    assertThat(stored("mail", "key")).isEqualTo(CANARY);
    assertThat(stored("db", "password")).isEqualTo("theirs");
    assertThat(run("secret", "copy", "--from", "file", "--to", "vault", path("mail")).out())
        .contains("unchanged");
  }

  @Test
  void checkAdvisesToCopyASecretThatWouldBeGeneratedAgain() throws IOException {
    typing(CANARY, "secret", "put", "--store", "file", path("db"), "password");
    Files.writeString(
        project.resolve("application.properties"),
        "a=${vault@%1$s?generate=32#password}%nb=${vault@%1$s?generate=32#other}%n"
            .formatted(path("db")),
        StandardOpenOption.APPEND);

    assertThat(run("check").out())
        .containsOnlyOnce("with another value than the embedded store has")
        .containsSubsequence("is for development, do nothing", "copy all of its secrets")
        .contains(
            "secret copy --from file --to vault", "#other: will be generated by the first startup")
        .doesNotContain(CANARY);
  }

  /** Who moves without it loses the secrets that other systems know. */
  private static String[] documentedMove() throws IOException {
    String page = Files.readString(Path.of("../../docs/stores/moving.md"));
    Matcher command = Pattern.compile("`\\./latchkeyw (secret copy .*?)`").matcher(page);
    assertThat(command.find()).isTrue();
    return command.group(1).split(" ");
  }

  @Test
  void listsPathsOfVault() {
    server.post(mount + "/data/a/b", Map.of("data", Map.of("x", "1")));
    server.post(mount + "/data/c", Map.of("data", Map.of("x", "1")));

    assertThat(run("secret", "list", "--store", "vault", mount).out().lines())
        .containsExactly(path("a/b"), path("c"));
    assertThat(run("secret", "list", "--store", "vault").err()).contains("name a mount");
  }

  @Test
  void printsTheRecordedOutput() throws IOException {
    typing("4nother", "secret", "put", "--store", "file", path("shop/payments"), "key");
    StringBuilder session = new StringBuilder();
    for (String command :
        List.of(
            "put %s/shop/mail username password",
            "get %s/shop/mail", "list %s", "copy --from file --to vault")) {
      String arguments = "secret " + command.formatted(mount);
      Run run = typing("shop\n" + CANARY, arguments.split(" "));
      assertThat(run.err().lines()).isNotEmpty().allMatch(line -> line.startsWith("Store: "));
      session.append("$ latchkey %s\n%s\n".formatted(arguments, run.out()));
    }

    DocumentedOutput.assertRecorded(
        "secret", session.toString().strip().replace(mount, "secret") + "\n");
  }

  @Test
  void missingStoreIsNotCreatedByReading() {
    assertThat(run("secret", "get", "--store", "file", path("db")).err())
        .contains("There is no embedded store at");
    assertThat(project.resolve(".latchkey")).doesNotExist();
  }

  @Test
  void missingVaultAddressNamesTheProperty() throws IOException {
    Files.writeString(project.resolve("application.properties"), "spring.application.name=shop");

    Run run = run("secret", "list", "--store", "vault", mount);

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains("latchkey.vault.uri", "--profiles");
  }

  @Test
  void copiesWithAnOperatorsLoginWhereTheApplicationOnlyReads() throws IOException {
    typing(CANARY, "secret", "put", "--store", "file", path("db"), "password");
    String policy = "path \"%s/data/db\" { capabilities = [\"read\"] }".formatted(mount);
    Path reader = Files.writeString(home.resolve("token"), server.token(server.policy(policy)));
    Path operator = Files.writeString(home.resolve(".vault-token"), server.rootToken());
    Path properties = project.resolve("application.properties");
    Files.writeString(
        properties,
        Files.readString(properties)
            .replace("token=" + server.rootToken(), "token-file=" + reader));

    assertThat(run(documentedMove()).out())
        .contains("permission denied", "VAULT_TOKEN to your own token");

    Run copy =
        new Terminal(
                Map.of("HOME", home.toString(), "LATCHKEY_VAULT_TOKEN_FILE", operator.toString()))
            .latchkey("secret", "copy", "--from", "file", "--to", "vault", "--project", project);

    assertThat(copy.code()).as(copy.err()).isZero();
    assertThat(stored("db", "password")).isEqualTo(CANARY);
  }

  @Test
  void storesWholeFileOrOneLinePerField() {
    typing("BEGIN\nkey\nEND\n", "secret", "put", path("tls"), "key");
    typing("shop\nsecret\n", "secret", "put", path("db"), "user", "password");

    assertThat(stored("tls", "key")).isEqualTo("BEGIN\nkey\nEND\n");
    assertThat(stored("db", "user")).isEqualTo("shop");
    assertThat(stored("db", "password")).isEqualTo("secret");
  }

  /** In a process of its own, whose input is not a terminal even if Java has a console for it. */
  @Test
  void storesAFileThatIsPipedToIt() throws Exception {
    String output = putInAProcess("BEGIN\nkey\nEND\n", List.of());

    assertThat(output).contains("wrote key").doesNotContain("key: ");
    assertThat(stored("process", "key")).isEqualTo("BEGIN\nkey\nEND\n");
  }

  /** As {@code latchkey secret put ... | cat} in a terminal does. */
  @Test
  void refusesToPromptIfTheTerminalWouldShowTheSecret() throws Exception {
    String pipe =
        "import pty, sys; pty.spawn(['sh', '-c', '\"$@\" 2>&1 | cat', 'sh'] + sys.argv[1:])";

    String output = putInAProcess("typed\n\u0004", List.of("python3", "-c", pipe));

    assertThat(output).contains("Cannot prompt for a secret").doesNotContain("wrote key");
  }

  @Test
  void storesALineThatIsTypedAtThePrompt() throws Exception {
    assertThat(putInAProcess("typed\n", IN_A_TERMINAL)).contains("wrote key");
    assertThat(stored("process", "key")).isEqualTo("typed");
  }

  @Test
  void refusesSeveralLinesThatArePastedAtThePrompt() throws Exception {
    assertThat(putInAProcess("-----BEGIN KEY-----\nkey\n-----END KEY-----\n", IN_A_TERMINAL))
        .contains("has several lines")
        .doesNotContain("wrote key");
  }

  @Test
  void refusesALineThatTheTerminalHasCutOff() throws Exception {
    assertThat(putInAProcess("a".repeat(5000) + "\n", IN_A_TERMINAL))
        .contains("too long for a prompt")
        .doesNotContain("wrote key");
  }

  private String putInAProcess(String text, List<String> wrapper) throws Exception {
    ProcessBuilder command =
        JavaProcess.of(
            LatchkeyCommand.class.getName(),
            "secret",
            "put",
            "--project",
            project.toString(),
            path("process"),
            "key");
    command.command().addAll(0, wrapper);
    Process process =
        command
            .redirectInput(Files.writeString(home.resolve("input"), text).toFile())
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void missingValueIsRefused() {
    assertThat(typing("", "secret", "put", path("db"), "password").err())
        .contains("No value for password");
    assertThat(typing("shop", "secret", "put", path("db"), "user", "password").err())
        .contains("No value for password");
  }

  @Test
  void putWritesWhereTheReferenceReads() {
    String copied = path("db") + "?version=1";

    assertThat(typing(CANARY, "secret", "put", "--store", "file", copied, "password").code())
        .isZero();

    assertThat(run("secret", "get", "--store", "file", "--reveal", path("db")).out())
        .isEqualToIgnoringNewLines("password: " + CANARY);
  }

  @Test
  void pathThatNoReferenceCanNameIsRefused() {
    Run run = typing(CANARY, "secret", "put", path("my db"), "password");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains("my db").doesNotContain(CANARY);
  }

  private String path(String name) {
    return mount + "/" + name;
  }

  private String stored(String name, String field) {
    return server.get(mount + "/data/" + name).at("/data/data/" + field).stringValue();
  }

  private Run typing(String text, String... arguments) {
    System.setIn(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    return run(arguments);
  }

  private Run run(String... arguments) {
    return Run.in(project, arguments);
  }
}
