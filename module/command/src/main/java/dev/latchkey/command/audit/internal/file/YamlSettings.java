package dev.latchkey.command.audit.internal.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.command.audit.internal.file.Setting.Form;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads YAML with the conventions of Compose files and Kubernetes manifests. */
final class YamlSettings {

  /** Maven replaces it; unquoted, it is not valid YAML. */
  private static final Pattern FILTERED = Pattern.compile("(?<=[:-] )@(?=[\\w.-]+@)");

  private static final char AT = '\uE000';

  private static final Pattern ASSIGNMENT =
      Pattern.compile("([A-Za-z_][\\w.-]*)=(.*)", Pattern.DOTALL);

  /** An anchor or a tag before a value. */
  private static final Pattern PROPERTIES = Pattern.compile("(?:[&!]\\S*\\s+)+");

  private static final Set<Tag> TYPED = Set.of(Tag.INT, Tag.FLOAT, Tag.BOOL);

  private final String text;
  private final Lines lines;
  private final boolean hasPairs;
  private final Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Setting> settings = new ArrayList<>();
  private int document;

  private YamlSettings(String text) {
    this.text = text;
    this.lines = new Lines(text);
    this.hasPairs = text.chars().anyMatch(each -> Character.isSurrogate((char) each));
  }

  static List<Setting> of(String text) {
    return new YamlSettings(text).read();
  }

  private List<Setting> read() {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    StringReader reader = new StringReader(FILTERED.matcher(text).replaceAll(String.valueOf(AT)));
    for (Node root : new Yaml(options).composeAll(reader)) {
      boolean isSecret =
          root instanceof MappingNode mapping && "Secret".equals(scalars(mapping).get("kind"));
      visit("", root, isSecret ? Form.KUBERNETES_SECRET : Form.YAML);
      document++;
    }
    return settings;
  }

  /** An anchored value is one setting, however many aliases it has. */
  private void visit(String name, Node node, Form form) {
    if (!seen.add(node)) {
      return;
    }
    if (node instanceof MappingNode mapping) {
      visit(
          name,
          mapping,
          form == Form.YAML && isFlow(mapping.getFlowStyle()) ? Form.YAML_FLOW : form);
    } else if (node instanceof SequenceNode sequence) {
      Form inner = form == Form.YAML && isFlow(sequence.getFlowStyle()) ? Form.YAML_FLOW : form;
      int index = 0;
      for (Node each : sequence.getValue()) {
        visit("%s[%s]".formatted(name, index++), each, inner);
      }
    } else if (node instanceof ScalarNode scalar) {
      visit(name, scalar, form);
    }
  }

  private static boolean isFlow(FlowStyle style) {
    return style == FlowStyle.FLOW;
  }

  private void visit(String name, MappingNode mapping, Form form) {
    String variable = scalars(mapping).get("name");
    for (NodeTuple tuple : mapping.getValue()) {
      String key = tuple.getKeyNode() instanceof ScalarNode scalar ? value(scalar) : "?";
      if (variable != null && key.equals("value")) {
        visit(variable, tuple.getValueNode(), form);
      } else {
        String separator = name.isEmpty() || key.startsWith("[") ? "" : ".";
        visit(name + separator + key, tuple.getValueNode(), form);
      }
    }
  }

  private void visit(String name, ScalarNode scalar, Form form) {
    int start = offset(scalar.getStartMark().getIndex());
    int end = offset(scalar.getEndMark().getIndex());
    Matcher properties = PROPERTIES.matcher(text).region(start, end);
    start = properties.lookingAt() ? properties.end() : start;
    int line = lines.at(start);
    String value = value(scalar);
    Matcher assignment = ASSIGNMENT.matcher(value);
    if (name.matches(".*\\.(?:properties|ya?ml)")
        && scalar.getScalarStyle() == ScalarStyle.LITERAL) {
      embedded(name, value, line);
    } else if (name.endsWith("]") && assignment.matches()) {
      add(Form.VARIABLE, assignment.group(1), assignment.group(2), line, start, end);
    } else if (form == Form.KUBERNETES_SECRET && !name.matches("(?:data|stringData)\\..*")) {
      add(Form.YAML, name, value, line, start, end);
    } else {
      boolean isEncoded = form == Form.KUBERNETES_SECRET && name.startsWith("data.");
      add(form, name, isEncoded ? decoded(value) : value, line, start, end);
    }
  }

  private void add(Form form, String name, String value, int line, int start, int end) {
    settings.add(new Setting(form, document, name, value, line, start, end));
  }

  private void embedded(String name, String value, int line) {
    for (Setting each :
        name.endsWith("s") ? PropertiesSettings.of(value, Form.EMBEDDED) : of(value)) {
      add(Form.EMBEDDED, each.name(), each.value(), line + each.line(), 0, 0);
    }
  }

  private static String decoded(String base64) {
    try {
      return new String(Base64.getMimeDecoder().decode(base64), ISO_8859_1);
    } catch (IllegalArgumentException ex) {
      return base64;
    }
  }

  /** SnakeYAML counts code points. */
  private int offset(int codePoints) {
    return hasPairs ? text.offsetByCodePoints(0, codePoints) : codePoints;
  }

  private static Map<String, String> scalars(MappingNode mapping) {
    Map<String, String> scalars = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      if (tuple.getKeyNode() instanceof ScalarNode key
          && tuple.getValueNode() instanceof ScalarNode value) {
        scalars.put(key.getValue(), value(value));
      }
    }
    return scalars;
  }

  /** The text of a value as the application sees it: {@code 010} is 8. */
  private static String value(ScalarNode scalar) {
    String value = scalar.getValue();
    if (scalar.getTag().equals(Tag.NULL)) {
      return "";
    }
    return TYPED.contains(scalar.getTag())
        ? String.valueOf((Object) new Yaml(new SafeConstructor(new LoaderOptions())).load(value))
        : value.replace(AT, '@');
  }
}
