package dev.latchkey.command.internal.file;

import dev.latchkey.command.internal.file.Setting.Form;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads files that have one setting per line, more or less. */
final class LineSettings {

  private static final String QUOTED = "\"[^\"]*+\"|'[^']*+'";

  /** The rest of a line, without a comment. */
  private static final String REST =
      "(" + QUOTED + "|(?<![ \\t])#\\S++|[^#\\s]\\S*+(?:[ \\t]++[^#\\s]\\S*+)*+)";

  private static final Pattern SETTING =
      Pattern.compile(
          "^[ \\t]*+(?:(?:-|export|set)[ \\t]++)?\"?(?://\\S{1,200}:(?=_))?([\\w./\\[\\]-]++)\"?"
              + "[ \\t]*+[:=](?!//)[ \\t]*+"
              + REST);

  /** A variable, an option or a system property; PowerShell puts spaces around the sign. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?<![\\w./{?&-])(?:-[DP]|--?)?+([A-Za-z_][\\w.-]*+)(?:=(?!=)|[ \\t]++=[ \\t]++(?=[\"']))"
              + "("
              + QUOTED
              + "|[^\\s\"']++)");

  /** In a Makefile, a value needs no quotes, and the sign has variants. */
  private static final Pattern MAKE =
      Pattern.compile(
          "^(?:(?:export|override) ++)?([A-Za-z_][\\w.-]*+)"
              + "(?:[ \\t]++(?:[?:+]{1,2}=|=(?![ \\t]++[\"']))|[?:+]{1,2}=|=(?=[ \\t]))[ \\t]*+"
              + REST);

  private static final Pattern QUOTED_LINE =
      Pattern.compile(
          "\\\\n *+([\\w.-]++)(?:: ++|=)(?:\\\\[\"'])?([^\\s\\\\']++)(?=\\\\[rn\"']|'| #)");

  private static final Pattern NETRC =
      Pattern.compile("(?<!\\S)(password)[ \\t]++(" + QUOTED + "|\\S++)");

  private static final Pattern PGPASS = Pattern.compile("^(?:[^:]*+:){4}()(.++)");

  private static final Pattern INSTRUCTION =
      Pattern.compile("^[ \\t]*+(?i:ENV|LABEL|setx|setenv)[ \\t]++([\\w.-]++)[ \\t]++([^=]++)$");

  /** In a batch file, the text after the equals sign is then a question. */
  private static final Pattern PROMPT = Pattern.compile("(?i)\\bset /p ");

  private static final Pattern EXPANSION =
      Pattern.compile(
          "(?<![\\\\`])\\$(?:env:)?(?:\\w++|[@*])|%~?\\d|%\\w++%|!\\w++!"
              + "|(?:\\$\\(|`(?!\\$)).*+|^\\\\\\$\\w++\\W*+$");

  private static final Pattern LISTED_COMMAND =
      Pattern.compile("(?i)\\b(?:test|command|cmd|entrypoint|args):? ?\\[");

  private static final Pattern BETWEEN_ARGUMENTS = Pattern.compile("[\"']?(?:, ?[\"']?|]$)");

  /** A note such as {@code # staging password: s3cret}. */
  private static final Pattern NOTE =
      Pattern.compile("^ *+(?:\\w++ ){1,4}(\\w++) ?[:=] ?((?=\\S*\\d)\\S++) *+$");

  private static final Pattern SHELL = Pattern.compile("#![^\\n]{0,40}sh\\b");

  /** Google's passwords for applications are the only common ones with spaces. */
  private static final Pattern NOT_PROSE = Pattern.compile("\\S++|(?:[a-z]{4} ){3}[a-z]{4}");

  private static final Pattern FILE_WITH_VALUE = Pattern.compile("([\\w.-]+?)(?:\\.txt)?");

  private final String text;
  private final Lines lines;
  private final List<Setting> settings = new ArrayList<>();

  private LineSettings(String text) {
    this.text = text;
    this.lines = new Lines(text);
  }

  static boolean isShellScript(String text) {
    return SHELL.matcher(text).lookingAt();
  }

  static List<Setting> ofVariables(String text) {
    return new LineSettings(text).find(SETTING).settings;
  }

  /** Reads shell scripts, batch files and Dockerfiles. Variables become placeholders. */
  static List<Setting> ofScript(String text, boolean isMakefile) {
    LineSettings script = new LineSettings(text).find(INSTRUCTION).find(ASSIGNMENT);
    if (isMakefile) {
      script.find(MAKE);
    }
    script.settings.replaceAll(
        each ->
            text.charAt(each.start()) == '\''
                ? each
                : each.withValue(EXPANSION.matcher(each.value()).replaceAll("\\${}")));
    return script.wholeLines().settings;
  }

  static List<Setting> ofNetrc(String text) {
    return new LineSettings(text).find(NETRC).settings;
  }

  static List<Setting> ofPgpass(String text) {
    return new LineSettings(text)
        .find(PGPASS).settings.stream().map(each -> each.withName("password")).toList();
  }

