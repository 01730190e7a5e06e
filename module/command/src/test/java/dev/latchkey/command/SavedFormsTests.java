package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.build.PomXml;
import dev.latchkey.command.internal.edit.ChangedFile;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.command.internal.file.TextFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads and rewrites a project's files in the forms in which editors and shells save them. */
class SavedFormsTests {

  private static final Map<String, String> FILES =
      Map.of(
          "application.properties", "db.password=Zk48qLp2-ä1\r\n# Größe\r\n",
          "application.yml", "# Größe\r\ndb.password: Zk48qLp2-ä2\r\n",
          ".env", "DB_PASSWORD=Zk48qLp2-ä3\n",
          "db_password", "Zk48qLp2-x4\r\n",
          // .NET declares UTF-16, whatever it writes
          "settings.xml",
              "<?xml version='1.0' encoding='utf-16'?><a><password>Zk48qLp2-ä5</password></a>");

  @TempDir private Path project;

  @ParameterizedTest
  @CsvSource({
    "UTF-8, false, findings",
    "UTF-8, true, findings",
    "UTF-16LE, true, findings",
    "UTF-16BE, true, findings",
    "windows-1252, false, findings",
    "UTF-16LE, false, skipped",
    "UTF-16BE, false, skipped",
    "UTF-32LE, true, skipped",
    "UTF-32BE, true, skipped",
    "UTF-32LE, false, skipped"
  })
  void auditFindsEachSecretOrNamesItsFile(Charset charset, boolean hasMark, String result)
      throws IOException {
    for (Map.Entry<String, String> file : FILES.entrySet()) {
      save(file.getKey(), file.getValue(), charset, hasMark);
    }
    Files.writeString(project.resolve("logo.png"), "\u0089PNG\r\n\u001a\n\0\0\0\rIHDR", ISO_8859_1);

    JsonNode report = audit();

    JsonNode skipped = report.findValue("skipped");
    if (result.equals("findings")) {
      assertThat(report.get("findings").findValuesAsString("file"))
          .containsExactlyInAnyOrderElementsOf(FILES.keySet());
      assertThat(skipped).isEmpty();
    } else {
      assertThat(skipped.propertyNames()).containsExactlyInAnyOrderElementsOf(FILES.keySet());
      assertThat(Run.in(project, "audit").out()).contains(FILES.keySet()).contains("iconv");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "application.properties, a=ä, ISO-8859-1, false",
    "application.properties, a=ä, UTF-8, true",
    "application.properties, a=密码, GBK, false",
    "application.yml, a: ä \uFFFD, UTF-8, false",
    "application.yml, a: ä, UTF-16LE, true",
    "build.gradle, // ä, UTF-8, true",
    "pom.xml, <a>ä</a>, UTF-8, false",
    "pom.xml, <a>ä</a>, UTF-8, true",
    "pom.xml, <a>ä</a>, UTF-16LE, true",
    "pom.xml, <?xml version='1.0' encoding='UTF-16'?><a>ä</a>, UTF-16BE, true",
    "pom.xml, <?xml version='1.0' encoding='UTF-16'?><a>ä</a>, UTF-16LE, true",
    "pom.xml, <?xml version='1.0' encoding='iso-8859-1'?><a>ä</a>, ISO-8859-1, false",
    "pom.xml, <?xml version='1.0' encoding='Cp1252'?><a>€</a>, windows-1252, false",
    "pom.xml, <?xml version='1.0' encoding='GBK'?><a>密码</a>, GBK, false"
  })
  void editKeepsAllOtherBytes(String name, String text, Charset charset, boolean hasMark)
      throws IOException {
    Path file = save(name, text + "\r\nold\r\n", charset, hasMark);

    edit(file);

    assertThat(file).hasSameBinaryContentAs(save("twin", text + "\r\nnew\r\n", charset, hasMark));
  }

