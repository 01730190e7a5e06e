package dev.latchkey.reencryption;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Records what passes a data source, and imitates other drivers. */
final class Watched {

  private static final List<Class<?>> WATCHED =
      List.of(Connection.class, PreparedStatement.class, ResultSet.class, DatabaseMetaData.class);

  final List<String> statements = new ArrayList<>();
  int rows;
  boolean hidesUpdateCounts;
  Consumer<String> beforeStatement = sql -> {};
  @Nullable String product;

  private final DataSource target;

  Watched(DataSource target) {
    this.target = target;
  }

  DataSource dataSource() {
    return (DataSource) watch(DataSource.class, target);
  }

  private Object watch(Class<?> type, Object object) {
    return Proxy.newProxyInstance(
        getClass().getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) -> {
          Object result;
          try {
            result = method.invoke(object, arguments);
          } catch (InvocationTargetException ex) {
            throw ex.getCause();
          }
          switch (method.getName()) {
            case "prepareStatement" -> {
              statements.add((String) arguments[0]);
              beforeStatement.accept((String) arguments[0]);
            }
            case "next" -> rows += result.equals(true) ? 1 : 0;
            case "getDatabaseProductName" -> result = product == null ? result : product;
            case "executeBatch" -> {
              if (hidesUpdateCounts) {
                Arrays.fill((int[]) result, Statement.SUCCESS_NO_INFO);
              }
            }
            default -> {}
          }
          return WATCHED.contains(method.getReturnType())
              ? watch(method.getReturnType(), result)
              : result;
        });
  }
}
