package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.LibraryVersion;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.rule.PropertyMetadata;
import dev.latchkey.command.internal.rule.SecretRules;
import dev.latchkey.command.internal.scan.Scan;
import dev.latchkey.command.migrate.internal.Migration;
import dev.latchkey.command.migrate.internal.Plan;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.secret.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.util.PlaceholderResolutionException;

/**
 * The editors of {@code migrate}. It plans and performs a migration as the command does, but into a
 * store in memory, so that no input can name a server or a directory to write to.
 */
final class MigrateTarget implements Target {

  /** With these, the command would read other files. */
  private static final Pattern NAMES_FILES =
      Pattern.compile("(?:springconfig|springprofiles|latchkey).*");

  private static final Pattern HARMLESS =
      Pattern.compile(
          "spring\\.config\\.activate\\.on-(?:profile|cloud-platform)(?:\\[\\d])?"
              + "|spring\\.profiles\\.(?:active|group\\.\\w+)|latchkey\\.(?:store\\.type|vault\\.uri)");

  /** Maven's filtering, which the command imitates, could turn a name into one of those above. */
  private static final Pattern FILTERED = Pattern.compile("@[\\w.-]+@");

  /** The properties that a migration renames on purpose. */
  private static final Pattern RENAMED =
      Pattern.compile("(?s)(?:spring\\.cloud|latchkey)\\.vault\\..*");

  private final Path directory;
  private final Project project;

  MigrateTarget(Path temporary) throws IOException {
    directory = Files.createDirectories(temporary.resolve("parent/project"));
    // the searches for the root project and for a parent POM stay in the temporary directory
    Files.writeString(directory.resolve("settings.gradle"), "");
    System.setProperty("maven.repo.local", temporary.toString());
    project = ProjectOptions.of(directory);
  }

  @Override
  public Map<String, Parser> parsers() {
    return Map.of(
        "application.properties",
        content ->
            configuration("application.properties", new PropertiesPropertySourceLoader(), content),
        "application.yml",
        content -> configuration("application.yml", new YamlPropertySourceLoader(), content),
        "pom.xml",
        this::pom,
        "build.gradle",
        content -> build("build.gradle", content));
  }

  private boolean configuration(String name, PropertySourceLoader loader, byte[] content)
      throws IOException {
    Optional<List<Map<String, Object>>> before = documents(loader, content);
    if (FILTERED.matcher(new String(content, ISO_8859_1)).find()
        || before.stream().flatMap(List::stream).anyMatch(MigrateTarget::namesFiles)) {
      return false;
    }
    SecretSource store = new MemorySecretSource();
    List<String> output = new ArrayList<>();
    byte[] edited;
    try {
      edited = migrate(name, content, store, output);
    } catch (LatchkeyException refusal) {
      if (before.isEmpty() || isPassword(before.get(), content)) {
        throw refusal;
      }
      return false; // it may name a property, which a mutation can have made of the canary
    }
    assertThat(before).as("what Spring Boot reads").isPresent();
    if (isPassword(before.get(), content)) {
      output.forEach(Canary::refuseIn);
    }
    readsTheSame(before.get(), documents(loader, edited).orElseThrow(), store);
    return !Canary.isIn(new String(edited, ISO_8859_1));
  }

  private static boolean namesFiles(Map<String, Object> document) {
    return document.keySet().stream()
        .filter(name -> !HARMLESS.matcher(name).matches())
        .map(name -> name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", ""))
        .anyMatch(name -> NAMES_FILES.matcher(name).matches());
  }

  private static boolean isPassword(List<Map<String, Object>> documents, byte[] content) {
    return Canary.isOnceIn(content)
        && documents.stream()
            .flatMap(each -> each.entrySet().stream())
            .anyMatch(
                each -> each.getKey().endsWith("password") && each.getValue().equals(Canary.TEXT));
  }

  private static void readsTheSame(
      List<Map<String, Object>> before, List<Map<String, Object>> after, SecretSource store) {
    assertThat(after).hasSameSizeAs(before);
    for (int i = 0; i < before.size(); i++) {
      Map<String, String> expected;
      try {
        expected = values(before.get(i), store);
      } catch (LatchkeyException | PlaceholderResolutionException ex) {
        continue; // the application did not start before either
      }
      try {
        assertThat(values(after.get(i), store)).isEqualTo(expected);
      } catch (LatchkeyException ex) {
        throw new AssertionError("The application no longer starts", ex);
      }
    }
  }

  private static Map<String, String> values(Map<String, Object> document, SecretSource store) {
    Map<String, String> values = new TreeMap<>(Application.resolve(document, store));
    values.keySet().removeIf(RENAMED.asMatchPredicate());
    return values;
  }

  /** The properties of each document; empty if Spring Boot cannot read the file. */
  private static Optional<List<Map<String, Object>>> documents(
      PropertySourceLoader loader, byte[] content) {
    List<Map<String, Object>> documents = new ArrayList<>();
    try {
      for (PropertySource<?> source : loader.load("fuzzed", new ByteArrayResource(content))) {
        Map<String, Object> document = new LinkedHashMap<>();
        for (String name : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
          Object value = source.getProperty(name);
          document.put(
              name, value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value));
        }
        // what migrate adds in place of Spring Cloud Vault may be a document of its own
        if (document.remove("latchkey.lookups.follow") == null || !document.isEmpty()) {
          documents.add(document);
        }
      }
      return Optional.of(documents);
    } catch (IOException | RuntimeException | StackOverflowError ex) {
      return Optional.empty();
    }
  }

  /** Its encoding is fixed, and it has no entities, so that nothing hides the path of a parent. */
  private boolean pom(byte[] content) throws IOException {
    String text = new String(content, ISO_8859_1);
    return !text.contains("DOCTYPE")
        && !text.replace("<relativePath/>", "").contains("relativePath")
        && build(
            "pom.xml", ("<?xml version=\"1.0\" encoding=\"UTF-8\"?>" + text).getBytes(ISO_8859_1));
  }

  private boolean build(String name, byte[] content) throws IOException {
    byte[] edited = migrate(name, content, new MemorySecretSource(), new ArrayList<>());
    return new String(edited, ISO_8859_1).contains("latchkey-spring-boot-starter");
  }

  /** Returns the content of the file afterwards. */
  private byte[] migrate(String name, byte[] content, SecretSource store, List<String> output)
      throws IOException {
    Path file = Files.write(directory.resolve(name), content);
    try {
      Build.in(directory)
          .bootVersion("")
          .ifPresent(boot -> output.add("older: " + boot.isBefore(new LibraryVersion("4.0"))));
      project.environment();
      Scan scan = Scan.of(directory, false, new SecretRules(new PropertyMetadata()));
      Plan plan = new Plan(project, scan, "secret/shop", null, null);
      output.addAll(plan.diff());
      output.addAll(plan.manual());
      output.addAll(plan.left());
      output.addAll(plan.possibleSecrets());
      new Migration(store, output::add).run(plan);
      return Files.readAllBytes(file);
    } catch (LatchkeyException refusal) {
      assertThat(Files.readAllBytes(file)).as("file after a refusal").isEqualTo(content);
      throw refusal;
    } finally {
      Files.delete(file);
    }
  }
}