  @ParameterizedTest
  @CsvSource({
    "build.gradle, // ä, ISO-8859-1",
    "pom.xml, <a>ä</a>, ISO-8859-1",
    "pom.xml, <?xml version='1.0' encoding='UTF-8'?><a>ä</a>, ISO-8859-1",
    "application.properties, a=b, UTF-16LE"
  })
  void refusesAnEditThatWouldDamageTheFile(String name, String text, Charset charset)
      throws IOException {
    Path file = save(name, text + "\nold", charset, false);

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> edit(file))
        .withMessageStartingWith(name + " is not UTF-8 text")
        .satisfies(ex -> assertThat(ex.action()).contains("iconv"));
    assertThat(file).hasSameBinaryContentAs(save("twin", text + "\nold", charset, false));
  }

  @Test
  void findsOnlyTheCommittedSecretsOfAnEightBitFileInTheHistory() throws Exception {
    save(".env", "A_PASSWORD=Zk4ä8qLü2x\nB_PASSWORD=${B}\n", ISO_8859_1, false);
    git("init", "-q");
    git("add", "-f", ".");
    git("-c", "user.name=a", "-c", "user.email=a@b.example", "commit", "-qm", "a");
    save(".env", "A_PASSWORD=Zk4ä8qLü2x\nB_PASSWORD=ä7Tq2x\n", ISO_8859_1, false);

    assertThat(Run.in(project, "audit").out())
        .containsPattern(".env:1 .*; committed to Git\\R")
        .containsPattern(".env:2 .*named like a secret\\R");
  }

  @ParameterizedTest
  @CsvSource({"UTF-16LE, false", "UTF-16BE, false", "UTF-32LE, true", "UTF-32BE, true"})
  void auditNamesAWideTextThatBeginsWithOtherLetters(Charset charset, boolean hasMark)
      throws IOException {
    save("notes.txt", "Пароли\npassword=Zk48qLp2", charset, hasMark);
    save("keys.txt", "Größe: password=Zk48qLp2\r\n", charset, hasMark);
    Files.write(
        save("log.txt", "A note in UTF-8\n", UTF_8, false),
        "password=Zk48qLp2\r\n".getBytes(charset),
        APPEND);
    Files.write(
        save(".DS_Store", "\0\0\0\1Bud1\0\0", UTF_8, false),
        "application.yml\1".getBytes(charset),
        APPEND);

    assertThat(audit().findValue("skipped").propertyNames())
        .containsExactlyInAnyOrder("notes.txt", "keys.txt", "log.txt");
  }

  @ParameterizedTest
  @CsvSource({
    ".env, DB_PASSWORD=<contraseña>, windows-1252, 0",
    ".env, DB_PASSWORD=[Passwort für Kunden], windows-1252, 0",
    ".env, DB_PASSWORD=пароль2019, windows-1251, 1",
    "A.java, 'String password = \"пароль2019\";', windows-1251, 1"
  })
  void auditJudgesAnEightBitFileLikeItsTwinInUtf8(
      String name, String line, Charset charset, int findings) throws IOException {
    for (Charset each : List.of(UTF_8, charset)) {
      save(name, line + "\n", each, false);

      assertThat(audit().get("findings")).as(each.name()).hasSize(findings);
    }
  }

  @Test
  void baselineAcceptsANameFromAnEightBitFile() throws IOException {
    save("a.yml", "büro.password: Zk48qLp2\nlager.password: 7Tq2xWm9\n", ISO_8859_1, false);
    save(".latchkey-baseline", "a.yml büro.password\n", UTF_8, false);

    assertThat(Run.in(project, "audit").out()).contains("a.yml:2").doesNotContain("a.yml:1");
  }

  @Test
  void refusesASecretWithNulOnStandardInput() throws IOException {
    save(
        "application.properties",
        "spring.application.name=shop\nlatchkey.store.file.directory=%s\nlatchkey.store.file.key=%s\n"
            .formatted(project.resolve("store"), project.resolve("key"))
            .replace('\\', '/'),
        UTF_8,
        false);
    InputStream original = System.in;
    try {
      System.setIn(new ByteArrayInputStream("Zk48\0qLp2\n".getBytes(UTF_8)));

      assertThat(Run.in(project, "secret", "put", "secret/main", "a", "--store", "file").err())
          .contains("The standard input is not UTF-8 text: it has NUL bytes");
    } finally {
      System.setIn(original);
    }
  }

  private JsonNode audit() {
    return JsonMapper.shared().readTree(Run.in(project, "audit", "--format=JSON").out());
  }

  private void git(String... arguments) throws Exception {
    ProcessBuilder git = new ProcessBuilder("git").directory(project.toFile());
    git.command().addAll(List.of(arguments));
    assertThat(git.start().waitFor()).isZero();
  }

  private static void edit(Path path) throws IOException {
    String name = path.getFileName().toString();
    TextFile file = name.equals("pom.xml") ? PomXml.open(path, name) : TextFile.read(path, name);
    ChangedFile changed = new ChangedFile(file, file.text().replace("old", "new"), List.of());
    Changes.allOrNone(changes -> changes.write(List.of(changed)));
  }

  private Path save(String name, String text, Charset charset, boolean hasMark) throws IOException {
    return Files.writeString(project.resolve(name), hasMark ? "\uFEFF" + text : text, charset);
  }
}
