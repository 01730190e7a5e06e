package dev.latchkey.command.internal.build;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the resources that the task {@code processResources} passes through {@code expand}. */
final class GradleExpand {

  private static final String TEXT = "\"[^\"\\n]*+\"|'[^'\\n]*+'";

  private static final Pattern TOKEN = Pattern.compile(TEXT + "|[{}]|\\bexpand\\b");

  private static final Pattern LITERAL = Pattern.compile(TEXT);

  /** In parentheses, or up to the end of the statement. */
  private static final String ARGUMENTS = "\\s*+(?:\\([^)]*+|(?:,\\s*+|[^\\n;,]++)*+)";

  private GradleExpand() {}

  /** Returns one set for each call in a script without comments. */
  static List<ResourceSet> in(String script) {
    if (!script.contains("expand")) {
      return List.of();
    }
    List<Block> calls = new ArrayList<>();
    Deque<Block> open = new ArrayDeque<>(List.of(new Block("", new StringBuilder())));
    Matcher token = TOKEN.matcher(script);
    for (int start = 0; token.find(); start = token.end()) {
      Block block = open.element();
      block.body.append(script, start, token.start());
      if (token.group().equals("{")) {
        open.push(new Block(block.withLastStatement(), new StringBuilder()));
        block.body.append(';');
      } else if (token.group().equals("}") && open.size() > 1) {
        open.pop();
      } else if (token.group().equals("expand")) {
        block.body.append(token.group());
        calls.add(new Block(block.withLastStatement(), block.body));
      } else {
        block.body.append(token.group());
      }
    }
    return calls.stream().filter(Block::copiesResources).map(Block::resources).toList();
  }

  private static List<String> arguments(String method, CharSequence code) {
    return Pattern.compile("\\b" + method + ARGUMENTS)
        .matcher(code)
        .results()
        .flatMap(call -> LITERAL.matcher(call.group()).results())
        .map(each -> each.group().substring(1, each.group().length() - 1))
        .toList();
  }

  /**
   * The code between two braces.
   *
   * @param headers the statements that open this block and the blocks around it
   * @param body its text without nested blocks
   */
  private record Block(String headers, StringBuilder body) {

    String withLastStatement() {
      String text =
          body.toString().stripTrailing().replaceAll("(?<=[,(\\[])\\s++|\\n *+(?=[)\\].])", "");
      return headers
          + "\n"
          + text.substring(Math.max(text.lastIndexOf('\n'), text.lastIndexOf(';')) + 1);
    }

    boolean copiesResources() {
      List<String> sources = arguments("from", headers.contains("copySpec") ? body : headers);
      return headers.matches("(?s).*[pP]rocessResources.*")
          && (sources.isEmpty()
              || sources.stream().anyMatch(it -> it.matches(".*main/resources/?")));
    }

    ResourceSet resources() {
      List<String> includes = new ArrayList<>(arguments("filesMatching", headers));
      arguments("(?:name|path)(?: *==|\\.endsWith|\\.equals)", headers)
          .forEach(it -> includes.add("**/*" + it));
      List<String> excludes = new ArrayList<>(arguments("filesNotMatching", headers));
      excludes.addAll(arguments("exclude", body));
      return new ResourceSet(includes.isEmpty() ? arguments("include", body) : includes, excludes);
    }
  }
}
