package dev.latchkey.sql.internal.syntax;

import dev.latchkey.sql.internal.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Splits the SQL of any supported database into tokens, and drops its comments. */
final class Tokenizer {

  private static final int DEEPEST = 100;

  private static final String OPERATOR = "<>=!~|&^#";

  private final String source;

  private final boolean hasEscapes;

  private int at;

  /** The text is not SQL, or databases would read it differently. */
  private static final class Unrecognized extends Exception {

    private static final long serialVersionUID = 1;
  }

  private Tokenizer(String source, boolean hasEscapes) {
    this.source = source;
    this.hasEscapes = hasEscapes;
  }

  /**
   * Splits SQL into tokens; empty if the text is not recognized. A backslash escapes a quote in
   * MySQL only, so a text is read both ways, and is not recognized if both ways work and differ.
   */
  static Optional<List<Token>> read(String source) {
    Optional<List<Token>> standard = new Tokenizer(source, false).all();
    if (!source.contains("\\'")) {
      return standard;
    }
    Optional<List<Token>> escaped = new Tokenizer(source, true).all();
    if (standard.isPresent() && escaped.isPresent()) {
      return standard.equals(escaped) ? standard : Optional.empty();
    }
    return standard.or(() -> escaped);
  }

  private Optional<List<Token>> all() {
    try {
      List<Token> tokens = sequence(0);
      return at == source.length() ? Optional.of(tokens) : Optional.empty();
    } catch (Unrecognized ex) {
      return Optional.empty();
    }
  }

  private List<Token> sequence(int depth) throws Unrecognized {
    require(depth <= DEEPEST);
    List<Token> tokens = new ArrayList<>();
    for (skipSpace(); at < source.length() && !isAt(")") && !isAt("]"); skipSpace()) {
      tokens.add(next(tokens.isEmpty() ? Token.END : tokens.getLast(), depth));
    }
    return List.copyOf(tokens);
  }

  private Token next(Token previous, int depth) throws Unrecognized {
    int start = at;
    if (isAt("(") || (isAt("[") && isSubscriptOf(previous))) {
      String close = source.charAt(at++) == '(' ? ")" : "]";
      List<Token> inner = sequence(depth + 1);
      require(skip(close));
      return new Token(Kind.GROUP, start, source.substring(start, at), List.of(), inner);
    }
    if (isAt("'")) {
      return token(Kind.LITERAL, start, List.of(quoted('\'', hasEscapes)));
    }
    if (isAt("$") && !Character.isDigit(peek(1))) {
      return dollarQuoted();
    }
    if (Character.isDigit(peek(0))) {
      while (isWordPart(peek(0)) || isAt(".")) {
        at++;
      }
      return token(Kind.NUMBER, start, List.of());
    }
    if (startsName(0)) {
      return nameOrPrefixedLiteral();
    }
    return parameterOrSymbol();
  }

  private boolean isSubscriptOf(Token previous) {
    return previous.is("array")
        || (previous.end() == at && (previous.isName() || previous.isGroup()));
  }

  private Token nameOrPrefixedLiteral() throws Unrecognized {
    int start = at;
    Token name = token(Kind.NAME, start, parts());
    if (!isAt("'")) {
      return name;
    }
    require(!name.is("q", "nq")); // Oracle's own delimiters
    return name.is("e", "n", "x", "b") || name.text().startsWith("_")
        ? token(Kind.LITERAL, start, List.of(quoted('\'', hasEscapes || name.is("e"))))
        : name;
  }

  private Token parameterOrSymbol() throws Unrecognized {
    int start = at;
    if (skip("::") || skip(":=")) {
      return token(Kind.SYMBOL, start, List.of());
    }
    if ((isAt(":") || isAt("@")) && startsName(1)) {
      Kind kind = source.charAt(at++) == ':' ? Kind.PARAMETER : Kind.VARIABLE;
      return token(kind, start, parts());
    }
    if (skip("?") || skip("$")) {
      while (Character.isDigit(peek(0))) {
        at++;
      }
      return token(Kind.PARAMETER, start, List.of());
    }
    boolean isOperator = OPERATOR.indexOf(source.charAt(at++)) >= 0;
    while (isOperator && OPERATOR.indexOf(peek(0)) >= 0) {
      at++;
    }
    return token(Kind.SYMBOL, start, List.of());
  }

