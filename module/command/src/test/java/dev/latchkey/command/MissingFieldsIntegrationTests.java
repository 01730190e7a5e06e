package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import dev.latchkey.internal.UserPaths;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.machine.Machine;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** An application starts after its operator has typed the advice for each missing field. */
@ExtendWith(OutputCaptureExtension.class)
final class MissingFieldsIntegrationTests {

  private final BaoServer server = BaoServer.shared();
  private final String kv = server.mountKv(2);
  private final InputStream input = System.in;
  private final String vault =
      "latchkey.vault.uri=%s\nlatchkey.vault.token=%s\n"
          .formatted(server.uri(), server.rootToken());

  @TempDir private Path home;

  private TestProject project;

  @BeforeEach
  void createProject() {
    project = new TestProject(home.resolve("shop"));
    project.resource(
        "application.properties",
        """
        spring.application.name=shop
        latchkey.store.file.directory=%s
        latchkey.store.file.key=%s
        db.user=${vault@%3$s/db#user}
        db.password=${vault@%3$s/db#password}
        """
            .formatted(
                UserPaths.asProperty(home.resolve("store")),
                UserPaths.asProperty(home.resolve("key")),
                kv));
  }

  @AfterEach
  void restoreInput() {
    System.setIn(input);
  }

  @Test
  void startupAdvisesTheVaultOfItsProfile(CapturedOutput output) throws Exception {
    project.resource("application-prod.properties", vault);

    startAfterFollowingTheAdvice(output, "--spring.profiles.active=prod,eu");

    assertThat(home.resolve("store")).doesNotExist();
  }

  @Test
  void startupAdvisesTheVaultOfItsPlatform(CapturedOutput output) throws Exception {
    project.resource(
        "config/application.properties",
        "spring.config.activate.on-cloud-platform=cloud-foundry\n" + vault);

    startAfterFollowingTheAdvice(output, "--spring.main.cloud-platform=cloud-foundry");
  }

  @Test
  void startupAdvisesTheProfileForAMissingImport(CapturedOutput output) {
    project.resource(
        "application-prod.properties", vault + "spring.config.import=latchkey:" + kv + "/all");

    assertThatException().isThrownBy(() -> start("--spring.profiles.active=prod"));

    assertThat(output).contains("`latchkey secret put %s/all name --profiles prod".formatted(kv));
  }

  @Test
  void startupAdvisesTheEmbeddedStoreOfItsProfile(CapturedOutput output) throws Exception {
    project.resource("application-default.properties", vault);
    project.resource("application-local.properties", "latchkey.store.type=file");

    startAfterFollowingTheAdvice(output, "--spring.profiles.active=local");
  }

  @Test
  void startupAdvisesTheSealedFileOfItsProfile(CapturedOutput output) throws Exception {
    Path key = home.resolve("master.key");
    project.resource(
        "application-prod.properties",
        "latchkey.sealed-file=%s\nlatchkey.master-key-file=%s"
            .formatted(project.resource("prod.sealed").toUri(), UserPaths.asProperty(key)));
    project.run("secret", "keygen", "--key-file", key.toString(), "--profiles", "prod");

    startAfterFollowingTheAdvice(output, "--spring.profiles.active=prod");
  }

  @Test
  void adviceWritesNowhereElseIfOnlyTheServerKnowsVaultsAddress(CapturedOutput output) {
    assertThatException()
        .isThrownBy(() -> start(vault.lines().map("--"::concat).toArray(String[]::new)));

    System.setIn(new ByteArrayInputStream("typed".getBytes(UTF_8)));
    Run put = project.run(advisedBy(output).get(0).replace("latchkey ", "").split(" ", -1));

    assertThat(put.err()).contains("latchkey.vault.uri is not set");
    assertThat(home.resolve("store")).doesNotExist();
  }

  @Test
  void checkAdvisesTheProfilesOfItsVariable() throws Exception {
    project.resource("application-prod.properties", vault);
    Terminal once = new Terminal(Map.of("SPRING_PROFILES_ACTIVE", "prod"));

    type(Terminal.advisedBy(once.latchkey("check", "--project", project.directory())), "");

    assertBothFieldsAreRead("--spring.profiles.active=prod");
  }

  private void startAfterFollowingTheAdvice(CapturedOutput output, String argument)
      throws Exception {
    assertThatException().isThrownBy(() -> start(argument));

    assertThat(advisedBy(output)).first().asString().contains("--missing");
    type(advisedBy(output), " --project \"%s\"".formatted(project.directory()));

    assertBothFieldsAreRead(argument);
  }

  private static List<String> advisedBy(CapturedOutput output) {
    String action = output.toString().substring(output.toString().lastIndexOf("Action:"));
    return Terminal.advisedBy(new Run(1, action, ""));
  }

  private void type(List<String> commands, String suffix) throws Exception {
    assertThat(commands).hasSize(3);
    List<String> single = commands.stream().filter(it -> !it.contains("--missing")).toList();
    assertThat(single).hasSize(2);
    String all =
        commands.stream().filter(it -> !single.contains(it)).findFirst().orElseThrow() + suffix;
    assertThat(all).startsWith("latchkey secret put --missing");
    List<String> words = Machine.words(all);
    assertThat(Run.of(words.subList(1, words.size()).toArray()).out())
        .contains("db.user (vault@", "db.password (vault@");
    for (String each : single) {
      String value = each.contains(" user") ? "shop" : "Zk48qLp2";
      System.setIn(new ByteArrayInputStream(value.getBytes(UTF_8)));
      new Terminal(Map.of()).type(each + suffix);
    }
    new Terminal(Map.of()).type(all);
  }

  private void assertBothFieldsAreRead(String argument) {
    try (ConfigurableApplicationContext context = start(argument)) {
      assertThat(context.getEnvironment().resolvePlaceholders("${db.user}:${db.password}"))
          .isEqualTo("shop:Zk48qLp2");
    }
  }

  private ConfigurableApplicationContext start(String... arguments) {
    String locations =
        "--spring.config.location=%1$s,optional:%1$sconfig/"
            .formatted(project.resource("").toUri());
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .run(Stream.concat(Stream.of(locations), Stream.of(arguments)).toArray(String[]::new));
  }

  static final class Application {}
}
