package dev.latchkey.sql.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * A sequence of tokens: a statement, an expression, or a part of one.
 *
 * @param source the whole text that was read
 */
public record Sql(String source, List<Token> tokens) {

  /** Parses SQL; empty if the text is not recognized, for example because a quote is not closed. */
  public static Optional<Sql> read(String text) {
    return Tokenizer.read(text).map(tokens -> new Sql(text, tokens));
  }

  /** Whether a text may name something. A text that is not recognized may if it has the letters. */
  public static boolean mayName(String text, String name) {
    return read(text)
        .map(sql -> sql.names(name))
        .orElseGet(() -> text.toLowerCase(Locale.ROOT).contains(name.toLowerCase(Locale.ROOT)));
  }

  public int size() {
    return tokens.size();
  }

  public boolean isEmpty() {
    return tokens.isEmpty();
  }

  /** Returns the token at an index; outside of the sequence, a token that matches nothing. */
  public Token at(int index) {
    return index >= 0 && index < size() ? tokens.get(index) : Token.END;
  }

  public Token last() {
    return at(size() - 1);
  }

  /** The only token; if there are several, one that matches nothing. */
  public Token only() {
    return size() == 1 ? at(0) : Token.END;
  }

  public Sql from(int start) {
    return new Sql(source, tokens.subList(Math.min(start, size()), size()));
  }

  public Sql before(int end) {
    return new Sql(source, tokens.subList(0, Math.clamp(end, 0, size())));
  }

  /** The content of a group. */
  public Sql inside(int index) {
    return new Sql(source, at(index).inner());
  }

  /** Whether a name and its arguments begin at an index. */
  public boolean isCall(int index) {
    return at(index).isName() && at(index + 1).text().startsWith("(");
  }

  /** Whether this SQL is exactly one call of one of these functions. */
  public boolean isCallOf(String... functions) {
    return size() == 2 && isCall(0) && at(0).is(functions);
  }

  public boolean isQuery() {
    Sql first = this;
    while (first.at(0).isGroup()
        && (first.size() == 1 || first.at(1).is("union", "except", "intersect"))) {
      first = first.inside(0);
    }
    return first.at(0).is("select", "with");
  }

  /** The indexes that meet a condition, outside of groups and of {@code case} expressions. */
  public List<Integer> indexes(IntPredicate condition) {
    List<Integer> found = new ArrayList<>();
    int depth = 0;
    for (int i = 0; i < size(); i++) {
      if (depth == 0 && condition.test(i)) {
        found.add(i);
      }
      if (at(i).is("case")) {
        depth++;
      } else if (at(i).is("end") && depth > 0) {
        depth--;
      }
    }
    return found;
  }

  /** The index of the first of these keywords or symbols; the size if there is none. */
  public int indexOf(String... words) {
    return indexes(i -> at(i).is(words)).stream().findFirst().orElse(size());
  }

  /** The parts between keywords or symbols. */
  public List<Sql> split(String... separators) {
    return splitAt(indexes(i -> at(i).is(separators)));
  }

  /** The parts between the tokens with these indexes. */
  public List<Sql> splitAt(List<Integer> separators) {
    List<Sql> parts = new ArrayList<>();
    int start = 0;
    for (int separator : separators) {
      parts.add(before(separator).from(start));
      start = separator + 1;
    }
    parts.add(from(start));
    return parts;
  }

  /** Returns this SQL without enclosing parentheses. */
  public Sql unwrapped() {
    Sql sql = this;
    while (sql.only().text().startsWith("(")) {
      sql = sql.inside(0);
    }
    return sql;
  }

  /** An expression without the parentheses, casts and collations around it. */
  public Sql withoutCasts() {
    Sql sql = unwrapped();
    for (Sql operand = sql.operand(); operand.size() > 0; operand = sql.operand()) {
      sql = operand.unwrapped();
    }
    return sql;
  }

  /** Returns the operand of a cast; empty if this is not a cast. */
  private Sql operand() {
    Sql arguments = inside(1);
    if (isCallOf("cast", "try_cast")) {
      return arguments.before(arguments.indexOf("as"));
    }
    if (isCallOf("convert")) {
      List<Sql> two = arguments.split(",", "using");
      boolean isTypeFirst = arguments.at(0).is("varchar", "nvarchar", "varbinary"); // SQL Server
      return two.size() == 2 ? two.get(isTypeFirst ? 1 : 0) : before(0);
    }
    int end = isCall(0) ? 2 : 1;
    int next = end;
    while (at(next).is("::", "collate") && at(next + 1).isName()) {
      next += at(next + 2).is("varying") ? 3 : 2;
      next += at(next).isGroup() ? 1 : 0;
    }
    return before(next > end && next == size() ? end : 0);
  }

  /** All tokens, also those in groups. */
  public Stream<Token> all() {
    return sequences().flatMap(each -> each.tokens.stream());
  }

  /** This sequence, and the content of all groups in it at any depth. */
  public Stream<Sql> sequences() {
    List<Sql> found = new ArrayList<>(List.of(this));
    for (int next = 0; next < found.size(); next++) {
      for (Token token : found.get(next).tokens) {
        if (token.isGroup()) {
          found.add(new Sql(source, token.inner()));
        }
      }
    }
    return found.stream();
  }

  /** Whether any name in it ends with this part. */
  public boolean names(String name) {
    return all().anyMatch(token -> token.isNamed(name));
  }

  /** Returns the text as it is in the source. */
  @Override
  public String toString() {
    return isEmpty() ? "" : source.substring(at(0).start(), last().end());
  }
}