  static List<Setting> ofUnknown(String text) {
    return new LineSettings(text).find(SETTING).pairs().wholeLines().settings;
  }

  static List<Setting> ofText(String text) {
    return new LineSettings(text).wholeLines().settings;
  }

  /** Reads the commands that are written as lists, such as {@code ["redis-cli", "-a", "…"]}. */
  static List<Setting> ofListedCommands(String text) {
    return ofText(text).stream()
        .filter(
            each -> each.value().indexOf('[') >= 0 && LISTED_COMMAND.matcher(each.value()).find())
        .map(each -> each.withValue(BETWEEN_ARGUMENTS.matcher(each.value()).replaceAll(" ")))
        .toList();
  }

  /** Reads the settings among sentences, which can also begin with a word and a colon. */
  static List<Setting> ofProse(String text) {
    LineSettings prose = new LineSettings(text).find(SETTING).find(NOTE);
    prose.settings.removeIf(
        each ->
            !NOT_PROSE.matcher(each.value()).matches()
                && each.value().length() == each.end() - each.start() // not quoted
                && text.charAt(each.start() - 1) != '=');
    return prose.wholeLines().settings;
  }

  /** Reads the files within string literals, as in the dump of a configuration server. */
  static List<Setting> ofQuotedFiles(String text) {
    if (!text.contains("\\n")) {
      return List.of();
    }
    Lines lines = new Lines(text);
    return QUOTED_LINE
        .matcher(text)
        .results()
        .map(
            each ->
                new Setting(
                    Form.DATA,
                    0,
                    each.group(1),
                    each.group(2),
                    lines.at(each.start()),
                    each.start(2),
                    each.end(2)))
        .toList();
  }

  static List<Setting> ofMarkdown(String text) {
    return new LineSettings(text)
        .find(SETTING).settings.stream().map(each -> each.withForm(Form.DOCUMENTATION)).toList();
  }

  /** Reads a file whose whole text is one value, such as a secret of Docker Compose. */
  static List<Setting> ofValue(String file, String text) {
    String value = text.strip();
    Matcher name = FILE_WITH_VALUE.matcher(file);
    return name.matches() && value.chars().noneMatch(Character::isWhitespace)
        ? List.of(new Setting(Form.DATA, 0, name.group(1), value, 1, 0, text.length()))
        : List.of();
  }

  private LineSettings find(Pattern pattern) {
    for (int line = 1; line <= lines.count(); line++) {
      String code = code(line);
      if (code.isEmpty()) {
        continue;
      }
      Matcher matcher = pattern.matcher(code);
      int offset = lines.start(line);
      while (matcher.find()) {
        String value = unquoted(withoutSyntax(code, matcher));
        int start = offset + matcher.start(2);
        int end = offset + matcher.end(2);
        settings.add(new Setting(Form.VARIABLE, 0, matcher.group(1), value, line, start, end));
        FileLimit.check(settings);
      }
    }
    return this;
  }

  /** The comma after a member of JSON is not part of its value, nor is a continuation of a line. */
  private static String withoutSyntax(String code, Matcher setting) {
    String value = setting.group(2).strip();
    boolean isMember = code.startsWith("\"", setting.end(1));
    if (isMember && value.matches("(?:true|false|null|[\\[\\]{} ]++|[\\d.]++),?")) {
      return value.startsWith("null") ? "" : value.replace(",", "");
    }
    return value.endsWith(" \\") ? value.substring(0, value.length() - 2).strip() : value;
  }

  /** Names a value by the line before it, as in the variables of a container. */
  private LineSettings pairs() {
    for (int i = 1; i < settings.size(); i++) {
      Setting name = settings.get(i - 1);
      Setting value = settings.get(i);
      if (name.name().equals("name")
          && value.name().equals("value")
          && value.line() == name.line() + 1
          && name.value().matches("[\\w.-]{1,200}")) {
        settings.set(i, value.withName(name.value()));
      }
    }
    return this;
  }

  private LineSettings wholeLines() {
    for (int line = 1; line <= lines.count(); line++) {
      String code = code(line);
      if (!code.isEmpty()) {
        settings.add(new Setting(Form.TEXT, 0, "", code, line, lines.start(line), lines.end(line)));
        FileLimit.check(settings);
      }
    }
    return this;
  }

  /** The text of a line; empty if it is blank, a comment or a prompt. */
  private String code(int line) {
    String code = text.substring(lines.start(line), lines.end(line));
    boolean isPrompt =
        (code.contains(" /p ") || code.contains(" /P ")) && PROMPT.matcher(code).find();
    return code.isBlank() || isPrompt || Comments.MARK.matcher(code).lookingAt() ? "" : code;
  }

  private static String unquoted(String value) {
    boolean isQuoted =
        value.length() > 1
            && "\"'".indexOf(value.charAt(0)) >= 0
            && value.charAt(0) == value.charAt(value.length() - 1);
    return isQuoted ? value.substring(1, value.length() - 1) : value;
  }
}
