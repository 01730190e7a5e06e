package dev.latchkey.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.latchkey.LatchkeyException;
import dev.latchkey.command.LatchkeyCommand;
import dev.latchkey.test.BaoServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.vault.VaultException;

/** Compares an application before and after {@code migrate}, with its printed lines added. */
final class MigratedImportsTests {

  private static final List<String> PATHS =
      List.of("application", "application/prod", "shop", "shop/prod", "prod/named", "shop-eu");
  private static final String FAILS = "fails";

  private final BaoServer server = BaoServer.shared();
  private final String mount = server.mountKv(2);

  @TempDir private Path project;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          optional:vault://KV/shop,vault://KV/absent | fail-fast=true | '' | false
          vault://                                   | fail-fast=true | '' | true
          """)
  void readsTheSameValuesAndNeverStartsWithoutThem(
      String imports, String general, String ofProd, boolean byHand) throws IOException {
    for (String path : PATHS) {
      Map<String, String> fields = new HashMap<>();
      PATHS.forEach(other -> fields.put(shared(path, other), path));
      server.post(mount + "/data/" + path, Map.of("data", fields));
    }
    Files.writeString(project.resolve("more.properties"), shared("shop", "shop") + "=more");
    Files.writeString(
        project.resolve("application-prod.properties"),
        settings("fail-fast=false;kv.backend=unseen") + shared("shop", "shop-eu") + "=file");
    Path file =
        Files.writeString(
            project.resolve("application.properties"),
            "spring.application.name=shop\nspring.config.import=%s\n"
                    .formatted(imports.replace("KV", mount))
                + settings(
                    "uri=${address:%s};token=${login:none};kv.backend=%s;%s"
                        .formatted(server.uri(), mount, general))
                + "#---\nspring.config.activate.on-profile=prod\n"
                + settings(ofProd));
    List<String> before = outcomes(true);
    assertThat(before.get(0)).isNotEqualTo(FAILS).containsPattern("shop|named");

    String output = migrate();
    assertThat(output.contains("not translated")).isEqualTo(byHand);
    if (byHand) {
      String lines =
          output
              .lines()
              .filter(it -> it.startsWith("    "))
              .map(String::strip)
              .collect(Collectors.joining("\n"));
      Files.writeString(
          file, Files.readString(file).replaceAll("(optional:)?vault://[^,\n]*,?", "") + lines);
      assertThat(migrate()).doesNotContain("not translated");
    }

    assertThat(file).content().doesNotContain("vault:/", "spring.cloud.vault.uri");
    // during an outage, only a profile that imports nothing starts
    List<String> healthy = before.subList(0, 2);
    Stream<String> inOutage =
        healthy.stream().map(it -> it.matches("(?:-|more|file| )*") ? it : FAILS);
    assertThat(outcomes(false)).isEqualTo(Stream.concat(healthy.stream(), inOutage).toList());
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          vault://KV/shop                 | ''                                      | ''             | false
          vault://KV/shop                 | ''                                      | fail-fast=true | false
          optional:vault://KV/shop        | enabled=false;failFast=true             | enabled=true   | true
          vault://KV/shop,more.properties | ''                                      | ''             | true
          vault://                        | kv.application-name=prod/named          | ''             | true
          vault://                        | application-name=prod/named,shop        | kv.default-context= | true
          vault://                        | kv.profiles=eu;kv.profile-separator=-   | ''             | true
          """)
  void followsTheOtherSettings(String imports, String general, String ofProd, boolean byHand)
      throws IOException {
    readsTheSameValuesAndNeverStartsWithoutThem(imports, general, ofProd, byHand);
  }

  /** A field that exactly these two paths have, and whose value shows their precedence. */
  private static String shared(String one, String other) {
    return "app.f" + ((1 << PATHS.indexOf(one)) | (1 << PATHS.indexOf(other)));
  }

  private static String settings(String settings) {
    return Stream.of(settings.split(";"))
        .filter(it -> !it.isEmpty())
        .map("spring.cloud.vault.%s\n"::formatted)
        .collect(Collectors.joining());
  }

  private String migrate() {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int code =
        TestPropertyValues.of(
                Map.of(
                    "latchkey.vault.uri",
                    server.uri().toString(),
                    "latchkey.vault.token",
                    server.rootToken()))
            .applyToSystemProperties(
                () ->
                    LatchkeyCommand.run(
                        writer, writer, "migrate", "--apply", "--project", project.toString()));
    assertThat(code).as("%s", output).isZero();
    return output.toString();
  }

  private List<String> outcomes(boolean withSpringCloud) throws IOException {
    HttpServer down =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    down.createContext("/", HttpExchange::close);
    down.start();
    try {
      return Stream.of(server.uri().toString(), "http://127.0.0.1:" + down.getAddress().getPort())
          .flatMap(
              address ->
                  Stream.of("prod", "").map(profile -> outcome(address, profile, withSpringCloud)))
          .toList();
    } finally {
      down.stop(0);
    }
  }

  private String outcome(String address, String profile, boolean withSpringCloud) {
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Object.class)
            .web(WebApplicationType.NONE)
            .bannerMode(Banner.Mode.OFF)
            .run(
                "--spring.config.location=" + project.toUri(),
                "--spring.profiles.active=" + profile,
                "--address=" + address,
                "--login=" + server.rootToken(),
                "--latchkey.enabled=" + !withSpringCloud)) {
      return PATHS.stream()
          .flatMap(one -> PATHS.stream().map(other -> shared(one, other)))
          .map(name -> context.getEnvironment().getProperty(name, "-"))
          .collect(Collectors.joining(" "));
    } catch (VaultException | LatchkeyException ex) {
      return FAILS;
    }
  }
}
