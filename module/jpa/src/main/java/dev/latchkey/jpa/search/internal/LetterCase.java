package dev.latchkey.jpa.search.internal;

import java.util.Locale;
import org.hibernate.query.sqm.sql.SqmToSqlAstConverter;
import org.hibernate.sql.ast.tree.expression.Expression;

/** Whether a query wraps a text in {@code lower} or {@code upper}. */
enum LetterCase {
  UNCHANGED,
  LOWER,
  UPPER;

  static LetterCase ofFunction(String name) {
    return name.equalsIgnoreCase("lower")
        ? LOWER
        : name.equalsIgnoreCase("upper") ? UPPER : UNCHANGED;
  }

  String apply(String text) {
    return switch (this) {
      case UNCHANGED -> text;
      case LOWER -> text.toLowerCase(Locale.ROOT);
      case UPPER -> text.toUpperCase(Locale.ROOT);
    };
  }

  /** Lets the database change the case, as it would without encryption. */
  Expression apply(Expression text, SqmToSqlAstConverter converter) {
    return this == UNCHANGED
        ? text
        : TextFunction.call(name().toLowerCase(Locale.ROOT), converter, text);
  }
}
