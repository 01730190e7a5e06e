package dev.latchkey.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.file.internal.FileStore;
import dev.latchkey.file.internal.Host;
import dev.latchkey.test.internal.ActionJvm;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.FileSystemUtils;

/** The embedded store on platforms that are imitated by their variables. */
class DeployedStoreIntegrationTests {

  private static final String FILE = "--latchkey.store.type=file";
  private static final String ANYWHERE = "--latchkey.store.create-keys-at=anywhere";
  private static final String STATUS = "--latchkey.action=status";

  @TempDir Path root;

  /** Where a packaged application has its classes; null to use those of the build directories. */
  private @Nullable String classes;

  @Test
  void savesTheKeysOfADynoAsItsLogSays() throws Exception {
    createStore();

    String log = deploy("DYNO", 0, FILE, ANYWHERE);
    assertThat(log).containsOnlyOnce("DO NOT RESTART");
    List<Path> files =
        Pattern.compile("heroku ps:copy (\\S+) --dyno web.1")
            .matcher(log)
            .results()
            .map(match -> Path.of(match.group(1)))
            .toList();
    Path saved = Files.createTempDirectory(root, "saved");
    Files.move(files.get(0), saved.resolve("store"));
    Path key = Files.move(files.get(1), root.resolve("saved.key"));

    assertThat(
            deploy(
                "DYNO",
                0,
                "--latchkey.store.type=memory",
                "--latchkey.store.file.key=" + key,
                "--latchkey.keysets.orders.import-from=file-store:" + saved))
        .containsIgnoringCase("imported")
        .doesNotContain("DO NOT RESTART");
  }

  @Test
  void createsNoStoreOnADyno() throws Exception {
    assertThat(deploy("DYNO", 1, FILE))
        .contains("this platform (HEROKU) discards", "latchkey.store.type=jdbc")
        .doesNotContain("DO NOT RESTART");

    assertThat(root.resolve("shop/.latchkey")).doesNotExist();
    assertThat(root.resolve(".config")).doesNotExist();
  }

  @Test
  void createsNoStoreOnCloudRun() throws Exception {
    assertThat(deploy("K_SERVICE", 1, FILE, ANYWHERE))
        .contains("this platform (Cloud Run) discards");

    assertThat(root.resolve("shop/.latchkey")).doesNotExist();
  }

  @Test
  void createsTheStoreOfAPackagedApplicationOnlyWhereItsLineSays() throws Exception {
    classes = "shop/lib";
    String refusal = deploy("DEVCONTAINER", 1);
    assertThat(refusal)
        .contains("first set an absolute latchkey.store.file.directory", "For development, start");
    assertThat(root.resolve("shop/.latchkey")).doesNotExist();

    deploy("DEVCONTAINER", 0, refusal.replaceFirst("(?s).* {4}(\\S+-keys-at=\\V+).*", "--$1"));

    assertThat(deploy("DEVCONTAINER", 0)).doesNotContain("Created an embedded store");
  }

  @Test
  void createsTheStoreOfAPackageInItsProjectOnlyForDevelopers() throws Exception {
    classes = "shop/target/shop";
    Files.createFile(Files.createDirectory(root.resolve("shop")).resolve("pom.xml"));

    assertThat(deploy("DEVCONTAINER", 1, FILE, "--spring.profiles.active=local,prod"))
        .contains("No keys were created")
        .doesNotContain("For development, start");
    assertThat(deploy("DEVCONTAINER", 0, "--spring.profiles.active=dev,api-docs"))
        .contains("Created an embedded store");
  }

  @Test
  void startsADevelopersJarWithAnotherProfileAfterItsFirstAdvice() throws Exception {
    classes = "shop/target/shop";
    Files.createFile(Files.createDirectory(root.resolve("shop")).resolve("pom.xml"));
    String h2 = "--spring.profiles.active=h2";

    assertThat(deploy("DEVCONTAINER", 1, h2)).contains("or latchkey.store.type=file");
    assertThat(deploy("DEVCONTAINER", 0, h2, FILE)).contains("Created an embedded store");
  }

  @Test
  void letsADeveloperInAContainerTryThePackageOfTheProject() throws Exception {
    classes = "shop/target/shop";
    Path project = Files.createFile(Files.createDirectory(root.resolve("shop")).resolve("pom.xml"));
    String dev = "--spring.profiles.active=dev";

    assertThat(deploy("container", 0, FILE, dev))
        .contains("Created an embedded store")
        .doesNotContain("DO NOT RESTART");

    Files.delete(project); // a server that is called dev
    assertThat(deploy("container", 0, FILE, dev)).contains("DO NOT RESTART");
  }

