package dev.latchkey.jpa.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.key.live.internal.AbsentKeysets;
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
  private final boolean isChecked;

  private FirstKeysets(
      TransactionCoordinatorBuilder transactions, AbsentKeysets absent, boolean isChecked) {
    this.transactions = transactions;
    this.absent = absent;
    this.isChecked = isChecked;
  }

  /**
   * Wraps the one service that Hibernate calls for each new session, unless all keysets exist.
   *
   * @param isChecked whether startup has no further rows to examine
   */
  static void register(SessionFactoryImplementor factory, AbsentKeysets absent, boolean isChecked) {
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
      binding.setService(new FirstKeysets(transactions, absent, isChecked));
    }
  }

  @Override
  public void jdbcConnectionAcquisitionStart() {
    absent.createBeforeUse(isChecked);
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
