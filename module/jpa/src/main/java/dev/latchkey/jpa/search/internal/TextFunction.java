package dev.latchkey.jpa.search.internal;

import java.util.List;
import org.hibernate.query.sqm.function.FunctionRenderer;
import org.hibernate.query.sqm.function.SelfRenderingFunctionSqlAstExpression;
import org.hibernate.query.sqm.sql.SqmToSqlAstConverter;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.type.BasicType;

/** Calls a function of HQL that returns text, in the SQL of any dialect. */
final class TextFunction {

  private TextFunction() {}

  static Expression call(String name, SqmToSqlAstConverter converter, Expression... arguments) {
    var context = converter.getCreationContext();
    BasicType<String> type = context.getTypeConfiguration().getBasicTypeForJavaType(String.class);
    var function = (FunctionRenderer) context.getSqmFunctionRegistry().getFunctionDescriptor(name);
    return new SelfRenderingFunctionSqlAstExpression<>(
        name, function, List.of(arguments), type, type);
  }
}
