package dev.latchkey.reencryption.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.internal.FieldTypes;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds out what is behind a data source. */
public final class DataSources {

  private static final boolean HAS_SPRING_JDBC =
      ClassUtils.isPresent(
          "org.springframework.jdbc.datasource.DataSourceUtils",
          DataSources.class.getClassLoader());

  private DataSources() {}

  /**
   * The router that a data source is or delegates to, or null. Many delegates do not implement
   * {@code unwrap}, so their fields are searched as well.
   */
  public static @Nullable Router router(DataSource dataSource) {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Object> open = new ArrayDeque<>(List.of(dataSource));
    while (!open.isEmpty()) {
      Object next = open.remove();
      if (!seen.add(next)) {
        continue;
      }
      Router known =
          HAS_SPRING_JDBC && next instanceof DataSource source ? SpringJdbc.router(source) : null;
      if (known != null) {
        return known;
      }
      List<Field> fields = fields(next);
      if (next instanceof TenantDataSource || fields.stream().anyMatch(DataSources::holdsRoutes)) {
        return new Router(next.getClass(), Map.of());
      }
      if (Proxy.isProxyClass(next.getClass())) {
        open.add(Proxy.getInvocationHandler(next));
      }
      for (Field field : fields) {
        if (field.trySetAccessible()
            && ReflectionUtils.getField(field, next) instanceof DataSource delegate) {
          open.add(delegate);
        }
      }
    }
    return null;
  }

  /** Where rows may be written while no tenant is chosen, by the name of the route. */
  public static Map<String, DataSource> withoutTenant(DataSource dataSource) {
    DataSource ofDefault =
        dataSource instanceof TenantDataSource tenants ? tenants.ofDefaultTenant() : null;
    Map<String, DataSource> routes = new LinkedHashMap<>();
    if (ofDefault != null) {
      routes.put("default tenant", ofDefault);
    }
    routes.put("default route", dataSource);
    return routes;
  }

  private static List<Field> fields(Object object) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
      FieldTypes.loadable(type::getDeclaredFields)
          .filter(field -> !Modifier.isStatic(field.getModifiers()))
          .forEach(fields::add);
    }
    return fields;
  }

  private static boolean holdsRoutes(Field field) {
    return DataSource.class.isAssignableFrom(FieldTypes.of(field).asMap().getGeneric(1).toClass());
  }

  /** The data source without the proxy that makes it join the caller's transaction. */
  static DataSource outsideTransactions(DataSource dataSource) {
    return HAS_SPRING_JDBC ? SpringJdbc.outsideTransactions(dataSource) : dataSource;
  }

  /** Whether a data source hands the same connection to all threads. */
  static boolean sharesConnection(DataSource dataSource) {
    return HAS_SPRING_JDBC && SpringJdbc.single(dataSource) != null;
  }

  /** Lets counts, runs and the JDBC store take turns if they share one connection. */
  static void inTurn(DataSource dataSource, Runnable work) {
    Object shared = HAS_SPRING_JDBC ? SpringJdbc.single(dataSource) : null;
    if (shared == null) {
      work.run();
      return;
    }
    synchronized (shared) {
      work.run();
    }
  }

  /** Whether all threads share one connection, and one of them has a transaction on it. */
  public static boolean isBusy(DataSource dataSource) {
    return HAS_SPRING_JDBC && SpringJdbc.isBusy(dataSource);
  }

  /** Latchkey would commit or roll back the caller's work, and count what is not committed. */
  static void requireOwnTransaction(DataSource dataSource, Connection connection)
      throws SQLException {
    if (HAS_SPRING_JDBC && SpringJdbc.isInCallersTransaction(connection)) {
      throw new LatchkeyException(
          "The DataSource returned the connection of the caller's transaction",
          "Count and re-encrypt outside of transactions, or use a DataSource that returns"
              + " separate connections.");
    }
    if (isBusy(dataSource)) {
      throw new LatchkeyException(
          "The DataSource shares one connection, which is in a transaction",
          "Try again after that transaction, or use a connection pool.");
    }
  }
}