  private List<String> parts() throws Unrecognized {
    List<String> parts = new ArrayList<>(List.of(part()));
    while (isAt(".") && (startsName(1) || peek(1) == '*')) {
      at++;
      parts.add(skip("*") ? "*" : part());
    }
    return List.copyOf(parts);
  }

  /**
   * Reads one part of a name. Hibernate's {@code {alias}} is a part, and {@code {h-schema}} belongs
   * to the next part.
   */
  private String part() throws Unrecognized {
    int start = at;
    int placeholder = placeholder(0);
    at += placeholder;
    if (placeholder > 0 && !(source.startsWith("{h-", start) && startsName(0) && !isAt("{"))) {
      return source.substring(start, at);
    }
    if (isAt("\"") || isAt("`") || isAt("[")) {
      return quoted(isAt("[") ? ']' : peek(0), false);
    }
    int word = at;
    while (isWordPart(peek(0))) {
      at++;
    }
    return source.substring(word, at);
  }

  private boolean startsName(int ahead) {
    char first = peek(ahead);
    return (isWordPart(first) && first != '$' && !Character.isDigit(first))
        || "\"`[".indexOf(first) >= 0
        || placeholder(ahead) > 0;
  }

  /** The length of a word in braces; 0 if there is none. */
  private int placeholder(int ahead) {
    if (peek(ahead) != '{') {
      return 0;
    }
    int end = ahead + 1;
    while (isWordPart(peek(end)) || peek(end) == '-') {
      end++;
    }
    return peek(end) == '}' ? end + 1 - ahead : 0;
  }

  private static boolean isWordPart(char next) {
    return Character.isLetterOrDigit(next)
        || Character.isSurrogate(next)
        || next == '_'
        || next == '$';
  }

  private String quoted(char close, boolean escapes) throws Unrecognized {
    StringBuilder content = new StringBuilder();
    for (at++; ; at++) {
      require(at < source.length());
      if ((escapes && isAt("\\")) || (peek(0) == close && peek(1) == close)) {
        at++;
      } else if (peek(0) == close) {
        at++;
        return content.toString();
      }
      content.append(peek(0));
    }
  }

  private Token dollarQuoted() throws Unrecognized {
    int start = at++;
    while (isWordPart(peek(0)) && !isAt("$")) {
      at++;
    }
    require(skip("$"));
    String tag = source.substring(start, at);
    int end = source.indexOf(tag, at);
    require(end >= 0);
    String content = source.substring(at, end);
    at = end + tag.length();
    return token(Kind.LITERAL, start, List.of(content));
  }

  /**
   * Skips whitespace and comments. Elsewhere than at the start of a line, {@code #} is an operator
   * of PostgreSQL.
   */
  private void skipSpace() throws Unrecognized {
    boolean startsLine = at == 0;
    while (at < source.length()) {
      if (isAt("--") || (startsLine && isAt("#") && peek(1) != '>')) {
        while (at < source.length() && !isAt("\n") && !isAt("\r")) {
          at++;
        }
      } else if (isAt("/*")) {
        skipComment();
      } else if (Character.isWhitespace(peek(0))) {
        startsLine |= source.charAt(at++) == '\n';
      } else {
        return;
      }
    }
  }

  /** MySQL runs some comments, and only some databases let comments nest. */
  private void skipComment() throws Unrecognized {
    int end = source.indexOf("*/", at + 2);
    require(end >= 0 && !isAt("/*!") && !isAt("/*M!"));
    require(!source.substring(at + 2, end + 1).contains("/*"));
    at = end + 2;
  }

  private Token token(Kind kind, int start, List<String> parts) {
    return new Token(kind, start, source.substring(start, at), parts, List.of());
  }

  private char peek(int ahead) {
    return at + ahead < source.length() ? source.charAt(at + ahead) : '\0';
  }

  private boolean isAt(String text) {
    return source.startsWith(text, at);
  }

  private boolean skip(String text) {
    boolean isNext = isAt(text);
    at += isNext ? text.length() : 0;
    return isNext;
  }

  private static void require(boolean condition) throws Unrecognized {
    if (!condition) {
      throw new Unrecognized();
    }
  }
}
