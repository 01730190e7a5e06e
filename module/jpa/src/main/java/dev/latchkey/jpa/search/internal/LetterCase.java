package dev.latchkey.jpa.search.internal;

import java.util.List;
import java.util.Locale;
import org.hibernate.query.sqm.function.FunctionRenderer;
import org.hibernate.query.sqm.function.SelfRenderingFunctionSqlAstExpression;
import org.hibernate.query.sqm.sql.SqmToSqlAstConverter;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.type.BasicType;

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
    if (this == UNCHANGED) {
      return text;
    }
    String name = name().toLowerCase(Locale.ROOT);
    var context = converter.getCreationContext();
    BasicType<String> type = context.getTypeConfiguration().getBasicTypeForJavaType(String.class);
    var function = (FunctionRenderer) context.getSqmFunctionRegistry().getFunctionDescriptor(name);
    return new SelfRenderingFunctionSqlAstExpression<>(name, function, List.of(text), type, type);
  }
}
