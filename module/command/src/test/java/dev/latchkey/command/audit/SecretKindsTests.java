package dev.latchkey.command.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.internal.rule.PropertyMetadata;
import dev.latchkey.command.internal.rule.SecretRules;
import dev.latchkey.command.internal.scan.Hit;
import dev.latchkey.command.internal.scan.Scan;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.io.ClassPathResource;

class SecretKindsTests {

  @TempDir private Path project;

  static List<Arguments> lines() throws IOException {
    List<Arguments> lines = new ArrayList<>();
    String file = "";
    String text =
        new ClassPathResource("lines.txt", SecretKindsTests.class).getContentAsString(UTF_8);
    for (String line : text.lines().filter(each -> !each.startsWith("#")).toList()) {
      if (line.startsWith("=== ")) {
        file = line.substring(4);
      } else {
        lines.add(Arguments.of(file, line.substring(0, 1), line.substring(2).replace('¶', '\n')));
      }
    }
    return lines;
  }

  @ParameterizedTest
  @MethodSource("lines")
  void tellsSecretsFromExamplesAndOtherValues(String file, String expected, String text)
      throws IOException {
    Scan scan = scan(file, text.getBytes(UTF_8));

    assertThat("+".repeat(scan.hits().size()) + "?".repeat(scan.examples().size()))
        .as("%s: %s", file, text)
        .isEqualTo(expected.replace("-", ""));
  }

