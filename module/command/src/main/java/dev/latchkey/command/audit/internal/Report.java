package dev.latchkey.command.audit.internal;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The formats in which findings are reported. */
public enum Report {

  /** For people. */
  TABLE,

  /** For scripts. */
  JSON,

  /** For code scanning. */
  SARIF;

  /** A text that ends with a line break and contains no secret. */
  public String render(Audit audit) {
    return switch (this) {
      case TABLE -> Table.of(audit);
      case JSON -> json(members(audit));
      case SARIF -> json(Sarif.of(audit));
    };
  }

  private static Map<String, Object> members(Audit audit) {
    Map<String, Integer> read = new LinkedHashMap<>();
    audit.coverage().read().forEach((kind, count) -> read.put(kind.label(), count));
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("findings", audit.findings());
    members.put("notes", audit.notes());
    members.put("acceptedCount", audit.accepted());
    members.put("exampleCount", audit.examples().size());
    if (audit.listsExamples()) {
      members.put("examples", audit.examples());
    }
    members.put("read", read);
    members.put("leftOut", audit.coverage().leftOut());
    members.put("binaryCount", audit.coverage().binaries());
    members.put("skipped", audit.coverage().skipped());
    return members;
  }

  /** In ASCII, names survive whatever encoding standard output has. */
  private static String json(Object value) {
    return JsonMapper.builder()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .build()
            .writeValueAsString(value)
        + "\n";
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
