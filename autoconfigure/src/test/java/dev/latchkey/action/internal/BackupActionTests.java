package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import dev.latchkey.LatchkeyException;
import dev.latchkey.action.internal.Shop.Result;
import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.backup.late.LateBeans;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.secret.Lease;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Lazy;

final class BackupActionTests {

  @TempDir Path directory;
  private final Shop shop = new Shop();
  private int files;

  @BeforeEach
  void createKeys() throws IOException {
    Recovery.generateKeys(directory.resolve("private"), directory.resolve("public"));
    shop.properties.add("latchkey.backup.public-key=file:" + directory.resolve("public"));
  }

  @Test
  void savesKeysetsAndSecretsAndNamesWhatItLeavesOut() throws IOException {
    List.of("secret/pinned", "secret/rotating", "secret/imported", "secret/unused")
        .forEach(path -> shop.secrets.write(path, Map.of("value", "canary"), 0));
    shop.properties.addAll(
        List.of(
            "a=${vault@secret/generated?generate=32#value}",
            "b=${vault@secret/pinned?version=1#value}",
            "c=${vault@secret/absent#value:fallback}",
            "spring.config.import=latchkey:vault@secret/imported",
            "latchkey.secrets.api.reference=vault@secret/rotating"));
    shop.deploy();

    Result result = backUp("format=json");

    byte[] file = Files.readAllBytes(directory.resolve("1"));
    Backup backup =
        BackupKey.parsePrivate(Files.readString(directory.resolve("private")), "key")
            .open(file, "file");
    assertThat(result.code()).isZero();
    assertThat(result.json().path("sha256").asString()).isEqualTo(BackupKey.digest(file));
    assertThat(result.out()).contains("secret/pinned?version=1").doesNotContain("canary");
    assertThat(backup.keysets())
        .extracting(it -> it.id().name())
        .containsExactly("orders", "tokens");
    assertThat(backup.secrets())
        .containsOnlyKeys("secret/generated", "secret/rotating", "secret/imported");
    assertThat(backup.versions())
        .isEqualTo(Map.of("secret/pinned", Map.of(1L, Map.of("value", "canary"))));
    assertThat(shop.written)
        .extracting(KeysetId::name)
        .containsOnly("orders.backup", "tokens.backup");
  }

  @Test
  void reportsAMissingBackupForEachKeysetThatItConcerns() throws IOException {
    shop.deploy();

    for (String keyset : List.of("orders", "tokens")) {
      Result status = shop.act("action=status", "keyset=" + keyset);
      assertThat(status.out()).containsOnlyOnce("CRITICAL").contains("no backup is recorded");
      assertThat(status.code()).isEqualTo(4);
      assertThat(shop.act("action=rotate", "keyset=" + keyset, "force=true").out())
          .contains("no backup is recorded");
    }

    backUp();
    assertThat(shop.act("action=status", "keyset=tokens").code()).isZero();
  }

  @Test
  void keepsTheMissingBackupOfNewKeysetsFromOneThatIsBackedUp() throws IOException {
    shop.deploy();
    backUp();
    shop.properties.add("latchkey.keysets.cards.template=AES256_GCM");
    shop.properties.add("latchkey.keysets.notes.template=AES256_GCM");
    shop.deploy();

    assertThat(shop.act("action=status", "keyset=notes").code()).isEqualTo(4);
    assertThat(shop.act("action=status", "keyset=cards").code()).isEqualTo(4);
    assertThat(shop.act("action=status", "keyset=orders").code()).isZero();
  }

  @Test
  void leavesOutAnInheritedPasswordThatARotatingSecretReplaces() throws IOException {
    shop.secrets.write("secret/rotating", Map.of("password", "canary"), 0);
    shop.properties.addAll(
        List.of(
            "spring.datasource.password=${vault@secret/developers#password}",
            "latchkey.lookups.not-empty=spring.datasource.password",
            "latchkey.secrets.db.reference=vault@secret/rotating",
            "spring.application.json={\"latchkey.datasource.secret\": \"db\"}"));
    shop.deploy();

    Result result = backUp("format=json");

    assertThat(result.code()).isZero();
    assertThat(result.out()).contains("secret/rotating").doesNotContain("developers");
  }

