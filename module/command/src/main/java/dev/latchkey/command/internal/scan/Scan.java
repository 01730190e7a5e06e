package dev.latchkey.command.internal.scan;

import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.command.internal.file.ProjectFiles;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.command.internal.rule.SecretRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import tools.jackson.core.JacksonException;

/**
 * The plaintext secrets of a project.
 *
 * @param files the files with settings, except examples, by their names
 * @param examples what is not among the hits, since it is likely an example
 * @param notes what was not read as expected, by the name of the file
 * @param rules the rules, with what the configuration of the project adds to them
 */
public record Scan(
    SortedMap<String, Path> files,
    List<Hit> hits,
    List<Hit> examples,
    Map<String, String> notes,
    Coverage coverage,
    SecretRules rules) {

  /** The kinds of files that can configure the application. */
  private static final Set<FileKind> CONFIGURATION =
      Set.of(FileKind.PROPERTIES, FileKind.YAML, FileKind.VARIABLES);

  /**
   * The text in one file that affects the judgment of other files: jasypt's markers, passwords of
   * servers, and references to properties.
   */
  private static final Pattern CONTEXT = Pattern.compile("jasypt|JASYPT|_PASS|\\$\\{[a-z]");

  private static final Pattern TRUST_STORE = Pattern.compile("(?i)(?:trust|cacerts)[^/]*+\\z");

  public static Scan of(Path directory, boolean includeTests, SecretRules rules) {
    return of(directory, includeTests, path -> false, rules, step -> {});
  }

  /**
   * @param isExcluded whether to leave out a path, which is relative to the directory
   * @param progress receives a description of each step
   */
  public static Scan of(
      Path directory,
      boolean includeTests,
      Predicate<Path> isExcluded,
      SecretRules general,
      Consumer<String> progress) {
    ProjectFiles project =
        ProjectFiles.below(
            directory, isExcluded.or(path -> !includeTests && path.endsWith("src/test")));
    SecretRules rules = general.in(context(project, progress));
    SortedMap<String, Path> files = new TreeMap<>();
    List<Hit> found = new ArrayList<>();
    Map<String, String> notes = new TreeMap<>();
    Set<String> invalid = new HashSet<>();
    Map<FileKind, Integer> read = new EnumMap<>(FileKind.class);
    BackupKeys backupKeys = new BackupKeys();
    project.read(
        name -> true,
        file -> {
          List<Setting> settings = settings(file, notes, invalid);
          found.addAll(FileScan.of(file, settings, rules));
          backupKeys.read(file, settings);
          if (!project.skipped().containsKey(file.name())) {
            read.merge(file.kind(), 1, Integer::sum);
          }
          if (file.kind() != FileKind.OTHER && !FileKind.isExample(file.name())) {
            files.put(file.name(), file.path());
          }
          int count = read.values().stream().mapToInt(Integer::intValue).sum();
          progress.accept("Read " + count + " of " + project.texts().size() + " files");
        });
    project
        .keyStores()
        .forEach(
            (name, path) -> {
              found.add(keyStore(name));
              read.merge(FileKind.KEY_STORE, 1, Integer::sum);
            });
    found.addAll(backupKeys.report(notes));
    found.sort(Comparator.comparing(Hit::file));
    notes.putAll(project.skipped());
    return new Scan(
        files,
        found.stream().filter(each -> !each.found().isExample()).toList(),
        found.stream().filter(each -> each.found().isExample()).toList(),
        notes,
        new Coverage(
            read, project.leftOut(), project.binaries().size(), project.skipped(), invalid),
        rules);
  }

  private static List<Setting> context(ProjectFiles project, Consumer<String> progress) {
    List<Setting> settings = new ArrayList<>();
    project.read(
        name -> CONFIGURATION.contains(FileKind.of(name)) && !FileKind.isExample(name),
        file -> {
          progress.accept("Reading the configuration");
          if (CONTEXT.matcher(file.text()).find()) {
            settings(file, new HashMap<>(), new HashSet<>()).stream()
                .filter(each -> CONTEXT.matcher(each.name() + each.value()).find())
                .forEach(settings::add);
          }
        });
    return settings;
  }

  /** The message of a parser quotes the file, so only its position is used. */
  private static List<Setting> settings(
      TextFile file, Map<String, String> notes, Set<String> invalid) {
    file.wrongEncoding().ifPresent(note -> notes.put(file.name(), note));
    try {
      return file.settings();
    } catch (YAMLException | JacksonException ex) {
      if (!FileKind.isExample(file.name()) && !notes.containsKey(file.name())) {
        invalid.add(file.name());
        notes.put(
            file.name(),
            FileLimit.ofParser(ex).orElse("not valid " + file.kind().label() + position(ex)));
      }
      return file.lines();
    }
  }

  private static String position(RuntimeException ex) {
    return switch (ex) {
      case MarkedYAMLException marked when marked.getProblemMark() != null ->
          " at line " + (marked.getProblemMark().getLine() + 1);
      case JacksonException json when json.getLocation() != null ->
          " at line " + json.getLocation().getLineNr();
      default -> "";
    };
  }

  /** A trust store usually holds only certificates. */
  private static Hit keyStore(String name) {
    return Hit.ofFile(name, "key store", TRUST_STORE.matcher(name).find());
  }
}
