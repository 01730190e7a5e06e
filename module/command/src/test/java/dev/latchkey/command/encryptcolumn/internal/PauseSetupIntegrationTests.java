package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.club.Club;
import dev.latchkey.command.Run;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.MySqlServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code --with-pause} adds to the statements: properties, and the table of the keysets. */
class PauseSetupIntegrationTests extends ClubProject {

  private static final String FILE = "db/migration/V1__encrypt.sql";

  private static final List<String> PROPERTIES =
      List.of(
          "latchkey.keysets.customers.template=AES256_GCM",
          "latchkey.keysets.customers.reencrypt=after-rotation",
          "latchkey.keysets.index.template=HMAC_SHA256_PRF",
          "latchkey.fields.plaintext.club_member.email=accept");

  @Test
  void printsThePropertiesAndWritesThemOnceOnRequest() throws IOException {
    usePostgres();
    createMembers();
    List<String> before = properties();

    assertThat(pause().out()).containsSubsequence(PROPERTIES);
    assertThat(properties()).isEqualTo(before);

    assertThat(added()).containsExactlyInAnyOrderElementsOf(PROPERTIES);
    assertThat(added()).isEmpty();
  }

  @Test
  void writesYamlAlsoForTestsThatHideTheMainFile() throws IOException {
    usePostgres();
    createMembers();
    Path main = write("src/main/resources/application.yml", "server:\r\n  port: 80");
    Path test =
        write(
            "src/test/resources/application.yml",
            "latchkey.keysets.index.template: HMAC_SHA512_PRF\n");

    assertThat(added()).isEmpty();

    assertThat(main).content().contains("email: accept", "HMAC_SHA256_PRF");
    assertThat(test)
        .content()
        .contains("email: accept", "HMAC_SHA512_PRF")
        .doesNotContain("SHA256");
    assertThat(pause().out()).doesNotContain("Add these properties");
  }

  @Test
  void replacesNoKeysetAndNoMode() throws IOException {
    usePostgres();
    createMembers("latchkey.keysets.customers.template=AES128_GCM");
    setMode("write");

    assertThat(added()).containsExactly(PROPERTIES.get(2));
  }

  @Test
  void writesNoModeWhileTheMigrationIsHeldBack() throws IOException {
    usePostgres();
    createMembers();
    jdbc.execute("create view addresses as select email from club_member");

    assertThat(added()).containsExactlyInAnyOrderElementsOf(PROPERTIES.subList(0, 3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"'forged'"})
  void givesOnlyTheNewColumnTheModeAccept(String secondAddress) throws IOException {
    usePostgres();
    compile(Club.Guest.class);
    jdbc.execute(
        "create table club_guest (id int primary key, login text, login_index bytea, address text, phone text)");
    jdbc.execute("create index on club_guest (login_index)");
    jdbc.execute("insert into club_guest (id, address) values (1, 'a'), (2, 'b')");
    assertThat(Run.in(project, "encrypt-column", "--apply").out()).contains("Encrypted 2");
    jdbc.execute(
        "update club_guest set phone = '1', address = %s where id = 2".formatted(secondAddress));
    append("latchkey.store.type=memory"); // as without the master key

    assertThat(pause().out()).doesNotContain("address=accept", "login=accept");
    assertThat(added()).containsExactly("latchkey.fields.plaintext.club_guest.phone=accept");
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"address", "null"})
  void givesOnlyTheNewColumnTheModeAcceptInFurtherCases(String secondAddress) throws IOException {
    givesOnlyTheNewColumnTheModeAccept(secondAddress);
  }

