package dev.latchkey.command.release;

import dev.latchkey.command.Run;
import dev.latchkey.command.internal.Launcher;
import dev.latchkey.sealed.internal.MasterKeys;
import dev.latchkey.sealed.internal.SealedFile;
import dev.latchkey.test.BaoServer;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/** Takes a project through the first commands, and describes each result as one line. */
record FirstDay(Path home, BaoServer server, String kv, String transit) {

  /** Commands to type, and the lines of a policy. */
  private static final Pattern PRINTED =
      Pattern.compile(
          "(?m)(?<=`)(?:latchkey|vault) [^`]+(?=`)|(?<=^ {4})(?:latchkey|vault) .*|^path \"[^}]*}|<include>.*");

  /** Leaves no file and no secret behind, so that the next version runs with the same names. */
  Set<String> results(SeededProject project, LoadedCommand command) throws Exception {
    project.writeTo(
        directory(),
        server.uri(),
        List.of(
            "latchkey.store.vault.mount=" + kv, "latchkey.store.vault.transit-mount=" + transit));
    List<Path> ofModules = SeededModules.of(project).writeAround(directory(), project, kv);
    String init =
        "init --used-before no --apply "
            + (project.store() == SeededProject.Store.SEALED
                ? "--no-server"
                : "--vault " + server.uri());
    List<String> results = new ArrayList<>();
    run(command, init, "prod", project, results);
    run(command, init, "staging", project, results);
    for (String each : List.of("migrate --apply", "policy", "check")) {
      run(command, each, "prod", project, results);
    }
    for (String profile : SeededProject.PROFILES) {
      properties(profile)
          .forEach(
              (name, value) ->
                  results.add("property of %s: %s=%s".formatted(profile, name, value)));
    }
    Files.readAllLines(directory().resolve(project.buildFile()))
        .forEach(it -> results.add("build: " + withoutVersion(it)));
    for (Path each : ofModules) {
      results.add("file %s: %s".formatted(home.relativize(each), Files.readString(each)));
    }
    takeFromVault("", results);
    readSealedFile("prod", results);
    readSealedFile("staging", results);
    FileSystemUtils.deleteRecursively(home);
    return results.stream()
        .map(
            it ->
                it.replace(kv + "/", "secret/")
                    .replace(" " + Launcher.line(List.of("--project", directory().toString())), "")
                    .replaceAll("\\s+", " "))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void run(
      LoadedCommand command,
      String line,
      String profile,
      SeededProject project,
      List<String> results)
      throws ReflectiveOperationException {
    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
    words.addAll(List.of("--profiles", profile, "--project", directory().toString()));
    Map<String, String> variables =
        new HashMap<>(Map.of("HOME", home.toString(), "USERPROFILE", home.toString()));
    if (project.store() != SeededProject.Store.SEALED) {
      variables.putAll(
          line.equals("check")
              ? Map.of(
                  "LATCHKEY_VAULT_AUTHENTICATION",
                  "token",
                  "LATCHKEY_VAULT_TOKEN",
                  server.rootToken())
              : Map.of("VAULT_ADDR", server.uri().toString(), "VAULT_TOKEN", server.rootToken()));
    }
    Run run = command.run(variables, words);
    String step = words.get(0) + " " + profile;
    results.add(step + " exits with " + run.code());
    PRINTED
        .matcher(run.out() + run.err())
        .results()
        .forEach(it -> results.add(step + " prints: " + it.group()));
  }

  private static String withoutVersion(String line) {
    return line.replaceAll(
        "(latchkey-spring-boot-starter(?:</artifactId>)?)(?::[\\w.-]+|<version>.*?</version>)",
        "$1");
  }

  /** The effective properties, as Spring Boot's own loader reads them. */
  private Map<String, Object> properties(String profile) throws IOException {
    ConfigurableEnvironment environment = new AbstractEnvironment() {};
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {resources().toUri().toURL()}, getClass().getClassLoader())) {
      ConfigDataEnvironmentPostProcessor.applyTo(
          environment, new DefaultResourceLoader(loader), null, profile);
    }
    Map<String, Object> values = new HashMap<>();
    for (PropertySource<?> each : environment.getPropertySources()) {
      if (each instanceof OriginTrackedMapPropertySource file) {
        file.getSource().forEach(values::putIfAbsent);
      }
    }
    return values;
  }

  private void takeFromVault(String folder, List<String> results) {
    String list = kv + "/metadata/" + folder + "?list=true";
    if (server.exchange(server.rootToken(), "GET", list, null).statusCode() == 404) {
      return;
    }
    for (JsonNode key : server.get(list).at("/data/keys")) {
      String path = folder + key.asString();
      if (path.endsWith("/")) {
        takeFromVault(path, results);
      } else {
        server
            .get(kv + "/data/" + path)
            .at("/data/data")
            .properties()
            .forEach(
                it ->
                    results.add(
                        "secret in Vault: %s#%s=%s".formatted(path, it.getKey(), it.getValue())));
        server.delete(kv + "/metadata/" + path);
      }
    }
  }

  private void readSealedFile(String profile, List<String> results) throws IOException {
    Path file = resources().resolve(profile + ".sealed");
    if (Files.exists(file)) {
      Path key = home.resolve(properties(profile).get("latchkey.owner") + ".key");
      MasterKeys keys = MasterKeys.parse(Files.readString(key), profile);
      SealedFile.read(file)
          .openAll(keys)
          .forEach(
              (path, fields) ->
                  fields.forEach(
                      (name, value) ->
                          results.add(
                              "secret in %s.sealed: %s#%s=%s"
                                  .formatted(profile, path, name, value))));
    }
  }

  private Path directory() {
    return home.resolve("shop");
  }

  private Path resources() {
    return directory().resolve("src/main/resources");
  }
}
