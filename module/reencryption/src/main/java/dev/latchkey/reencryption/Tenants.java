package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.Route;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Tells Latchkey how to reach the rows of each tenant when it counts or re-encrypts rows. Declare
 * the tenants if one connection does not show all rows: behind a routing data source, with
 * Hibernate's multi-tenancy, or under row-level security. A {@code Tenants} bean applies to the
 * {@link JdbcColumn} of every {@link Reencryption} bean and to all encrypted attributes.
 *
 * <pre class="code">
 * &#064;Bean
 * Tenants tenants(TenantRepository repository) {
 *   return Tenants.of(repository::findAllNames, TenantContext::runAs);
 * }
 * </pre>
 *
 * @since 0.1
 */
public final class Tenants {

  private final @Nullable Supplier<? extends Collection<String>> names;
  private final BiConsumer<String, Runnable> runAs;
  private final @Nullable TransactionSetup setup;

  private Tenants(
      @Nullable Supplier<? extends Collection<String>> names,
      BiConsumer<String, Runnable> runAs,
      @Nullable TransactionSetup setup) {
    this.names = names;
    this.runAs = runAs;
    this.setup = setup;
  }

  /**
   * Declares tenants that the data source selects by the state of the current thread, such as a
   * {@code ThreadLocal}.
   *
   * @param names all tenants that have rows, including inactive ones; called for each count and run
   * @param runAs selects the given tenant, runs the task, and returns only when the task is
   *     complete; may be called on several threads at the same time
   */
  public static Tenants of(
      Supplier<? extends Collection<String>> names, BiConsumer<String, Runnable> runAs) {
    return new Tenants(names, runAs, null);
  }

  /**
   * Declares tenants that a statement selects at the start of each transaction, such as {@code
   * select set_config('app.tenant', ?, true)}.
   *
   * @param names all tenants that have rows, including inactive ones; called for each count and run
   */
  public static Tenants perTransaction(
      Supplier<? extends Collection<String>> names, TransactionSetup setup) {
    return new Tenants(names, (tenant, task) -> task.run(), setup);
  }

  /**
   * Declares that all targets of a routing data source hold the same rows, as a primary database
   * and its replicas do. Latchkey uses the default target, which must be the primary database.
   */
  public static Tenants sameRows() {
    return new Tenants(/* names= */ null, (tenant, task) -> task.run(), /* setup= */ null);
  }

  /** Selects a tenant for one transaction. */
  @FunctionalInterface
  public interface TransactionSetup {

    /**
     * Selects the tenant on this connection. The selection must end with the current transaction.
     */
    void select(String tenant, Connection connection) throws SQLException;
  }

  boolean isSameRows() {
    return names == null;
  }

  /** The way to the rows of each tenant that exists now, in a stable order. */
  List<Route> routes(DataSource dataSource) {
    if (names == null) {
      return List.of(Route.toPrimary(dataSource));
    }
    List<Route> all = ofEachTenant(dataSource);
    if (all.isEmpty()) {
      throw new LatchkeyException(
          "The declared Tenants have no names, so no row can be counted",
          "Return every tenant that has rows, including inactive ones.");
    }
    return all;
  }

  /** Returns the route of each tenant; empty if there is no tenant. */
  List<Route> ofEachTenant(DataSource dataSource) {
    Collection<String> all = new TreeSet<>();
    Supplier<? extends Collection<String>> declared = names;
    if (declared != null) {
      unchecked(() -> all.addAll(declared.get()));
    }
    return all.stream().map(name -> route(dataSource, name)).toList();
  }

  private Route route(DataSource dataSource, String name) {
    Tenant tenant = new Tenant(name, runAs, setup);
    return new Route(dataSource, name, tenant, setup == null ? null : tenant, false);
  }

  /** Kotlin code throws checked exceptions from any method, which no count or probe expects. */
  private static void unchecked(Runnable code) {
    try {
      code.run();
    } catch (RuntimeException ex) {
      throw ex;
    } catch (Exception ex) {
      if (ex instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new LatchkeyException(
          "A task for the declared Tenants has failed with " + ex.getClass().getName(),
          "Remove the cause of that exception.",
          ex);
    }
  }

  /** Unlike lambdas, it makes the routes to one tenant equal. */
  private record Tenant(
      String name, BiConsumer<String, Runnable> runAs, @Nullable TransactionSetup setup)
      implements Consumer<Runnable>, Route.Setup {

    @Override
    public void accept(Runnable task) {
      unchecked(() -> runAs.accept(name, task));
    }

    @Override
    public void prepare(Connection connection) throws SQLException {
      Objects.requireNonNull(setup).select(name, connection);
    }
  }
}
