package dev.latchkey.command.audit.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The formats in which findings are reported. */
public enum Report {

  /** For people. */
  TABLE {
    @Override
    public String render(List<Finding> findings, Map<String, String> notes) {
      int location = width(findings.stream().map(Report::location).toList());
      int property = width(findings.stream().map(Finding::property).toList());
      String format = "%%-%ss  %%-%ss  %%s%%n".formatted(location, property);
      StringBuilder table = new StringBuilder();
      for (Finding each : findings) {
        String why = each.why() + (isCommitted(each) ? "; committed to Git" : "");
        table.append(format.formatted(location(each), each.property(), why));
      }
      notes.forEach((file, note) -> table.append("Note: %s is %s.%n".formatted(file, note)));
      return table.append(summary(findings)).toString();
    }
  },

  /** For scripts. */
  JSON {
    @Override
    public String render(List<Finding> findings, Map<String, String> notes) {
      return json(Map.of("findings", findings, "notes", notes));
    }
  },

  /** For code scanning, in version 2.1.0 of the format. */
  SARIF {
    @Override
    public String render(List<Finding> findings, Map<String, String> notes) {
      Map<String, Object> driver =
          Map.of(
              "name",
              "Latchkey",
              "rules",
              List.of(Map.of("id", RULE, "shortDescription", Map.of("text", "Plaintext secret"))));
      Map<String, Object> run =
          Map.of(
              "tool",
              Map.of("driver", driver),
              "results",
              findings.stream().map(Report::sarif).toList());
      Map<String, Object> log = new LinkedHashMap<>();
      log.put("$schema", "https://json.schemastore.org/sarif-2.1.0.json");
      log.put("version", "2.1.0");
      log.put("runs", List.of(run));
      return json(log);
    }
  };

  private static final String RULE = "plaintext-secret";

  private static final int MAX_WIDTH = 70;

  /** A text that ends with a line break and contains no secret. */
  public abstract String render(List<Finding> findings, Map<String, String> notes);

  private static Map<String, Object> sarif(Finding finding) {
    return Map.of(
        "ruleId",
        RULE,
        "level",
        "error",
        "message",
        Map.of(
            "text",
            "%s is a plaintext secret: %s%s"
                .formatted(
                    finding.property(),
                    finding.why(),
                    isCommitted(finding) ? ". It was committed to Git: rotate it." : "")),
        "partialFingerprints",
        Map.of("property/v1", finding.file() + ":" + finding.property()),
        "locations",
        List.of(
            Map.of(
                "physicalLocation",
                Map.of(
                    "artifactLocation",
                    Map.of("uri", finding.file().replace(" ", "%20")),
                    "region",
                    Map.of("startLine", finding.line())))));
  }

  private static String summary(List<Finding> findings) {
    if (findings.isEmpty()) {
      return "No plaintext secrets found.\n";
    }
    long committed = findings.stream().filter(Report::isCommitted).count();
    long files = findings.stream().map(Finding::file).distinct().count();
    return "%n%s plaintext secret%s in %s file%s.%n"
            .formatted(findings.size(), plural(findings.size()), files, plural(files))
        + (committed == 0
            ? ""
            : "%s in Git's history: rotate what was committed, since moving it is not enough.%n"
                .formatted(committed));
  }

  private static String plural(long count) {
    return count == 1 ? "" : "s";
  }

  private static boolean isCommitted(Finding finding) {
    return Objects.equals(finding.committed(), true);
  }

  private static String location(Finding finding) {
    return finding.file() + ":" + finding.line();
  }

  private static int width(List<String> texts) {
    return Math.min(MAX_WIDTH, texts.stream().mapToInt(String::length).max().orElse(1));
  }

  private static String json(Object value) {
    return JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .build()
            .writeValueAsString(value)
        + "\n";
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
