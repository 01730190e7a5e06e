package dev.latchkey.jpa.internal;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.jpa.hibernate.internal.NewSessions;
import dev.latchkey.key.live.internal.AbsentKeysets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.SessionEventListener;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;

/**
 * Creates the keysets of a first start before a session takes its connection. At the first use of a
 * key, the session may hold the only connection of the pool.
 */
@SuppressWarnings("serial") // only sessions of a first start have this listener
final class FirstKeysets implements SessionEventListener {

  private final AbsentKeysets absent;
  private final Set<String> checked;

  private FirstKeysets(AbsentKeysets absent, Set<String> checked) {
    this.absent = absent;
    this.checked = checked;
  }

  /**
   * Listens to each new session, unless all keysets exist.
   *
   * @param isChecked whether startup has no further rows to examine
   */
  static void register(
      SessionFactoryImplementor factory, List<AttributeColumn> columns, boolean isChecked) {
    AbsentKeysets absent = columns.get(0).declared().keysets().get(0).registry().absent();
    if (!absent.isEmpty()) {
      FirstKeysets first = new FirstKeysets(absent, isChecked ? keysetsOf(columns) : Set.of());
      NewSessions.observe(factory, first::listenTo);
    }
  }

  private void listenTo(SharedSessionContractImplementor session) {
    if (!absent.isEmpty()) {
      session.getEventListenerManager().addListener(this);
    }
  }

  private static Set<String> keysetsOf(List<AttributeColumn> columns) {
    Set<String> names = new HashSet<>();
    for (AttributeColumn column : columns) {
      column.declared().keysets().forEach(each -> names.add(each.keyset()));
      Stream.ofNullable(column.index()).forEach(each -> names.add(each.index().keyset()));
    }
    return names;
  }

  @Override
  public void jdbcConnectionAcquisitionStart() {
    absent.createBeforeUse(checked);
  }
}
