package dev.latchkey.command.internal.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.command.internal.file.Setting.Form;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/** Reads YAML with the conventions of Compose files and Kubernetes manifests. */
final class YamlSettings {

  /** A placeholder that Maven replaces. Without quotes, it is not valid YAML. */
  private static final Pattern FILTERED = Pattern.compile("(?<=[:-] )@(?=[\\w.-]++@)");

  private static final char AT = '\uE000';

  private static final Pattern ASSIGNMENT =
      Pattern.compile("([A-Za-z_][\\w.-]*)=(.*)", Pattern.DOTALL);

  /** An anchor or a tag before a value. */
  private static final Pattern PROPERTIES = Pattern.compile("(?:[&!]\\S*+\\s++)++");

  private static final Pattern FILE = Pattern.compile(".*\\.(?:properties|ya?ml)");

  /** What a key in a Secret is usually called. */
  private static final Pattern NAME_OF_KEY =
      Pattern.compile("(?:[a-z]++[-_.])*(?:password|secret|token|key)|[A-Z]++(?:_[A-Z]++)++");

  private static final Set<Tag> TYPED = Set.of(Tag.INT, Tag.FLOAT, Tag.BOOL);

  /** The typed values that are written as the application sees them. */
  private static final Pattern CANONICAL = Pattern.compile("true|false|0|-?[1-9]\\d*+");

  /** SnakeYAML takes no longer text for a number. */
  private static final int MAX_TYPED = 1024;

  private final String text;
  private final Lines lines;
  private final boolean isEmbedded;
  private final Yaml typed = new Yaml(new SafeConstructor(new LoaderOptions()));
  private final Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Setting> settings = new ArrayList<>();
  private int document;

  private YamlSettings(String text, boolean isEmbedded) {
    this.text = text;
    this.lines = new Lines(text);
    this.isEmbedded = isEmbedded;
  }

  static List<Setting> of(String text) {
    return new YamlSettings(text, false).read();
  }

  private List<Setting> read() {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    YamlText reader = new YamlText(FILTERED.matcher(text).replaceAll(String.valueOf(AT)));
    Composer composer = new Composer(new ParserImpl(reader, options), new Resolver(), options);
    while (composer.checkNode()) {
      Node root = composer.getNode();
      boolean isSecret =
          root instanceof MappingNode mapping && "Secret".equals(scalar(mapping, "kind"));
      visit("", root, isSecret ? Form.KUBERNETES_SECRET : Form.YAML);
      document++;
    }
    return settings;
  }

  /** An anchored value is one setting, however many aliases it has. */
  private void visit(String name, Node node, Form form) {
    if (node.getAnchor() != null && !seen.add(node)) {
      return;
    }
    int start = node.getStartMark().getIndex();
    switch (node) {
      case MappingNode template
          when isFlow(template.getFlowStyle()) && text.startsWith("{{", start) -> {
        // an expression of a template, which happens to be valid YAML
        int end = node.getEndMark().getIndex();
        add(Form.VARIABLE, name, text.substring(start, end), lines.at(start), start, end);
      }
      case MappingNode mapping ->
          visit(
              name,
              mapping,
              form == Form.YAML && isFlow(mapping.getFlowStyle()) ? Form.YAML_FLOW : form);
      case SequenceNode sequence -> {
        Form inner = form == Form.YAML && isFlow(sequence.getFlowStyle()) ? Form.YAML_FLOW : form;
        int index = 0;
        for (Node each : sequence.getValue()) {
          visit(Setting.nested(name, "[" + index++ + "]"), each, inner);
        }
      }
      case ScalarNode scalar -> visit(name, scalar, form);
      default -> {}
    }
  }

  private static boolean isFlow(FlowStyle style) {
    return style == FlowStyle.FLOW;
  }

  private void visit(String name, MappingNode mapping, Form form) {
    String variable = scalar(mapping, "name");
    boolean refersToSecret =
        scalar(mapping, "secretName") != null || scalar(mapping, "existingSecret") != null;
    for (NodeTuple tuple : mapping.getValue()) {
      String key = tuple.getKeyNode() instanceof ScalarNode scalar ? key(scalar) : "?";
      if (variable != null && key.equals("value")) {
        visit(variable, tuple.getValueNode(), form);
      } else if (refersToSecret && key.endsWith("Key") && isNameOfKey(tuple.getValueNode())) {
        visit(Setting.nested(name, key), tuple.getValueNode(), Form.TEXT);
      } else {
        visit(Setting.nested(name, key), tuple.getValueNode(), form);
      }
    }
  }

  private static boolean isNameOfKey(Node node) {
    return node instanceof ScalarNode scalar && NAME_OF_KEY.matcher(scalar.getValue()).matches();
  }

  private void visit(String name, ScalarNode scalar, Form form) {
    int start = scalar.getStartMark().getIndex();
    int end = scalar.getEndMark().getIndex();
    Matcher properties = PROPERTIES.matcher(text).region(start, end);
    start = properties.lookingAt() ? properties.end() : start;
    int line = lines.at(start);
    String value = value(scalar);
    Matcher assignment = ASSIGNMENT.matcher(value);
    if (!isEmbedded
        && scalar.getScalarStyle() == ScalarStyle.LITERAL
        && FILE.matcher(name).matches()) {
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
    FileLimit.check(settings);
  }

  private void embedded(String name, String value, int line) {
    List<Setting> inner =
        name.endsWith("s")
            ? PropertiesSettings.of(value, Form.EMBEDDED)
            : new YamlSettings(value, true).read();
    for (Setting each : inner) {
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

  private @Nullable String scalar(MappingNode mapping, String name) {
    for (NodeTuple tuple : mapping.getValue()) {
      if (tuple.getKeyNode() instanceof ScalarNode key
          && key.getValue().equals(name)
          && tuple.getValueNode() instanceof ScalarNode value) {
        return key(value);
      }
    }
    return null;
  }

  private String key(ScalarNode scalar) {
    return value(scalar.getTag(), Setting.shortened(scalar.getValue()));
  }

  /** A tag of a tool, such as {@code !Ref} or {@code !vault}, marks a reference or a ciphertext. */
  private String value(ScalarNode scalar) {
    return scalar.getTag().startsWith("!") ? "" : value(scalar.getTag(), scalar.getValue());
  }

  /** The text of a value as the application sees it: {@code 010} is 8. */
  private String value(Tag tag, String value) {
    if (tag.equals(Tag.NULL)) {
      return "";
    }
    if (!TYPED.contains(tag) || value.length() > MAX_TYPED || CANONICAL.matcher(value).matches()) {
      return value.replace(AT, '@');
    }
    try {
      Object loaded = typed.load(value);
      return String.valueOf(loaded);
    } catch (NumberFormatException ex) {
      return value;
    }
  }
}