  @Test
  void namesEachFileInADirectoryAndAuditsIt() throws IOException {
    Path volume = Files.createDirectory(directory.resolve("volume"));
    List<AuditEvent> events = new ArrayList<>();
    shop.deploy();
    String[] job = {
      "--latchkey.action=backup", "--latchkey.output=" + volume, "--latchkey.actor=nightly"
    };

    for (int night = 0; night < 2; night++) {
      assertThat(Shop.run(shop.auditedIn(events), "", job).code()).isZero();
    }

    assertThat(volume.toFile().list())
        .hasSize(2)
        .allMatch(it -> it.matches("shop-\\d{8}T\\d{6}Z-\\w{8}\\.backup"));
    assertThat(events)
        .hasSize(2)
        .allSatisfy(
            event -> {
              assertThat(event.getPrincipal()).startsWith("nightly (");
              assertThat(event.getData())
                  .containsEntry("action", "backup")
                  .containsEntry("outcome", "performed")
                  .containsEntry("recipient", String.valueOf(key().id()))
                  .containsEntry(
                      "sha256",
                      BackupKey.digest(
                          Files.readAllBytes(Path.of(event.getData().get("file").toString()))));
            });
  }

  @Test
  void savesWhatIsResolvedAfterStartupAndNamesTheRest() throws IOException {
    List<String> used =
        Stream.of(
                "field",
                "parameter",
                "inherited",
                "shop",
                "fallback",
                "hidden",
                "literal",
                "fields",
                "library")
            .map("secret/"::concat)
            .toList();
    Stream.concat(used.stream(), Stream.of("secret/inactive"))
        .forEach(path -> shop.secrets.write(path, Map.of("value", "canary"), 0));
    shop.source = mock(SecretSource.class, delegatesTo(shop.secrets));
    doReturn(false).when(shop.source).mayWrite("database/creds/late");
    doThrow(new LatchkeyException("Permission denied", ""))
        .when(shop.source)
        .readNewest("secret/denied");
    shop.sources.addAll(List.of(LateBeans.class, OfLibrary.class));
    shop.deploy();

    Result result = backUp();

    assertThat(result.code()).isZero();
    assertThat(key().open(Files.readAllBytes(directory.resolve("1")), "file").secrets())
        .containsOnlyKeys(used);
    assertThat(
            List.of(
                result.out(),
                Recovery.open(directory.resolve("1"), directory.resolve("private")).contents()))
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains(
                        "Left out: vault@secret/new?generate=32#value (not generated yet",
                        "Left out: vault@secret/denied (Permission denied)",
                        "Left out: vault@database/creds/late (a lease",
                        "Left out: vault@secret/tenants/...")
                    .doesNotContain("canary"));
    verify(shop.source, never()).write(any(), any(), anyLong());
    verify(shop.source, never()).readNewest("database/creds/late");
  }

  @Lazy
  record OfLibrary(@Value("${vault@secret/library#value}") String value) {}

  private BackupKey key() throws IOException {
    return BackupKey.parsePrivate(Files.readString(directory.resolve("private")), "key");
  }

  @Test
  void savesAnUnversionedSecretAndTakesNoFurtherLease() throws IOException {
    shop.deploy();
    String role = "database/creds/shop";
    SecretValue leased =
        SecretValue.leased(
            role, Map.of("password", "canary"), new Lease("id", Duration.ofHours(1), true));
    shop.secrets.write("kv1/shop", Map.of("value", "canary"), 0);
    shop.source = mock(SecretSource.class, delegatesTo(shop.secrets));
    doReturn(Optional.of(leased)).when(shop.source).read(role, null);
    List.of(role, "kv1/shop").forEach(path -> doReturn(false).when(shop.source).mayWrite(path));
    shop.properties.addAll(
        List.of("a=${vault@database/creds/shop#password}", "b=${vault@kv1/shop#value}"));

    assertThat(backUp().out()).contains("Secrets: kv1/shop\n", "Left out: vault@" + role);
    verify(shop.source).read(role, null);
    verify(shop.source, never()).readNewest(role);
    assertThat(key().open(Files.readAllBytes(directory.resolve("1")), "file").leftOut())
        .as("a lost store takes no leased secret with it")
        .isEmpty();
  }

  @Test
  void asksForABackupUntilOneIsWritten() {
    shop.deploy();

    Result status = shop.act("action=status");

    assertThat(status.out())
        .contains("key-not-backed-up")
        .containsAnyOf("the keysets orders, tokens", "the keysets tokens, orders")
        .containsOnlyOnce("--latchkey.action=backup");
    assertThat(backUp().code()).isZero();
    assertThat(shop.act("action=status").code()).isZero();
  }

  @Test
  void showsTheAgeOfTheLastBackup() {
    shop.deploy();
    String createdAt = backUp("format=json").json().path("createdAt").asString();
    Path page = directory.resolve("status.html");

    assertThat(shop.act("action=status", "page=" + page).out())
        .containsPattern("Last backup: .* UTC \\(.+\\)");
    assertThat(page).content().contains("Last backup: <time datetime=\"" + createdAt);
    assertThat(shop.act("action=status", "format=json").json().path("lastBackup").asString())
        .isEqualTo(createdAt);
  }

  @Test
  void listsACompromiseAboveItsMissingBackup() {
    shop.properties.add("latchkey.keysets.orders.rotation.emergency-propagation=12m");
    shop.deploy();
    shop.act("action=compromise", "keyset=orders");

    assertThat(shop.act("action=status").out())
        .containsSubsequence("(compromised-key-active)", "Wait:", "(key-not-backed-up)");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void namesTheBackupWhenStartupMissesASecret(CapturedOutput log) {
    shop.properties.add("a=${vault@secret/lost#password}");

    assertThatThrownBy(shop::deploy).hasStackTraceContaining("secret/lost");

    assertThat(log).contains(LostKeys.ADVICE);
  }

  @Test
  void keepsTheFileWhenThePolicyDeniesTheRecord() {
    shop.deploy();
    shop.denied = "orders.backup";

    Result result = backUp();

    assertThat(result.code()).isEqualTo(4);
    assertThat(result.out()).contains("SHA-256", "orders is not recorded: Permission denied");
    assertThat(directory.resolve("1")).isNotEmptyFile();
  }

  @Test
  void refusesWrongOptionsBeforeItStarts() {
    assertThat(
            List.of(
                shop.act("action=backup"),
                shop.act("action=backup", "output=" + directory.resolve("unmounted") + "/"),
                shop.act("action=backup", "output=" + directory.resolve("private")),
                shop.act("action=backup", "output=" + directory.resolve("absent/file")),
                shop.act("action=status", "output=" + directory.resolve("file")),
                backUp("keyset=orders")))
        .allMatch(it -> it.code() == 2);
  }

  @Test
  void acceptsOnlyAPublicKeyInAFileThatNoSecretNames() {
    shop.secrets.write("secret/key", Map.of("file", "file:" + directory.resolve("public")), 0);
    Map.of(
            "${vault@secret/key#file}",
            "cannot be a secret",
            "file:" + directory.resolve("private"),
            "is a private key",
            "classpath:absent.json",
            "Cannot read classpath:absent.json",
            "backup-key.json",
            "expected classpath:PATH or file:PATH")
        .forEach(
            (value, error) -> {
              shop.properties.add("latchkey.backup.public-key=" + value);
              assertThatThrownBy(shop::deploy).hasStackTraceContaining(error);
            });
  }

  private Result backUp(String... options) {
    Stream<String> action = Stream.of("action=backup", "output=" + directory.resolve("" + ++files));
    return shop.act(Stream.concat(action, Stream.of(options)).toArray(String[]::new));
  }
}
