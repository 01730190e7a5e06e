package dev.latchkey.command.internal.build;

import dev.latchkey.command.internal.file.Comments;
import dev.latchkey.command.internal.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The dependencies of a project, for Maven or Gradle.
 *
 * @param starter the starter, with a version unless the script of {@code add-to} sets it
 */
public record BuildFile(TextFile file, String starter) {

  public static final String SPRING_CLOUD_VAULT =
      "org.springframework.cloud:spring-cloud-starter-vault-config";

  public static final String JASYPT = "com.github.ulisesbocchio:jasypt-spring-boot-starter";

  public static final String LATCHKEY = "dev.latchkey:latchkey-spring-boot-starter";

  private static final List<String> NAMES = List.of("pom.xml", "build.gradle", "build.gradle.kts");

  static Optional<BuildFile> in(Path directory, BuildFiles files) throws IOException {
    for (String name : NAMES) {
      Path path = directory.resolve(name);
      if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
        boolean hasVersion = !name.equals("pom.xml") && files.gradle(directory).appliesLatchkey();
        TextFile file =
            name.equals("pom.xml") ? PomXml.open(path, name) : TextFile.read(path, name);
        return Optional.of(new BuildFile(file, hasVersion ? LATCHKEY : withVersion(LATCHKEY)));
      }
    }
    return Optional.empty();
  }

  /** A module of Latchkey, in the version of this command. */
  public static String withVersion(String dependency) {
    return dependency + Version.current().map(":"::concat).orElse("");
  }

  /** Whether this file itself gives the application a dependency. */
  public boolean has(String dependency) {
    Stream<Dependency> all =
        isMaven()
            ? PomXml.read(file).stream().flatMap(Dependency::inPom)
            : Dependency.inScript(Comments.removeFromSource(file.text()));
    return all.anyMatch(it -> it.scope() != Dependency.Scope.OTHER && it.is(dependency));
  }

  /** The text of the file after an edit, and the lines that show the edit. */
  public record Replaced(String text, List<String> diff) {}

  /**
   * The file with Latchkey's starter where the given dependency was. The name can also occur in a
   * comment or an exclusion, so each result is read again. Empty if no result has the starter.
   */
  public Optional<Replaced> withLatchkeyFor(String dependency) {
    Matcher found = find(dependency);
    while (found.find()) {
      Replaced replaced = replace(dependency, found);
      if (new BuildFile(file.withText(replaced.text()), starter).has(LATCHKEY)) {
        return Optional.of(replaced);
      }
    }
    return Optional.empty();
  }

  private Replaced replace(String dependency, Matcher found) {
    String text = file.text();
    String replacement =
        isMaven()
            ? element("groupId", "dev.latchkey")
                + found.group("space")
                + element("artifactId", "latchkey-spring-boot-starter")
                + Version.current()
                    .map(each -> found.group("space") + element("version", each))
                    .orElse("")
            : starter();
    long line = text.substring(0, found.start()).lines().count();
    return new Replaced(
        text.substring(0, found.start()) + replacement + text.substring(found.end()),
        List.of(
            file.name(),
            "%5s - %s".formatted(Math.max(1, line), dependency),
            "      + %s".formatted(starter())));
  }

  private Matcher find(String dependency) {
    String[] names = dependency.split(":");
    String pattern =
        isMaven()
            ? "<groupId>\\s*%s\\s*</groupId>(?<space>\\s*)<artifactId>\\s*%s\\s*</artifactId>"
                + "(?:\\s*<version>[^<]*</version>)?"
            : "(?<=[\"'])%s:%s(?::[^\"']*)?(?=[\"'])";
    return Pattern.compile(pattern.formatted(Pattern.quote(names[0]), Pattern.quote(names[1])))
        .matcher(file.text());
  }

  private boolean isMaven() {
    return file.name().equals("pom.xml");
  }

  private static String element(String name, String text) {
    return "<%1$s>%2$s</%1$s>".formatted(name, text);
  }
}