  @Test
  void writesThePlaceOfTheFirstKeysOnlyForANewEnvironment() throws IOException {
    usePostgres();
    createMembers();
    String store = "latchkey.store.type=jdbc\nlatchkey.kms.type=master-key\nlatchkey.owner=club\n";
    Path prod = write("application-prod.properties", store);
    String line = "latchkey.store.create-keys-at=jdbc:latchkey_keysets/club";

    assertThat(pause("--profiles=prod").out()).contains("will not start yet", line);
    jdbc.execute("insert into club_member values (2, 'lk:%s')".formatted("A".repeat(48)));
    assertThat(pause("--profiles=prod", "--write-properties").out()).contains(line);
    assertThat(prod).hasContent(store);

    jdbc.execute("delete from club_member where id = 2");
    pause("--profiles=prod", "--write-properties");
    assertThat(prod).content().contains(line);
    assertThat(pause("--profiles=prod").out()).doesNotContain(line);

    write("application-prod.properties", store + line + "-before");
    assertThat(pause("--profiles=prod", "--write-properties").out()).contains("will not start yet");
    assertThat(prod).hasContent(store + line + "-before");
  }

  @Test
  void createsTheTableOfTheKeysetsOnPostgres() throws IOException {
    usePostgres();
    createsTheTableOnce();
  }

  @Test
  void createsTheTableOfTheKeysetsOnMariaDb() throws IOException {
    use(MariaDbServer.shared().url(), "");
    createsTheTableOnce();
  }

  @Tag("mysql")
  @Test
  void createsTheTableOfTheKeysetsOnMySql() throws IOException {
    use(MySqlServer.shared().url(), "");
    createsTheTableOnce();
  }

  private void createsTheTableOnce() throws IOException {
    createMembers(
        "latchkey.store.type=jdbc",
        "latchkey.kms.type=master-key",
        "latchkey.store.jdbc.table=club_keys",
        "latchkey.store.create-keys-at=jdbc:club_keys/shop");

    pause("--migration", FILE);
    assertThat(pause().out()).contains(FILE + " creates it").doesNotContain("CREATE TABLE");
    migrate();

    assertThat(jdbc.queryForList("select name from club_keys", String.class))
        .containsExactly("latchkey");
    Files.delete(project.resolve(FILE));
    assertThat(pause().out()).doesNotContain("club_keys", "--latchkey.keyset=index");

    jdbc.execute("drop table club_keys");
    assertThat(pause().out())
        .contains("CREATE TABLE club_keys", "restore it instead")
        .doesNotContain("alter table");
    append("latchkey.store.jdbc.initialize-schema=always");
    assertThat(pause().out()).doesNotContain("CREATE TABLE");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--decrypt", "--with-pause --apply"})
  void writesPropertiesOnlyBeforeAPause(String options) {
    assertThat(
            Run.in(project, ("encrypt-column --write-properties " + options).split(" ", -1)).err())
        .contains("--write-properties needs --with-pause");
  }

  /** Leaves the project without keysets, apart from those in the given lines. */
  private void createMembers(String... lines) throws IOException {
    compile(Club.Member.class);
    jdbc.execute(MEMBERS);
    jdbc.execute("insert into club_member values (1, 'a')");
    Files.write(
        project.resolve("application.properties"),
        properties().stream().filter(each -> !each.startsWith("latchkey.keysets")).toList());
    append(lines);
  }

  private void append(String... lines) throws IOException {
    Files.write(
        project.resolve("application.properties"), List.of(lines), StandardOpenOption.APPEND);
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(project.resolve(name).getParent());
    return Files.writeString(project.resolve(name), text);
  }

  private List<String> added() throws IOException {
    List<String> before = properties();
    pause("--write-properties");
    assertThat(properties()).containsSubsequence(before);
    List<String> added = new ArrayList<>(properties());
    before.forEach(added::remove);
    return added.stream().filter(each -> !each.isEmpty()).toList();
  }

  private List<String> properties() throws IOException {
    return Files.readAllLines(project.resolve("application.properties"));
  }

  private Run pause(String... options) {
    Run run =
        Run.in(
            project,
            Stream.concat(Stream.of("encrypt-column", "--with-pause"), Stream.of(options))
                .toArray(String[]::new));
    assertThat(run.err()).isEmpty();
    return run;
  }
}
