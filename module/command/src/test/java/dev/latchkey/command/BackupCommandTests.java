package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupCommandTests {

  private static final String CANARY = "c4nary-Xq7Zt9LmW2";

  @TempDir Path directory;
  private TestProject project;
  private Path privateKey;
  private Path publicKey;
  private Path file;

  @BeforeEach
  void backUp() throws IOException {
    project = new TestProject(directory.resolve("shop"));
    configure("spring.application.name=shop\nlatchkey.store.type=file");
    privateKey = directory.resolve("offline.json");
    publicKey = directory.resolve("backup-key.json");
    assertThat(keygen(privateKey, publicKey).code()).isZero();
    KeysetDraft keys =
        KeysetEditor.create(
                new KeysetId("shop", "orders"), KeysetTemplate.of("AES256_GCM"), Duration.ZERO)
            .draft(false);
    Backup backup =
        new Backup(
            Instant.EPOCH,
            "shop",
            List.of(new Backup.Keyset(KeysetSnapshot.of(keys, 1, Instant.EPOCH), Map.of())),
            Map.of(
                "secret/shop",
                Map.of("password", CANARY, "port", 5432, "rate", new BigDecimal("1.10"))),
            Map.of(),
            List.of());
    file =
        Files.write(
            directory.resolve("shop.backup"),
            BackupKey.parsePublic(Files.readString(publicKey), "key").seal(backup));
  }

  @Test
  void writesOnlyWithApply() throws IOException {
    Run plan = recover();

    assertThat(plan.code()).isZero();
    assertThat(plan.out())
        .contains(BackupKey.digest(Files.readAllBytes(file)), "orders", "secret/shop", "--apply");
    assertThat(project.directory().resolve(".latchkey")).doesNotExist();

    Run applied = recover("--apply");

    assertThat(applied.code()).as(applied.err()).isZero();
    assertThat(plan + " " + applied).doesNotContain(CANARY);
    assertThat(project.run("secret", "get", "secret/shop", "--reveal").out()).contains(CANARY);
    assertThat(recover().out())
        .contains("up to date", "no field is missing")
        .doesNotContain("different");
  }

  @Test
  void readsAKeyThatAnEditorHasSaved() throws IOException {
    Files.writeString(privateKey, Files.readString(privateKey) + "\r\n", UTF_16);

    assertThat(recover().code()).isZero();
  }

  @Test
  void overwritesNoKeyAndLeavesNoHalf() throws IOException {
    String before = Files.readString(privateKey);
    Path other = directory.resolve("other.json");

    assertThat(keygen(privateKey, other).err()).contains("does not overwrite");
    assertThat(keygen(other, publicKey).err()).contains("does not overwrite");
    assertThat(keygen(other, other).code()).isOne();

    assertThat(privateKey).hasContent(before);
    assertThat(other).doesNotExist();
  }

  @Test
  void writesNoPrivateKeyIntoTheProject() {
    Path inside = project.directory().resolve("offline.json");
    Path other = directory.resolve("other.json");

    Run run = project.run("backup", "keygen", "--private-key=" + inside, "--public-key=" + other);

    assertThat(run.code()).isOne();
    assertThat(run.err()).contains("is inside the project", "Set --private-key to a file outside");
    assertThat(inside).doesNotExist();
    assertThat(other).doesNotExist();
  }

  @Test
  void writesThePairIntoAWorkingDirectoryThatIsNoProject(@TempDir Path stick) {
    Path key = stick.resolve("offline.json");

    Run run =
        Run.in(stick, "backup", "keygen", "--private-key=" + key, "--public-key=" + key + ".pub");

    assertThat(run.code()).as("%s", run).isZero();
    assertThat(key).isNotEmptyFile();
  }

  @Test
  void letsOnlyItsOwnerReadThePrivateKey() throws IOException {
    assertThat(Files.getPosixFilePermissions(privateKey))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void refusesAWrongKey() throws IOException {
    privateKey = directory.resolve("other.json");
    assertRefused("There is no file");
    keygen(privateKey, directory.resolve("other-public.json"));
    assertRefused("is encrypted for key");
    Files.writeString(privateKey, "{\"key\": " + CANARY);
    assertRefused("is not a key for backups");
    privateKey = publicKey;
    assertRefused("is a public key");
  }

  @Test
  void refusesADamagedOrOversizedFile() throws IOException {
    byte[] whole = Files.readAllBytes(file);
    for (int length : new int[] {0, 3, 20, whole.length - 1, whole.length + 1}) {
      Files.write(file, Arrays.copyOf(whole, length));
      assertRefused("is damaged");
    }
    Files.write(file, Arrays.copyOf(whole, BackupKey.MAX_FILE_SIZE + 1));
    assertRefused("is larger than 16 MiB");
  }

  @Test
  void refusesTheFileOfAnotherOwner() {
    configure("spring.application.name=clinic\nlatchkey.store.type=file");
    assertRefused("belongs to the owner 'shop', but the project is 'clinic'");

    configure("spring.application.name=clinic\nlatchkey.store.type=file\nlatchkey.owner=shop");
    assertThat(recover().code()).isZero();
  }

  @Test
  void usesTheEmbeddedStoreOnlyOnPurpose() {
    configure("spring.application.name=shop");
    assertRefused("--profiles");
    configure("spring.application.name=shop\nlatchkey.store.type=jdbc");
    assertRefused("Add --store file");

    assertThat(recover("--store", "file", "--apply").code()).isZero();
  }

  @Test
  void readsAKeyThatAPasswordManagerHasWrapped() throws IOException {
    String key = Files.readString(privateKey);
    for (String inserted : List.of("\n", "\r\n  ", " ", "\u00a0", "\u200b")) {
      Files.writeString(privateKey, key.replaceAll(".{40}", "$0" + inserted));
      assertThat(recover().code()).isZero();
    }
    Files.writeString(privateKey, key.replace('"', '”'));
    assertThat(recover().code()).isZero();
  }

  @Test
  void saysThatACopyOfTheKeyIsDamaged() throws IOException {
    String key = Files.readString(privateKey);
    int secret = key.indexOf("keyMaterialType") - 15;
    String typo =
        key.substring(0, secret)
            + (key.charAt(secret) == 'A' ? 'B' : 'A')
            + key.substring(secret + 1);
    for (String copy : List.of(key.substring(0, 255), key.substring(20), typo)) {
      Files.writeString(privateKey, copy);
      assertRefused("is a damaged copy");
    }
  }

  @Test
  void checksTheDigestBeforeItWrites() throws IOException {
    assertThat(recover("--apply", "--sha256", "0".repeat(64)).err()).contains("another SHA-256");
    assertThat(recover("--apply", "--sha256", "").err()).contains("64 hexadecimal digits");
    assertThat(project.directory().resolve(".latchkey")).doesNotExist();

    String digest = BackupKey.digest(Files.readAllBytes(file)).toUpperCase(Locale.ROOT);
    assertThat(recover("--apply", "--sha256", digest).code()).isZero();
  }

  @Test
  void namesDifferentFieldsFirstAndReplacesOnlyTheChosenOne() throws IOException {
    recover("--apply");
    Backup other =
        new Backup(
            Instant.EPOCH,
            "shop",
            List.of(),
            Map.of("secret/shop", Map.of("password", "older", "port", 6543)),
            Map.of(),
            List.of());
    Files.write(file, BackupKey.parsePublic(Files.readString(publicKey), "key").seal(other));

    Run kept = recover("--apply");

    assertThat(kept.code()).isZero();
    assertThat(kept.out())
        .containsPattern("Next:\\R- secret/shop#\\w+ differs")
        .contains(
            "Either value may be right", "Risk:", "--replace " + Machine.quoted("secret/shop#port"))
        .doesNotContain(CANARY);
    assertThat(recover("--apply", "--replace", "secret/shop#prot").err()).contains("has no field");
    assertThat(recover("--apply", "--replace", "secret/shop#port").code()).isZero();
    assertThat(project.run("secret", "get", "secret/shop", "--reveal").out())
        .contains(CANARY, "6543");
  }

  @Test
  void warnsOfAPinnedVersionThatAnOlderFileLacks() {
    configure("latchkey.store.type=file\nold=${vault@secret/shop?version=1#password}");

    Run run = recover("--apply");

    assertThat(run.code()).isZero();
    assertThat(run.out()).containsPattern("old values. Next:\\R- .*lacks version 1.*wrong value");
  }

  @Test
  void namesTheConfiguredPathsThatTheFileLacks() {
    configure(
        "latchkey.store.type=file\na=${vault@secret/shop#port}\nb=${vault@database/creds/shop#password}");

    Run run = recover("--apply");

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .containsOnlyOnce("The file lacks")
        .contains("lacks vault@database/creds/shop.");
  }

  @Test
  void warnsOfAPrivateKeyInTheProjectAndFailsTheAuditOnlyForTheConfiguredOne() throws Exception {
    Path inProject = project.directory().resolve("offline.json");
    assertThat(
            new ProcessBuilder("git", "init", "-q", project.directory().toString())
                .start()
                .waitFor())
        .isZero();
    assertThat(keygen(directory.resolve("a"), directory.resolve("b")).err()).isEmpty();
    assertThat(keygen(inProject, project.directory().resolve("src/main/resources/key.json")).err())
        .contains("Warning:");
    assertAuditNamesKey(0);

    project.resource(
        "application-prod.yml", "latchkey:\n  backup:\n    publicKey: classpath:key.json\n");
    assertAuditNamesKey(1);
    Files.writeString(inProject, "Our key:\n" + Files.readString(inProject));
    assertAuditNamesKey(1);

    Files.writeString(project.directory().resolve(".gitignore"), "offline.json\n");
    assertAuditNamesKey(0);
  }

  private void assertAuditNamesKey(int code) {
    Run audit = project.run("audit", "--fail-on-findings");
    assertThat(audit.out()).containsPattern("offline.json is .*private key");
    assertThat(audit.code()).as(audit.out()).isEqualTo(code);
  }

  private void assertRefused(String reason) {
    Run run = recover("--apply", "--force");
    assertThat(run.code()).isOne();
    assertThat(run.err()).contains(reason).doesNotContain(CANARY, "\tat ");
    assertThat(project.directory().resolve(".latchkey")).doesNotExist();
  }

  private void configure(String properties) {
    String key = directory.resolve("store.key").toString().replace('\\', '/');
    project.resource("application.properties", properties + "\nlatchkey.store.file.key=" + key);
  }

  private static Run keygen(Path privateKey, Path publicKey) {
    return Run.of("backup", "keygen", "--private-key", privateKey, "--public-key", publicKey);
  }

  private Run recover(String... options) {
    Stream<String> command =
        Stream.of("backup", "recover", file.toString(), "--private-key", privateKey.toString());
    return project.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }
}
