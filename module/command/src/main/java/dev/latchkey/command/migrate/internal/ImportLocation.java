package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.Advice;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.build.BuildFile;
import dev.latchkey.command.internal.file.Setting;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/**
 * A location in {@code spring.config.import}.
 *
 * @param text as it is written. It can contain a login, or a part of one, so never print it
 * @param importer the name of the file that has it
 */
record ImportLocation(String text, String importer, int line) {

  static final String RESOURCES = "src/main/resources/";

  static final String EXTENSION = "\\.(?:properties|ya?ml)";

  /** Hints follow the name, as in {@code secrets[.properties][encoding=utf-8]}. */
  private static final Pattern PARTS =
      Pattern.compile(
          "(?s)(?:optional:)?(?<prefix>classpath:/?|file:)?(?<directory>.*/)?(?<name>[^/]*?)"
              + "(?<extension>\\.\\w+)?(?<hints>(?:\\[[^\\[\\]/]*+])*+)");

  private static final Pattern EXTENSION_HINT =
      Pattern.compile("\\[ *(?:extension *= *)?(\\.\\w+) *]");

  private static final Pattern ENCODING_HINT = Pattern.compile("\\[ *encoding *= *([^ \\]]+) *]");

  static Stream<ImportLocation> in(Setting setting, String importer) {
    return setting.name().startsWith("spring.config.import")
        ? Stream.of(setting.value().split("[,;]"))
            .map(each -> new ImportLocation(each.strip(), importer, setting.line()))
        : Stream.empty();
  }

  /** The location without its placeholders, for an application that starts in its project. */
  ImportLocation resolvedIn(Project project) {
    if (!text.contains("${")) {
      return this;
    }
    String resolved = project.environment().resolvePlaceholders(text.replace("${user.dir}", "."));
    return new ImportLocation(resolved, importer, line);
  }

  /** The name of the file without its extension. */
  String name() {
    return part("name").isEmpty() && otherExtension().isEmpty() ? "application" : part("name");
  }

  boolean isOptional() {
    return text.startsWith("optional:");
  }

  /** The paths of the files that it may bring for all profiles. A server has none. */
  Stream<String> paths() {
    if (text.isEmpty() || text.matches("(?:optional:)?+(?!file:|classpath:)[\\w-]{2,}[:@].*")) {
      return Stream.empty();
    }
    return text.endsWith("/")
        ? Stream.of(".properties", ".yml", ".yaml").map((directory() + name())::concat)
        : Stream.of(directory() + part("name") + part("extension"));
  }

  /** Matches the names of the file, and of its variants for profiles. */
  Optional<Pattern> files() {
    String extension = part("extension");
    return otherExtension().isPresent()
        ? Optional.empty()
        : Optional.of(
            Pattern.compile(
                Pattern.quote(directory() + name())
                    + "(?:-(?<profile>[^/]+))?"
                    + (extension.isEmpty() ? EXTENSION : Pattern.quote(extension))));
  }

  /** The path of an import from Latchkey's store. */
  Optional<String> storePath() {
    return Optional.of(text.replaceFirst("^(?:optional:)?latchkey:([^?]*).*", "$1"))
        .filter(path -> !path.equals(text));
  }

  /** Whether it may have properties: only the project's own resources are known. */
  boolean mayExist(List<ConfigurationFile> configuration) {
    return !isKnownResource() || matchesIn(configuration).findAny().isPresent();
  }

  private boolean isKnownResource() {
    return part("prefix").startsWith("classpath") && files().isPresent();
  }

  /**
   * Whether it may bring properties that neither the project nor Latchkey's store has. Google's
   * {@code sm} only resolves placeholders.
   */
  boolean isFromElsewhere(List<ConfigurationFile> configuration) {
    return !text.matches("|(?:optional:)?(?:latchkey|sm)[:@].*")
        && !isKnownResource()
        && matchesIn(configuration).noneMatch(it -> it.group("profile") == null);
  }

  private Stream<Matcher> matchesIn(List<ConfigurationFile> configuration) {
    return files().stream()
        .flatMap(names -> configuration.stream().map(it -> names.matcher(it.file().name())))
        .filter(Matcher::matches);
  }

  /** The file and the line, which stand for the location in messages. */
  @Override
  public String toString() {
    return importer + ":" + line;
  }

  /** The name of the encoding in which Spring Boot reads properties. It detects that of YAML. */
  Optional<String> encoding() {
    return hint(ENCODING_HINT);
  }

  /**
   * Returns the advice for a location that the command does not read.
   *
   * @param path path of the application in the store
   */
  Optional<String> instead(String path, Advice advice, LocalFiles local) {
    boolean isOutside = directory().matches("(?:/|\\.\\./).*");
    if ((isOutside || otherExtension().isPresent()) && paths().anyMatch(local::contains)) {
      return Optional.of(LocalFiles.ADVICE);
    }
    String write =
        "write its secrets with `%s`, and "
            .formatted(advice.command("secret", "put", path, "NAME"));
    if (text.matches("(?:optional:)?(?:configtree|env):.*")) {
      return Optional.of(write + "import latchkey:%s instead".formatted(path));
    }
    if (text.matches("(?:optional:)?aws-secretsmanager:.*")) {
      return Optional.of(
          "import latchkey:aws@NAME instead, with "
              + BuildFile.withVersion("dev.latchkey:latchkey-aws-secrets-manager"));
    }
    if (text.matches("(?:optional:)?aws-parameterstore:.*")) {
      return Optional.of(
          "import latchkey:ssm@PATH instead, with "
              + BuildFile.withVersion("dev.latchkey:latchkey-aws-parameter-store"));
    }
    if (text.matches("(?:optional:)?kubernetes:.*")) {
      return Optional.of("mount its secrets, and import latchkey:dir@NAME instead");
    }
    if (isOutside) {
      return Optional.of(write + "replace them with references in that file");
    }
    return otherExtension()
        .map("give the file a name that ends in %s, and migrate again"::formatted);
  }

  /** The extension in a hint, unless the name of the file says the same. */
  private Optional<String> otherExtension() {
    String own = part("extension").replace(".yml", ".yaml");
    return hint(EXTENSION_HINT).filter(each -> !each.replace(".yml", ".yaml").equals(own));
  }

  /** A location without a prefix is relative to the file that imports it. */
  private String directory() {
    String prefix = part("prefix");
    String directory = part("directory");
    boolean isRelative = prefix.isEmpty() && !directory.startsWith("/");
    String parent = isRelative ? importer.substring(0, importer.lastIndexOf('/') + 1) : "";
    return StringUtils.cleanPath((prefix.startsWith("classpath") ? RESOURCES : parent) + directory)
        .replaceFirst("^\\./", "");
  }

  private Optional<String> hint(Pattern hint) {
    return hint.matcher(part("hints"))
        .results()
        .map(each -> each.group(1))
        .reduce((first, last) -> last);
  }

  private String part(String group) {
    Matcher parts = PARTS.matcher(text);
    return parts.matches() ? Objects.requireNonNullElse(parts.group(group), "") : "";
  }
}
