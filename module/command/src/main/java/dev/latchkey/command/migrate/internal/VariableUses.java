package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.Setting.Form;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.command.internal.rule.SecretRules;
import dev.latchkey.command.internal.scan.Scan;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.property.internal.Placeholders.Placeholder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where an application can receive environment variables.
 *
 * @param settings those of its configuration and of {@code @PropertySource}
 * @param placeholders those in the settings and in the code
 * @param byName the same placeholders by their names
 * @param direct the file that reads a variable without Spring's properties, by the variable
 */
record VariableUses(
    List<Setting> settings,
    List<Use> placeholders,
    Map<String, List<Use>> byName,
    Map<String, String> direct) {

  /** Replaces a value, so that only the name and the position show a secret. */
  static final String ANY_VALUE = "tiger42";

  private static final Pattern IN_CODE =
      Pattern.compile(
          "(?:\\$\\{|(?<!System)\\.get(?:Required)?Property\\(\\s*\")([\\w.-]++)[:}\"]");

  private static final Pattern DIRECT =
      Pattern.compile(
          "(?:getenv\\((?:\\)(?:\\.get\\w*\\(|\\[))?|systemEnvironment[\\[.])\\s*[\"']?(\\w++)");

  private static final Pattern ELVIS = Pattern.compile("(?<=#\\{)[^{}]*\\?:[^{}]*+(?=})");

  private static final Pattern IN_LOGGING = Pattern.compile("\\$\\{(?:env:)?(\\w++)");

  /**
   * A name in a placeholder.
   *
   * @param outermost that placeholder, or the one whose default contains it
   */
  record Use(String name, Setting setting, Placeholder outermost) {

    static Stream<Use> in(Setting setting) {
      return Stream.of(setting.value())
          .filter(value -> !Placeholders.isTooDeep(value))
          .flatMap(value -> Placeholders.in(value).stream())
          .flatMap(
              outer ->
                  Placeholders.namesIn("${" + outer.text() + "}")
                      .filter(each -> each.matches("[\\w.\\[\\]-]+"))
                      .map(each -> new Use(each, setting, outer)));
    }

    boolean isOutermost() {
      return outermost.name().equals(name);
    }

    /** The names in the outermost placeholder, of which one has to be set. */
    Stream<String> alternatives() {
      return in(setting.withValue(text())).map(Use::name);
    }

    String text() {
      return "${" + outermost.text() + "}";
    }

    /** This name, and that of the property if the placeholder is its whole value. */
    Stream<String> names() {
      return text().equals(setting.value()) ? Stream.of(name, setting.name()) : Stream.of(name);
    }

    /** Whether a value is a secret under this name, or in this place, such as within a URL. */
    boolean hasSecret(String value, SecretRules rules) {
      int start = setting.value().indexOf(text());
      return isSecret(name, value, rules)
          || rules
              .findOrExample(
                  setting.withValue(withoutDefaults(setting.value().replace(text(), value))))
              .filter(found -> found.start() < start + value.length() && found.end() > start)
              .isPresent();
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static VariableUses in(
      Scan scan,
      List<TextFile> ofModules,
      List<Setting> configuration,
      PropertySourceFiles annotated)
      throws IOException {
    VariableUses uses =
        new VariableUses(
            new ArrayList<>(configuration), new ArrayList<>(), new HashMap<>(), new HashMap<>());
    for (Map.Entry<String, Path> each : scan.files().entrySet()) {
      String name = each.getKey();
      if (annotated.contains(name) && !scan.notes().containsKey(name)) {
        uses.settings.addAll(TextFile.read(each.getValue(), name).settings());
      }
      if (name.contains("src/main/")) {
        uses.addCode(TextFile.read(each.getValue(), name));
      }
    }
    ofModules.forEach(uses::addCode);
    uses.placeholders.addAll(0, uses.settings.stream().flatMap(Use::in).toList());
    uses.byName.putAll(uses.placeholders.stream().collect(Collectors.groupingBy(Use::name)));
    return uses;
  }

  /** Returns the placeholders that have exactly this name. */
  List<Use> naming(String name) {
    return byName.getOrDefault(name, List.of());
  }

  private void addCode(TextFile file) {
    String text = file.text().replaceAll("(?m)^[ \\t]*+(?://|/?\\*|#).*", "");
    boolean isLogging = file.name().matches(".*/(?:logback|log4j)[^/]*");
    (isLogging ? IN_LOGGING : DIRECT)
        .matcher(text)
        .results()
        .forEach(each -> direct.putIfAbsent(each.group(1), file.name()));
    if (!isLogging
        && (file.kind() == FileKind.SOURCE
            || file.kind() == FileKind.XML
            || file.name().startsWith("../"))) {
      IN_CODE
          .matcher(file.name().endsWith(".kt") ? withoutTemplates(text) : text)
          .results()
          .flatMap(each -> Use.in(setting("", "${" + each.group(1) + "}")))
          .forEach(placeholders::add);
    }
  }

  private static String withoutTemplates(String kotlin) {
    return kotlin.replaceAll("(?<!\\\\|\\$\")\\$\\{", "");
  }

  /** A deployment's value is not an example, whatever it looks like. */
  static boolean isSecret(String name, String value, SecretRules rules) {
    return !name.matches("(?:OLD)?PWD") && rules.findOrExample(setting(name, value)).isPresent();
  }

  /** A text of the same length, without the defaults of its placeholders and expressions. */
  static String withoutDefaults(String value) {
    String text = value;
    for (Use each : Use.in(setting("", value)).toList()) {
      text = text.replace(each.text(), "${" + "x".repeat(each.outermost().text().length()) + "}");
    }
    return ELVIS.matcher(text).replaceAll(each -> "x".repeat(each.group().length()));
  }

  static Setting setting(String name, String value) {
    return new Setting(Form.VARIABLE, 0, name, value, 0, 0, 0);
  }
}
