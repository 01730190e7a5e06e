package dev.latchkey.command;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.sealed.internal.MasterKey;
import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SealedProjectTests {

  private static final String CANARY = "c4nary-${Xq7}Zt9\nLmW2-\u00e4";
  private static final String REFERENCE = "db.password=${vault@secret/db#password}\n";
  private static final String REVEAL = "secret get secret/db --reveal";
  private static final String KEYSETS =
      """
      latchkey.store.type=jdbc
      latchkey.kms.type=master-key
      latchkey.keysets.orders.template=AES256_GCM
      """;

  @TempDir Path home;
  private SealedProject shop;

  @BeforeEach
  void sealAPassword() {
    shop = new SealedProject(home);
    shop.configure(REFERENCE);
    assertThat(shop.put("secret/db password", CANARY).out()).contains("wrote password");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "first.key", "staging.key"})
  void addsASecretAndKeepsTheOtherLinesWithAnyKey(String key) throws IOException {
    MasterKey.generate().save(home.resolve("staging.key"));
    if (!key.isEmpty()) {
      shop.useKey(key);
    }
    List<String> before = Files.readAllLines(shop.sealed());

    assertThat(shop.put("secret/db user", "alice").code()).isZero();

    assertThat(Files.readAllLines(shop.sealed())).containsAll(before).hasSize(before.size() + 1);
    shop.useKey("first.key");
    assertThat(shop.ok(REVEAL)).contains("password: " + CANARY, "user: alice");
    assertThat(shop.sealed().getParent().toFile().list()).containsExactly("prod.sealed");
  }

  @Test
  void warnsOfAFinalSpaceInASealedSecretIfCheckHasTheKey() {
    shop.put("secret/db password --replace", "pasted \n");
    assertThat(shop.ok("check")).doesNotContain("ends with");

    shop.useKey("first.key");

    assertThat(shop.ok("check")).contains("secret/db#password ends with a space");
  }

  @Test
  void replacesAValueOnlyOnRequest() throws IOException {
    assertThat(shop.put("secret/db password", CANARY).err()).contains("has a value", "--replace");
    assertThat(shop.put("secret/db password --replace", "next").code()).isZero();

    shop.variables.put("LATCHKEY_MASTER_KEY", Files.readString(home.resolve("first.key")));
    assertThat(shop.put("secret/db password", "next").out()).contains("unchanged");
  }

  @Test
  void showsNamesButCopiesNothingWithoutTheKey() {
    shop.put("secret/db2 password", "other");

    assertThat(shop.ok("secret list secret/db")).contains("secret/db").doesNotContain("db2");
    assertThat(shop.ok("secret get secret/db")).contains("password: ******");
    for (String each :
        List.of(
            REVEAL, "secret copy --from sealed --to file", "secret rekey --key-file ~/new.key")) {
      assertThat(shop.fails(each)).contains("needs the master key", "LATCHKEY_MASTER_KEY_FILE");
    }
    assertThat(shop.files.directory().resolve(".latchkey")).doesNotExist();
    assertThat(home.resolve("new.key")).doesNotExist();
  }

  @Test
  void copiesToTheEmbeddedStoreAndBack() throws IOException {
    shop.configure(KEYSETS);
    shop.variables.put("LATCHKEY_STORE_FILE_KEY", home.resolve("store.key").toString());
    shop.useKey("first.key");
    shop.ok("secret copy --from sealed --to file");
    Files.delete(shop.sealed());
    assertThat(shop.fails("secret list")).contains("does not exist", "secret keygen");
    shop.ok("secret keygen --key-file ~/new.key");

    shop.ok("secret copy --from file --to sealed");

    shop.useKey("new.key");
    assertThat(shop.ok(REVEAL)).contains(CANARY);
  }

  @Test
  void namesEachSecretThatTheOldKeyStillOpens() {
    shop.put("secret/db user", "c4nary-user");
    shop.put("secret/unused key", "c4nary-key");
    shop.useKey("first.key");

    assertThat(shop.ok("secret rekey --key-file ~/new.key"))
        .containsSubsequence(
            "Git's history", "secret/db: password, user", "secret/unused: key", "pepper")
        .doesNotContain("c4nary", "action=compromise");
  }

  @Test
  void sealsForANewKeyOnly() {
    shop.useKey("first.key");

    shop.ok("secret rekey --key-file ~/new.key");

    assertThat(shop.fails("check")).contains("needs the master key");
    shop.useKey("new.key");
    assertThat(shop.ok(REVEAL)).contains(CANARY);
    assertThat(shop.ok("check")).contains("opens with").doesNotContain("skipped");
  }

  @ParameterizedTest
  @CsvSource({
    "keygen, ~/new.key, secret rekey",
    "rekey, ~/first.key, does not overwrite",
    "rekey, ~/shop/src/new.key, inside the project",
    "rekey, ~/none/new.key, does not exist"
  })
  void writesNothingWhenItRefusesAKey(String command, String file, String reason)
      throws IOException {
    String before = Files.readString(shop.sealed());
    shop.useKey("first.key");

    assertThat(shop.fails("secret " + command, "--key-file", file)).contains(reason);

    assertThat(shop.sealed()).hasContent(before);
    assertThat(home.toFile().list()).containsOnly("shop", "first.key");
    assertThat(shop.ok(REVEAL)).contains(CANARY);
  }

  @Test
  void refusesAKeyInTheRepositoryOfAModuleUnlessThatIsTheHomeDirectory() throws IOException {
    Files.createDirectory(home.resolve(".git"));
    shop.useKey("first.key");
    shop.ok("secret rekey --key-file ~/new.key");

    shop.variables.put("HOME", home.resolveSibling("another").toString());
    assertThat(shop.fails("secret rekey --key-file", home.resolve("third.key")))
        .contains("inside the project");
  }

  @Test
  void recognizesAHomeDirectoryBehindASymbolicLink(@TempDir Path links) throws IOException {
    Machine.requireUnix("symbolic links");
    Files.createDirectory(home.resolve(".git"));
    shop.useKey("first.key");
    shop.variables.put("HOME", Files.createSymbolicLink(links.resolve("home"), home).toString());

    shop.ok("secret rekey --key-file ~/new.key");

    assertThat(home.resolve("new.key")).isNotEmptyFile();
  }

  @Test
  void createsOnlyTheKeyForKeysetsAlone() throws IOException {
    Files.delete(shop.sealed());
    shop.configure("latchkey.sealed-file=");
    assertThat(shop.fails("secret keygen --key-file ~/new.key")).contains("--profiles");
    shop.configure(KEYSETS + "latchkey.sealed-file=");
    assertThat(shop.fails("secret rekey --key-file ~/new.key")).contains("secret keygen");

    shop.ok("secret keygen --key-file ~/new.key");

    assertThat(home.resolve("new.key")).content().startsWith("lkm1_");
    assertThat(shop.sealed()).doesNotExist();
    assertThat(shop.ok("check")).contains("skipped  keyset orders: No master key");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", KEYSETS})
  void checksReferencesWithoutTheKey(String keysets) {
    shop.configure(
        keysets
            + REFERENCE
            + "a=${vault@secret/none#a:fallback}\nspring.config.import=latchkey:vault@secret/db");
    assertThat(shop.ok("check"))
        .contains("vault@secret/db#password: exists", "skipped  decrypting", "No problems");

    shop.configure(
        keysets
            + """
            a=${vault@secret/db#user}
            b=${vault@secret/app?generate=32#pepper}
            c=${vault@secret/db?version=1#password}
            """);
    assertThat(shop.fails("check"))
        .contains("`latchkey secret put secret/db user", "| latchkey secret put secret/app pepper")
        .contains("keeps no versions", "Problems: 3")
        .doesNotContain("Vault");
  }

  @Test
  void refusesAConflictedFileAndLeavesIt() throws IOException {
    String conflicted =
        Files.readString(Files.writeString(shop.sealed(), "<<<<<<< HEAD\n", APPEND));

    assertThat(shop.fails("check")).containsIgnoringCase("line 3");
    assertThat(shop.put("secret/db user", "alice").code()).isOne();
    assertThat(shop.sealed()).hasContent(conflicted);
  }

  @Test
  void checkRefusesWhatStartupRefuses() throws IOException {
    String key = Files.readString(home.resolve("first.key"));
    shop.configure("latchkey.vault.uri=https://vault.example.org");
    assertThat(shop.fails("check")).contains("secret copy --from sealed --to vault");
    shop.configure("latchkey.master-key=" + key);
    assertThat(shop.fails("check")).contains("must not be a property");
    shop.configure("latchkey.master-key-file=" + key);
    assertThat(shop.fails("check")).contains("instead of a path");
    shop.configure("");
    shop.useKey("mistyped.key");
    assertThat(shop.fails("check")).contains("mistyped.key does not exist");
  }

  @Test
  void printsNoPolicyOfVault() {
    assertThat(shop.ok("policy")).contains("need no policy").hasLineCount(1);

    shop.configure(KEYSETS + REFERENCE);
    assertThat(shop.ok("policy")).startsWith("GRANT SELECT, INSERT, UPDATE").hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"prod.sealed", "secrets.properties", "secrets.env", "secrets.txt"})
  void auditIsQuietOnASealedFileWithAnyName(String name) throws IOException {
    shop.files.resource(name, Files.readString(shop.sealed()));

    assertThat(shop.ok("audit --fail-on-findings")).doesNotContain(name);
  }

  @ParameterizedTest
  @CsvSource({
    "prod.key, ''",
    ".env, LATCHKEY_MASTER_KEY=",
    "notes.md, 'Use '",
    "compose.yml, 'x: '"
  })
  void auditFindsAMasterKey(String file, String before) throws IOException {
    shop.files.file(file, before + Files.readString(home.resolve("first.key")));

    assertThat(shop.fails("audit --fail-on-findings")).contains(file, "master key of Latchkey");
  }
}
