package dev.latchkey.command.internal.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Measures the aliases of YAML without expanding them. Each line can double the result. */
final class YamlAliases {

  private static final long ENDLESS = Integer.MAX_VALUE;

  /** A value that has begun, at a position in the expanded text. */
  private record Open(@Nullable String anchor, long start) {}

  private final Map<String, Long> lengths = new HashMap<>();
  private final Deque<Open> open = new ArrayDeque<>();
  private long added;

  private YamlAliases() {}

  /** Returns by how many characters a text grows if each alias is replaced with its value. */
  static long addedBy(byte[] yaml) {
    YamlAliases aliases = new YamlAliases();
    if (new String(yaml, ISO_8859_1).contains("&")) {
      try {
        new Yaml().parse(new UnicodeReader(new ByteArrayInputStream(yaml))).forEach(aliases::add);
      } catch (YAMLException ex) {
        // Spring Boot's loader stops at the same place, and reports it
      }
    }
    return aliases.added;
  }

  private void add(Event event) {
    if (event instanceof AliasEvent alias) {
      added = Math.min(ENDLESS, added + lengths.getOrDefault(alias.getAnchor(), 0L));
    } else if (event instanceof NodeEvent node) {
      open.push(new Open(node.getAnchor(), node.getStartMark().getIndex() + added));
      if (node.getAnchor() != null) {
        lengths.put(node.getAnchor(), ENDLESS); // for an alias within the value itself
      }
    }
    if (event instanceof ScalarEvent || event instanceof CollectionEndEvent) {
      Open value = open.pop();
      if (value.anchor() != null) {
        lengths.put(value.anchor(), event.getEndMark().getIndex() + added - value.start());
      }
    }
  }
}
