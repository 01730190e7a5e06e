package dev.latchkey.jpa.query.internal;

import dev.latchkey.fields.internal.mapping.SqlGuard;
import java.sql.Connection;
import java.util.function.IntFunction;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.ThrowingFunction;

/** Native SQL that a session runs, from a repository, a named query or the application's code. */
record NativeCall(IntFunction<@Nullable Object> values, SharedSessionContractImplementor session)
    implements SqlGuard.Call {

  /**
   * Is bound during a native repository method, and true if its SQL or count query has the comment.
   */
  static final ScopedValue<Boolean> DELIBERATE = ScopedValue.newInstance();

  void check(String sql, SqlGuard guard) {
    if (!DELIBERATE.orElse(false)) {
      guard.check(sql, "a native query", this);
    }
  }

  @Override
  public @Nullable Object valueOf(String name, int position) {
    return values.apply(position);
  }

  @Override
  public boolean isDeclared() {
    return DELIBERATE.isBound();
  }

  @Override
  public <T> T ask(ThrowingFunction<Connection, T> question) {
    return session.doReturningWork(question::apply);
  }
}
