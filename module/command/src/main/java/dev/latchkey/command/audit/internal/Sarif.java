package dev.latchkey.command.audit.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.command.internal.scan.Finding;
import dev.latchkey.internal.Printable;
import java.io.File;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Builds a report for code scanning, in version 2.1.0 of the format. */
final class Sarif {

  private static final String RULE = "plaintext-secret";

  private final String prefix;
  private final Map<String, Integer> occurrences = new HashMap<>();

  private Sarif(String prefix) {
    this.prefix = prefix;
  }

  static ObjectNode of(Audit audit) {
    ObjectNode log = JsonNodeFactory.instance.objectNode();
    log.put("$schema", "https://json.schemastore.org/sarif-2.1.0.json").put("version", "2.1.0");
    ObjectNode run = log.putArray("runs").addObject();
    ObjectNode driver = run.putObject("tool").putObject("driver").put("name", "Latchkey");
    ObjectNode rule = driver.putArray("rules").addObject().put("id", RULE);
    rule.putObject("shortDescription").put("text", "Plaintext secret");

    Sarif sarif = new Sarif(pathInRepository(audit.directory()));
    ArrayNode results = run.putArray("results");
    for (Finding each : audit.findings()) {
      String rotate =
          Boolean.TRUE.equals(each.committed()) ? ". It was committed to Git: rotate it." : "";
      sarif.add(results, each, "error", " is a plaintext secret: " + each.why() + rotate);
    }
    for (Finding each : audit.listedExamples()) {
      sarif.add(results, each, "note", " is likely an example of a secret: " + each.why());
    }

    ObjectNode invocation =
        run.putArray("invocations").addObject().put("executionSuccessful", true);
    ArrayNode notifications = invocation.putArray("toolExecutionNotifications");
    Table.closing(audit)
        .lines()
        .filter(line -> !line.isEmpty())
        .forEach(
            line ->
                notifications
                    .addObject()
                    .put("level", "note")
                    .putObject("message")
                    .put("text", line));
    return log;
  }

  private void add(ArrayNode results, Finding finding, String level, String message) {
    ObjectNode result = results.addObject().put("ruleId", RULE).put("level", level);
    result.putObject("message").put("text", Printable.inJavaNotation(finding.property() + message));
    result
        .putObject("partialFingerprints")
        .put("property/v1", finding.file() + ":" + finding.property())
        .put("primaryLocationLineHash", fingerprint(finding));
    ObjectNode location = result.putArray("locations").addObject().putObject("physicalLocation");
    location.putObject("artifactLocation").put("uri", uri(prefix + finding.file()));
    location.putObject("region").put("startLine", finding.line());
  }

  /**
   * GitHub follows an alert across commits by this value. Without it, GitHub hashes the text of the
   * line, from which a short password can be computed.
   */
  private String fingerprint(Finding finding) {
    String place = prefix + finding.file() + ":" + finding.property();
    long hash = UUID.nameUUIDFromBytes(place.getBytes(UTF_8)).getLeastSignificantBits();
    return Long.toHexString(hash) + ":" + occurrences.merge(place, 1, Integer::sum);
  }

  private static String uri(String path) {
    return URLEncoder.encode(path, UTF_8)
        .replace("+", "%20")
        .replace("*", "%2A")
        .replace("%2F", "/");
  }

  /**
   * Returns the directory's path in its repository: empty, or ending with a slash. In a work tree
   * or submodule, .git is a file.
   */
  private static String pathInRepository(Path directory) {
    for (Path root = directory; root != null; root = root.getParent()) {
      if (Files.exists(root.resolve(".git"))) {
        String path = root.relativize(directory).toString().replace(File.separatorChar, '/');
        return path.isEmpty() ? "" : path + "/";
      }
    }
    return "";
  }
}
