package dev.latchkey.command.audit.internal;

import dev.latchkey.command.audit.internal.file.ProjectFiles;
import dev.latchkey.command.audit.internal.file.Setting;
import dev.latchkey.command.audit.internal.file.Setting.Form;
import dev.latchkey.command.audit.internal.file.TextFile;
import dev.latchkey.command.audit.internal.rule.SecretRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * The plaintext secrets of a project.
 *
 * @param files the files that were read as expected
 * @param notes what was not read as expected, by the name of the file
 */
public record Scan(List<TextFile> files, List<Hit> hits, Map<String, String> notes) {

  public static Scan of(Path directory, boolean includeTests, SecretRules rules) {
    ProjectFiles project = ProjectFiles.below(directory, includeTests);
    List<Hit> hits = new ArrayList<>();
    Map<String, String> notes = new LinkedHashMap<>(project.skipped());
    for (TextFile file : project.files()) {
      Set<Integer> lines = new HashSet<>();
      for (Setting setting : settings(file, notes)) {
        boolean isKnown = setting.form() == Form.TEXT && lines.contains(setting.line());
        if (!isKnown) {
          rules
              .find(setting)
              .ifPresent(
                  found -> {
                    hits.add(new Hit(file, setting, found));
                    lines.add(setting.line());
                  });
        }
      }
    }
    return new Scan(
        project.files().stream().filter(file -> !notes.containsKey(file.name())).toList(),
        hits,
        notes);
  }

  /** The message of a YAML error quotes the file, so only its position is used. */
  private static List<Setting> settings(TextFile file, Map<String, String> notes) {
    try {
      return file.settings();
    } catch (YAMLException ex) {
      String position =
          ex instanceof MarkedYAMLException marked && marked.getProblemMark() != null
              ? " at line %s".formatted(marked.getProblemMark().getLine() + 1)
              : "";
      notes.put(file.name(), "not valid YAML" + position);
      return file.lines();
    }
  }
}
