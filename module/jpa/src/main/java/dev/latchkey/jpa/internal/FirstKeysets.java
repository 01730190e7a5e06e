package dev.latchkey.jpa.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.table.internal.MappedColumn;
import dev.latchkey.key.live.internal.AbsentKeysets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.SessionEventListener;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.resource.jdbc.spi.PhysicalConnectionHandlingMode;
import org.hibernate.resource.transaction.spi.DdlTransactionIsolator;
import org.hibernate.resource.transaction.spi.TransactionCoordinator;
import org.hibernate.resource.transaction.spi.TransactionCoordinatorBuilder;
import org.hibernate.resource.transaction.spi.TransactionCoordinatorOwner;
import org.hibernate.service.spi.ServiceBinding;
import org.hibernate.tool.schema.internal.exec.JdbcContext;

/**
 * Creates the keysets of a first start before a session takes its connection. At the first use of a
 * key, the session may hold the only connection of the pool.
 */
@SuppressWarnings("serial") // Hibernate does not serialize services
final class FirstKeysets implements TransactionCoordinatorBuilder, SessionEventListener {

  private final TransactionCoordinatorBuilder transactions;
  private final AbsentKeysets absent;
  private final Set<String> checked;

  private FirstKeysets(
      TransactionCoordinatorBuilder transactions, AbsentKeysets absent, Set<String> checked) {
    this.transactions = transactions;
    this.absent = absent;
    this.checked = checked;
  }

  /**
   * Wraps the one service that Hibernate calls for each new session, unless all keysets exist.
   *
   * @param isChecked whether startup has no further rows to examine
   */
  static void register(
      SessionFactoryImplementor factory, List<MappedColumn> columns, boolean isChecked) {
    AbsentKeysets absent = columns.get(0).declared().keysets().get(0).registry().absent();
    if (!absent.isEmpty()) {
      ServiceBinding<TransactionCoordinatorBuilder> binding =
          requireNonNull(
              factory
                  .getServiceRegistry()
                  .locateServiceBinding(TransactionCoordinatorBuilder.class));
      TransactionCoordinatorBuilder transactions =
          factory
              .getSessionFactoryOptions()
              .getServiceRegistry()
              .requireService(TransactionCoordinatorBuilder.class);
      binding.setService(
          new FirstKeysets(transactions, absent, isChecked ? keysetsOf(columns) : Set.of()));
    }
  }

  private static Set<String> keysetsOf(List<MappedColumn> columns) {
    Set<String> names = new HashSet<>();
    for (MappedColumn column : columns) {
      column.declared().keysets().forEach(each -> names.add(each.keyset()));
      Stream.ofNullable(column.index()).forEach(each -> names.add(each.index().keyset()));
    }
    return names;
  }

  @Override
  public void jdbcConnectionAcquisitionStart() {
    absent.createBeforeUse(checked);
  }

  @Override
  public TransactionCoordinator buildTransactionCoordinator(
      TransactionCoordinatorOwner owner, TransactionCoordinatorBuilder.Options options) {
    if (!absent.isEmpty() && options instanceof SharedSessionContractImplementor session) {
      session.getEventListenerManager().addListener(this);
    }
    return transactions.buildTransactionCoordinator(owner, options);
  }

  @Override
  public boolean isJta() {
    return transactions.isJta();
  }

  @Override
  public PhysicalConnectionHandlingMode getDefaultConnectionHandlingMode() {
    return transactions.getDefaultConnectionHandlingMode();
  }

  @Override
  public DdlTransactionIsolator buildDdlTransactionIsolator(JdbcContext context) {
    return transactions.buildDdlTransactionIsolator(context);
  }
}