  @Test
  void createsNoKeysetThatOnlyAKeyInMemoryWouldOpen() throws Exception {
    String directory = "--latchkey.store.file.directory=" + root.resolve("store");
    assertThat(deploy("DEVCONTAINER", 1, FILE, directory, "--latchkey.kms.type=memory"))
        .contains("could not be opened after a restart", "Remove latchkey.kms.type=memory");

    assertThat(deploy("DEVCONTAINER", 0, FILE, directory))
        .contains("Keyset orders: loaded from the store");
  }

  @Test
  @Tag("thorough")
  void advisesTheMasterKeyOnHeroku() throws Exception {
    assertThat(deploy("DYNO", 1)).contains("kms.type=master-key").doesNotContain("store.type=file");
  }

  @Test
  @Tag("thorough")
  void failsTheStatusOnFlyButNotInADrill() throws Exception {
    createStore();
    assertThat(deploy("FLY_MACHINE_ID", 0, "--latchkey.store.file.directory=.latchkey", ANYWHERE))
        .contains("DO NOT RESTART");

    assertThat(deploy("FLY_MACHINE_ID", 4, FILE, STATUS)).contains("fly ssh sftp get");
    assertThat(
            deploy(
                "FLY_MACHINE_ID",
                0,
                FILE,
                STATUS,
                "--latchkey.vault.uri=",
                "--latchkey.kms.type=file"))
        .doesNotContain("DO NOT RESTART");
  }

  @Test
  @Tag("thorough")
  void onlyLogsThatABackupIsLost() throws Exception {
    String preview = "--latchkey.store.file.directory=" + root.resolve("preview");
    Recovery.generateKeys(root.resolve("private"), root.resolve("public"));
    assertThat(deploy("DYNO", 0, FILE, preview)).doesNotContain("DO NOT RESTART");

    assertThat(
            deploy(
                "DYNO",
                0,
                FILE,
                preview,
                "--latchkey.action=backup",
                "--latchkey.output=shop.backup",
                "--latchkey.backup.public-key=file:" + root.resolve("public")))
        .containsOnlyOnce("shop.backup is not on a persistent volume");
  }

  /** Creates the store in the working directory, as an earlier release did. */
  private void createStore() {
    Host host = new Host(Map.of(), root, root.resolve("shop"));
    try (FileStore store = FileStore.open(Path.of(".latchkey"), null, host, Clock.systemUTC())) {
      KeyFileGuard.mark(store.location().key());
    }
  }

  /** Runs a copy of the application's class, since compiled tests would make it a test. */
  private String deploy(String variable, int exitCode, String... arguments) throws Exception {
    Path shop = root.resolve("shop");
    Path copies = classes == null ? shop : root.resolve(classes);
    ClassPathResource main = new ClassPathResource("ImportApplication.class", getClass());
    Files.createDirectories(copies.resolve(main.getPath()).getParent());
    Files.write(copies.resolve(main.getPath()), main.getContentAsByteArray());
    List<String> classPath = new ArrayList<>(List.of(copies.toString()));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (classes != null && Path.of(entry).endsWith("classes")) {
        Path copy = root.resolve("library-" + classPath.size());
        FileSystemUtils.copyRecursively(Path.of(entry), copy);
        classPath.add(copy.toString());
      } else if (!entry.endsWith("test-classes")) {
        classPath.add(entry);
      }
    }
    ProcessBuilder java =
        JavaProcess.of(
            "-Duser.home=" + root,
            "-Djava.io.tmpdir=" + root,
            "-cp",
            String.join(File.pathSeparator, classPath),
            ImportApplication.class.getName(),
            "--spring.application.name=shop",
            "--latchkey.keysets.orders.template=AES256_GCM");
    java.command().addAll(List.of(arguments));
    java.environment().keySet().retainAll(List.of("SystemRoot"));
    java.environment().put(variable, "web.1");
    java.directory(shop.toFile())
        .redirectOutput(root.resolve("out").toFile())
        .redirectError(root.resolve("log").toFile());
    try (ActionJvm jvm = new ActionJvm(java.start(), root)) {
      return jvm.exitsWith(exitCode) + jvm.log();
    }
  }
}
