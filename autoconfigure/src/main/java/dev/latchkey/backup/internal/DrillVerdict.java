package dev.latchkey.backup.internal;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a drill. It contains no command, because an operator could run that command against
 * production.
 *
 * @param problems why the drill has failed
 * @param notes other problems of the application, which do not fail the drill
 */
public record DrillVerdict(
    @JsonUnwrapped BackupSummary contents,
    List<String> databases,
    List<String> checked,
    List<String> notChecked,
    List<String> problems,
    List<String> notes) {

  @JsonProperty
  public boolean passed() {
    return problems.isEmpty();
  }

  public String text() {
    List<String> lines = new ArrayList<>();
    lines.add(
        passed()
            ? "The drill has passed. Compare the SHA-256 with the log of your backup job."
            : "The drill has failed. Keep your other backup files.");
    problems.forEach(each -> lines.add("Problem: " + each));
    lines.addAll(List.of("", contents.text(), ""));
    databases.forEach(each -> lines.add("Database: " + each));
    checked.forEach(each -> lines.add("Checked: " + each));
    notChecked.forEach(each -> lines.add("Not checked: " + each));
    notes.forEach(each -> lines.add("Note: " + each));
    return String.join("\n", lines);
  }
}
