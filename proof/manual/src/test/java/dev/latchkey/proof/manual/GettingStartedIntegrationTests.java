package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.proof.manual.Page.Block;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Follows the page "Getting started" block by block, and compares each output that it shows. */
@Timeout(300)
class GettingStartedIntegrationTests {

  private static final String PASSWORD = "Tq7vKp2mXw9zLr4d";

  private static final String GOAL = "mvn -q dev.latchkey:latchkey-maven-plugin:0.1.0-SNAPSHOT:";

  private static final String RUN = "mvn spring-boot:run \"-Dspring-boot.run.profiles=";

  /** What differs between two runs: an omission, a ciphertext, a month, and any number. */
  private static final Pattern VARYING =
      Pattern.compile(
          "…|(?<=lk:)[\\w+/=]+|(?<=\\d )[A-Z][a-z]{2}(?= \\d)|\\d{2,}|(?<= )\\d(?= [A-Z])");

  private final PostgresServer postgres = PostgresServer.shared();

  @Test
  void everyStepPrintsWhatThePageShows(@TempDir Path home) throws Exception {
    postgres.execute("create user shop password '%s'".formatted(PASSWORD));
    postgres.execute("create schema authorization shop");
    try (Shop shop = new Shop(home);
        Connection connection = postgres.connect("shop", PASSWORD)) {
      JdbcClient database = JdbcClient.create(new SingleConnectionDataSource(connection, true));
      database.sql("create table customer (id bigint primary key, name text, iban text)").update();
      database.sql("insert into customer values (1, 'Alice', 'DE02120300000000202051')").update();

      Page page = Page.of("start/getting-started.md");
      // The last example has no step of its own, so it starts with the application.
      Sources.write(shop.project, "Accounts", page.section("Encrypt without JPA").first("java"));
      List<Block> blocks = page.blocks();
      for (int i = 0; i < blocks.size(); i++) {
        Block block = blocks.get(i);
        switch (block.language()) {
          case "properties" -> addProperties(shop, block.text());
          case "java" -> Sources.write(shop.project, "Block" + i, block.text());
          case "xml" -> shop.append("pom.xml", Shop.pom(block.text()));
          case "groovy" -> assertThat(block.text()).contains(coordinates(page.first("xml")));
          case "sh" -> assertShows(blocks.get(++i), run(shop, block.text().strip()), shop);
          case "sql" -> awaitRow(database, block, blocks.get(++i), shop);
          default -> throw new AssertionError("No step leads to " + block);
        }
      }

      assertThat(shop.project.resolve("src/main/resources/application.properties"))
          .content()
          .doesNotContain(PASSWORD);
      assertThat(Files.readString(shop.home.resolve("log")))
          .doesNotContain(PASSWORD, "ERROR")
          .containsOnlyOnce("for development");
    }
  }

  /** Returns Maven's dependencies as Gradle writes them. */
  private static List<String> coordinates(String xml) {
    return Pattern.compile("<groupId>(.+)</.+\\s+<artifactId>(.+)</.+\\s+<version>(.+)</")
        .matcher(xml)
        .results()
        .map(each -> String.join(":", each.group(1), each.group(2), each.group(3)))
        .toList();
  }

  /** The first line is a comment with the name of the file. */
  private void addProperties(Shop shop, String block) throws IOException {
    String[] parts = block.split("\n", 2);
    shop.append(
        parts[0].substring("# ".length()),
        parts[1].replace("jdbc:postgresql://localhost/shop", postgres.url()));
  }

  private static String run(Shop shop, String command) throws Exception {
    if (command.startsWith(RUN)) {
      return shop.start(command.substring(RUN.length()).replace("\"", ""));
    }
    if (command.startsWith(GOAL)) {
      List<String> words =
          Stream.of(command.substring(GOAL.length()).replace("\"", "").split(" ", -1))
              .map(word -> word.replace("-Dapply", "--apply"))
              .toList();
      return shop.latchkey(
          words.stream().filter(word -> word.startsWith("-D")).toList(),
          Stream.concat(
                  words.stream().filter(word -> !word.startsWith("-D")),
                  Stream.of("--class-path", System.getProperty("java.class.path"))) // as each goal
              .toList());
    }
    assertThat(command).startsWith("curl ").contains(" localhost:8080/");
    return shop.outputOf(
        new ProcessBuilder("sh", "-c", command.replace(":8080/", ":" + shop.port + "/")));
  }

  /** Re-encryption runs in the background. */
  private static void awaitRow(JdbcClient database, Block query, Block shown, Shop shop) {
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .pollInSameThread()
        .untilAsserted(
            () ->
                assertShows(shown, database.sql(query.text()).query(String.class).single(), shop));
  }

  /** The output contains the lines of the block, in their order. */
  private static void assertShows(Block shown, String output, Shop shop) {
    String lines =
        shown
            .text()
            .lines()
            .map(line -> Stream.of(VARYING.split(line, -1)).map(Pattern::quote))
            .map(parts -> parts.collect(Collectors.joining("[^\\n]+")))
            .collect(Collectors.joining(".*?"));
    assertThat(output.replace(shop.home.toString(), "/home/alice"))
        .containsPattern(Pattern.compile(lines, Pattern.DOTALL));
  }
}
