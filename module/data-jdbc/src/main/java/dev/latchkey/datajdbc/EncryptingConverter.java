package dev.latchkey.datajdbc;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.value.AnnotatedMembers;
import dev.latchkey.fields.internal.value.ValueCipher;
import java.lang.reflect.Modifier;
import java.sql.JDBCType;
import java.sql.SQLType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.ResolvableType;
import org.springframework.data.core.TypeInformation;
import org.springframework.data.jdbc.core.convert.DataAccessStrategy;
import org.springframework.data.jdbc.core.convert.JdbcConverter;
import org.springframework.data.jdbc.core.mapping.JdbcMappingContext;
import org.springframework.data.jdbc.core.mapping.JdbcValue;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;
import org.springframework.data.relational.core.mapping.RelationalPersistentEntity;
import org.springframework.data.relational.core.mapping.RelationalPersistentProperty;
import org.springframework.data.relational.domain.RowDocument;

/**
 * Encrypts attributes when Spring Data JDBC converts them to parameters, and decrypts rows before
 * it converts them to objects. So the application's objects contain plaintext at all times.
 */
final class EncryptingConverter implements BeanPostProcessor {

  private static final Set<String> WRITES =
      Set.of("insert", "update", "updateWithVersion", "upsert");

  private final EncryptedProperties properties;
  private final EncryptedDatabases databases;
  private final MappingContexts contexts = new MappingContexts();
  private final Map<Class<?>, Boolean> isAnnotated = new ConcurrentHashMap<>();
  private final ScopedValue<WrittenRow> written = ScopedValue.newInstance();

  EncryptingConverter(EncryptedProperties properties, EncryptedDatabases databases) {
    this.properties = properties;
    this.databases = databases;
  }

  EncryptedDatabases databases() {
    return databases;
  }

  QueryNames names() {
    return new QueryNames(properties, contexts);
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof JdbcConverter converter) {
      contexts.add(converter.getMappingContext());
      return proxy(bean, call -> convert(call, converter.getMappingContext()));
    }
    return bean instanceof DataAccessStrategy strategy
        ? proxy(bean, call -> access(call, strategy))
        : bean;
  }

  /** Whether a converter is one of those that this class has wrapped, or delegates to one. */
  static boolean encrypts(@Nullable JdbcConverter converter) {
    RelationalPersistentProperty attribute =
        new JdbcMappingContext()
            .getRequiredPersistentEntity(Probe.class)
            .getRequiredPersistentProperty("value");
    return converter != null && converter.getTargetSqlType(attribute) instanceof EncryptedType;
  }

  @SuppressWarnings("unused") // read by reflection
  private record Probe(@Encrypted("") String value) {}

  private static Object proxy(Object bean, MethodInterceptor interceptor) {
    ProxyFactory proxy = new ProxyFactory(bean);
    // Spring Data asks for the class of a converter before it applies some custom conversions
    proxy.setProxyTargetClass(
        bean instanceof JdbcConverter && !Modifier.isFinal(bean.getClass().getModifiers()));
    proxy.addAdvice(interceptor);
    return proxy.getProxy();
  }

  /** Remembers the entity that is being written: the converter sees single attributes only. */
  private @Nullable Object access(MethodInvocation call, DataAccessStrategy strategy)
      throws Throwable {
    if (!WRITES.contains(call.getMethod().getName())) {
      return call.proceed();
    }
    Class<?> entity = (Class<?>) requireNonNull(call.getArguments()[1]);
    // a root may have no encrypted attribute, but only its mapping identifies the rows of children
    if (isAnnotated.computeIfAbsent(entity, EncryptingConverter::containsAnnotation)) {
      contexts.of(entity).ifPresent(context -> databases.of(strategy).use(entity, context));
    }
    WrittenRow row =
        new WrittenRow(
            entity, call.getMethod().getName().startsWith("update"), () -> databases.of(strategy));
    return ScopedValue.where(written, row).call(call::proceed);
  }

  private static boolean containsAnnotation(Class<?> entity) {
    return AnnotatedMembers.within(ResolvableType.forClass(entity)).isPresent();
  }

  private @Nullable Object convert(MethodInvocation call, RelationalMappingContext context)
      throws Throwable {
    @Nullable Object[] arguments = call.getArguments();
    switch (call.getMethod().getName()) {
      case "getTargetSqlType" -> {
        RelationalPersistentProperty property = (RelationalPersistentProperty) arguments[0];
        if (property != null && property.isAnnotationPresent(Encrypted.class)) {
          return new EncryptedType(
              EncryptedProperties.name(property),
              written.isBound() ? written.get().next(property, context, properties) : null,
              (SQLType) requireNonNull(call.proceed()));
        }
      }
      case "writeJdbcValue" -> {
        if (arguments[2] instanceof EncryptedType type) {
          return type.write(arguments[0]);
        }
      }
      case "readAndResolve" ->
          row(arguments, context).ifPresent(row -> row.decrypt(context, properties));
      case "read" ->
          row(arguments, context).ifPresent(row -> row.decryptWithChildren(context, properties));
      default -> {}
    }
    return call.proceed();
  }

  private static Optional<ReadRow> row(
      @Nullable Object[] arguments, RelationalMappingContext context) {
    Class<?> type =
        arguments[0] instanceof TypeInformation<?> information
            ? information.getType()
            : (Class<?>) arguments[0];
    RelationalPersistentEntity<?> entity = context.getPersistentEntity(type);
    return entity != null && arguments[1] instanceof RowDocument row
        ? Optional.of(new ReadRow(row, entity))
        : Optional.empty();
  }

  /** Passes the column on from one call of the converter to the next. */
  private record EncryptedType(String attribute, WrittenRow.@Nullable Column column, SQLType stored)
      implements SQLType {

    JdbcValue write(@Nullable Object value) {
      if (value == null) {
        return JdbcValue.of(null, stored);
      }
      if (column == null) {
        throw refused();
      }
      column.tables().require(column.attribute(), value, column.schema());
      ValueCipher<Object> cipher = column.declared().cipher();
      return value instanceof byte[]
          ? JdbcValue.of(cipher.toBytes(value), JDBCType.VARBINARY)
          : JdbcValue.of(cipher.toText(value), JDBCType.VARCHAR);
    }

    private LatchkeyException refused() {
      return QueryNames.notComparable(attribute);
    }

    @Override
    public String getName() {
      return stored.getName();
    }

    @Override
    public String getVendor() {
      return stored.getVendor();
    }

    /** Patterns of {@code like} are not converted, but used with this type. */
    @Override
    public Integer getVendorTypeNumber() {
      if (column == null) {
        throw refused();
      }
      return stored.getVendorTypeNumber();
    }
  }
}