  @ParameterizedTest
  @CsvSource({
    ".env, DB_PASSWORD=Zk48qLp2",
    "application.yml, DB_PASSWORD: Zk48qLp2",
    "application.properties, DB_PASSWORD=Zk48qLp2",
    "start.ps1, $DB_PASSWORD = 'Zk48qLp2'",
    "a.json, {\"DB_PASSWORD\": \"Zk48qLp2\"}",
    "a.xml, <DB_PASSWORD>Zk48qLp2</DB_PASSWORD>"
  })
  void readsUtf8AndMarkedUtf16(String file, String line) throws IOException {
    for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
      for (String mark : charset.equals("UTF-8") ? List.of("", "\uFEFF") : List.of("\uFEFF")) {
        Scan scan = scan(file, (mark + line + "\r\n").getBytes(Charset.forName(charset)));

        assertThat(scan.hits()).as(charset).hasToString("[" + file + ":1 DB_PASSWORD]");
        assertThat(scan.hits().get(0).secret()).isEqualTo("Zk48qLp2");
      }
    }
  }

  @Test
  void takesAnExampleForASecretIfTheProjectCreatesAServerWithIt() throws IOException {
    byte[] client = "db.password=changeme\nmail.password=replace-me".getBytes(UTF_8);
    assertThat(scan("application.properties", client).hits()).isEmpty();

    assertThat(
            scan("compose.yaml", "environment: [MYSQL_PASSWORD=changeme]".getBytes(UTF_8)).hits())
        .hasToString("[application.properties:1 db.password, compose.yaml:1 MYSQL_PASSWORD]");
  }

  @Test
  void notesYamlThatSpringBootCannotDecode() throws IOException {
    Scan scan =
        scan("application.yml", "# 数据库\npassword: Zk48qLp2".getBytes(Charset.forName("GBK")));

    assertThat(scan.hits()).hasToString("[application.yml:2 password]");
    assertThat(scan.notes()).containsEntry("application.yml", "not UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "signing.pem | ~~ | ~\n~ | ~~",
        "id_ed25519 | ~~ | ~\r\n~ | ~~",
        "signing.pem.example | ~~ | ~\n~ | ~~",
        "account.json | {\"private_key\": \" | \\n | \"}",
        "Keys.java | String pem = \" | ~\\n\"\n + \"~ | \";",
        ".env | PEM=\" | ~\n~ | \"",
        "application.yml | ~# ~ | ~\n# ~ | ~~"
      })
  void findsPrivateKeyOnceInAnyFile(String file, String before, String between, String after)
      throws IOException, GeneralSecurityException {
    byte[] key =
        KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    String body = Base64.getEncoder().encodeToString(key);
    String pem =
        String.join(between, "-----BEGIN PRIVATE KEY-----", body, "-----END PRIVATE KEY-----");

    assertThat(scan(file, (before + pem + after).getBytes(UTF_8)).hits())
        .singleElement()
        .satisfies(hit -> assertThat(hit.found().why()).isEqualTo("private key in PEM format"));
  }

  @Test
  void findsKeyStoresByNameOrContent() throws IOException {
    byte[] jks = {(byte) 0xFE, (byte) 0xED, (byte) 0xFE, (byte) 0xED, 0, 0, 0, 2};
    Files.write(project.resolve("server"), jks);
    Files.write(project.resolve("truststore.jks"), jks);

    Scan scan = scan("shop.p12", new byte[] {0x30, 1});

    assertThat(scan.hits()).hasToString("[server:1 (file), shop.p12:1 (file)]");
    assertThat(scan.examples()).hasToString("[truststore.jks:1 (file)]");
  }

  @Test
  void findsPrivateKeysInDerAndBase64ButNoPublicOnes() throws Exception {
    KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
    Files.write(project.resolve("private.der"), pair.getPrivate().getEncoded());
    Files.write(project.resolve("public.der"), pair.getPublic().getEncoded());
    Files.write(project.resolve("slides.key"), new byte[] {'P', 'K', 3, 4, 20, 0, 0, 0, 0, 0, 12});
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (OutputStream out = Files.newOutputStream(project.resolve("server.cert"))) {
      store.store(out, "tiger".toCharArray());
    }
    String pem =
        "-----BEGIN PRIVATE KEY-----\n"
            + Base64.getEncoder().encodeToString(pair.getPrivate().getEncoded());

    assertThat(scan("key.b64", Base64.getMimeEncoder().encode(pem.getBytes(UTF_8))).hits())
        .hasToString("[key.b64:1 (text), private.der:1 (file), server.cert:1 (file)]");
  }

  @Test
  void neverNamesASecretByAnother() throws IOException {
    String token = "ghp_" + "a1B2".repeat(9);

    Scan scan = scan("A.java", "of(\"%s\", \"%<s\")".formatted(token).getBytes(UTF_8));

    assertThat(scan.hits()).hasToString("[A.java:1 of, A.java:1 (text)]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "A.java | '/* \"' | '*/ String password = \"tiger\";'",
        "a.yml | a | ': b\npassword: tiger'",
        "a.yml | '[' | '\npassword: tiger'",
        "a.json | '[' | '\n\"password\": \"tiger\"'",
        "a.xml | '<a ' | '<password>tiger</password>'",
        "a.sh | 'a=\"' | '\nPASSWORD=tiger'",
        "a.sh | 'a \\\n' | '\nPASSWORD=tiger'",
        "a.sh | ' -Aa ' | '\nPASSWORD=tiger'",
        "a.sh | ' #a' | '\nPASSWORD=tiger'",
        "a.properties | '${a:' | '\npassword=tiger'",
        ".env | a. | '\nPASSWORD=tiger'",
        ".env | /a | '\nPASSWORD=tiger'",
        ".env | ab1 | '\nPASSWORD=tiger'",
        ".env | 'a ' | '\nPASSWORD=tiger'"
      })
  void findsSecretAfterLongRepetitiveText(String file, String part, String end) throws IOException {
    String start = file.equals(".env") ? "LONG=" : "";

    Scan scan = scan(file, (start + part.repeat(50_000) + end).getBytes(UTF_8));

    assertThat(scan.hits()).map(Hit::secret).containsExactly("tiger");
  }

  @Test
  void findsThousandsOfSecretsInOneFile() throws IOException {
    String text =
        IntStream.range(0, 5000)
            .mapToObj("a%d.password: tiger-%<d\n"::formatted)
            .collect(Collectors.joining());

    assertThat(scan("a.yml", text.getBytes(UTF_8)).hits())
        .hasSize(5000)
        .last()
        .hasToString("a.yml:5000 a4999.password");
  }

  private Scan scan(String name, byte[] content) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    Files.write(file, content);
    return Scan.of(project, false, new SecretRules(PropertyMetadata.on(project, "classes")));
  }
}
