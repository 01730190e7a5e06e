package dev.latchkey.command.internal.file;

/** Splits a source of Java or a similar language into tokens, and passes each character once. */
final class SourceTokens {

  enum Type {
    WORD,
    /** A text between double quotes. */
    STRING,
    /** A text between single quotes, in which no language replaces variables. */
    CHARACTERS,
    COMMENT,
    SYMBOL
  }

  /** The text and offsets of a literal or a comment do not include its delimiters. */
  record Token(Type type, String text, int start, int end) {

    static final Token NONE = new Token(Type.SYMBOL, "", 0, 0);

    boolean is(String symbol) {
      return !isLiteral() && text.equals(symbol);
    }

    boolean isWord() {
      return type == Type.WORD;
    }

    boolean isLiteral() {
      return type == Type.STRING || type == Type.CHARACTERS;
    }
  }

  private final String text;
  private int position;

  SourceTokens(String text) {
    this.text = text;
  }

  boolean hasNext() {
    while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
      position++;
    }
    return position < text.length();
  }

  int position() {
    return Math.min(position, text.length());
  }

  Token next() {
    char first = text.charAt(position);
    if (text.startsWith("//", position) || first == '#') {
      return inLine(Type.COMMENT, position + (first == '#' ? 1 : 2), '\n');
    }
    if (text.startsWith("/*", position)) {
      return until(Type.COMMENT, position + 2, "*/");
    }
    if (first == '"' || first == '\'') {
      Type type = first == '"' ? Type.STRING : Type.CHARACTERS;
      String block = String.valueOf(first).repeat(3);
      return text.startsWith(block, position)
          ? until(type, position + 3, block)
          : inLine(type, position + 1, first);
    }
    int end = position + 1;
    if (!Character.isJavaIdentifierPart(first)) {
      boolean isPair =
          ("=!<>+".indexOf(first) >= 0 && text.startsWith("=", end))
              || text.startsWith("?:", position);
      return token(Type.SYMBOL, position, isPair ? end + 1 : end, 0);
    }
    while (end < text.length() && Character.isJavaIdentifierPart(text.charAt(end))) {
      end++;
    }
    return token(Type.WORD, position, end, 0);
  }

  private Token until(Type type, int start, String delimiter) {
    int end = text.indexOf(delimiter, start);
    return token(type, start, end < 0 ? text.length() : end, delimiter.length());
  }

  private Token inLine(Type type, int start, char delimiter) {
    int end = start;
    while (end < text.length() && text.charAt(end) != delimiter && !isLineBreak(end)) {
      end += type != Type.COMMENT && text.charAt(end) == '\\' ? 2 : 1;
    }
    return token(type, start, Math.min(end, text.length()), 1);
  }

  private boolean isLineBreak(int offset) {
    return text.charAt(offset) == '\n' || text.charAt(offset) == '\r';
  }

  private Token token(Type type, int start, int end, int delimiter) {
    position = end + delimiter;
    return new Token(type, text.substring(start, end), start, end);
  }
}
