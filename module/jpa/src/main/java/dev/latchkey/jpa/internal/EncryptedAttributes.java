package dev.latchkey.jpa.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.internal.EncryptedType;
import dev.latchkey.fields.internal.EncryptedTypes;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.AttributeRules;
import dev.latchkey.fields.internal.mapping.Searchable;
import dev.latchkey.fields.internal.mapping.SqlGuard;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.watch.EncryptedColumns;
import dev.latchkey.jpa.column.internal.BulkWrites;
import dev.latchkey.jpa.column.internal.ColumnNames;
import jakarta.persistence.EntityManagerFactory;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Value;
import org.hibernate.models.spi.MemberDetails;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.type.CompositeType;
import org.hibernate.type.CustomType;
import org.hibernate.type.Type;
import org.hibernate.usertype.UserType;
import org.jspecify.annotations.Nullable;

/** The encrypted attributes of the entities of one session factory, by column. */
public final class EncryptedAttributes implements EncryptedTypes {

  private final ColumnCiphers ciphers;
  private final BlindIndexes indexes;
  private final EncryptedFactories factories;
  private final Map<String, EncryptedAttribute> columns = new LinkedHashMap<>();
  private final BulkWrites bulk = new BulkWrites();
  private final Map<Member, EncryptedAttribute> shown = new HashMap<>();
  private final Set<String> refusedInQueries = ConcurrentHashMap.newKeySet();
  private volatile EncryptedColumns.@Nullable InDatabase searched;
  private ColumnNames names = new ColumnNames(List.of());
  private SqlGuard sqlGuard = new SqlGuard(List::of, () -> false);
  private @Nullable LatchkeyException refusal;
  private @Nullable Writes writes;

  private record Member(Class<?> entity, String name) {}

  public EncryptedAttributes(
      ColumnCiphers ciphers, BlindIndexes indexes, EncryptedFactories factories) {
    this.ciphers = ciphers;
    this.indexes = indexes;
    this.factories = factories;
  }

  @Override
  public UserType<Object> of(MemberDetails attribute, ServiceRegistry services) {
    return EncryptedAttribute.of(attribute, services, ciphers, indexes);
  }

  @Override
  public UserType<Object> of(String column) {
    EncryptedAttribute attribute = columns.get(column);
    if (attribute == null) {
      throw new LatchkeyException(
          "No @Encrypted attribute has the column " + column,
          "Annotate the attribute with @Encrypted instead of naming the type EncryptedType.");
    }
    return attribute;
  }

  /** The encrypted attribute that a value stores, also in a copy of its table. */
  static @Nullable EncryptedAttribute find(Value value) {
    return value instanceof BasicValue basic ? find(basic.getType()) : null;
  }

  public static @Nullable EncryptedAttribute find(Type type) {
    return type instanceof CustomType<?> custom
            && custom.getUserType() instanceof EncryptedType encrypted
            && encrypted.type() instanceof EncryptedAttribute attribute
        ? attribute
        : null;
  }

  /** The encrypted attributes of an entity, also those of its embeddables. */
  public static Stream<EncryptedAttribute> of(Type... types) {
    return Arrays.stream(types)
        .flatMap(
            type ->
                type instanceof CompositeType embeddable
                    ? of(embeddable.getSubtypes())
                    : Stream.ofNullable(find(type)));
  }

  /** The encrypted attribute of a column that has one. */
  static EncryptedAttribute require(Column column) {
    return requireNonNull(find(column.getValue()));
  }

  /** Fails if a column would not keep what a bulk statement writes to an attribute of an entity. */
  public interface Writes {
    void require(
        String entity, Type type, @Nullable Object value, SharedSessionContractImplementor session);
  }

  void guardedBy(Writes guard) {
    writes = guard;
  }

  public Writes writes() {
    return requireNonNull(writes);
  }

  /** Whether all normalizations that attributes declare for an index keyset ignore case. */
  public boolean foldsCase(String keyset) {
    return columns.values().stream()
        .map(each -> Searchable.of(each.returnedClass(), each.annotation()))
        .filter(each -> each.keyset().equals(keyset))
        .allMatch(Searchable::foldsCase);
  }

  public BulkWrites bulk() {
    return bulk;
  }

  /** Notes the columns from which entities are read. */
  void readFrom(List<AttributeColumn> readable) {
    names = new ColumnNames(readable);
    List<SqlGuard.Column> inTables =
        readable.stream().filter(each -> !each.isOfQuery()).map(SqlGuard.Column::of).toList();
    sqlGuard = new SqlGuard(() -> inTables, ciphers.plaintext()::acceptsAll);
  }

  public SqlGuard sqlGuard() {
    return sqlGuard;
  }

  public ColumnNames names() {
    return names;
  }

  void searchIn(EncryptedColumns.InDatabase columns) {
    searched = columns;
  }

  /** Fails if the index of an attribute is not ready for the searches of a session. */
  public void requireSearchable(
      EncryptedAttribute attribute, SharedSessionContractImplementor session) {
    EncryptedColumns.InDatabase columns = searched;
    if (columns != null) {
      columns.requireSearchable(attribute.declared(), Sessions.ownTenant(session));
    }
  }

  /** Notes an attribute without the annotation that reads the column of an encrypted one. */
  void show(Class<?> entity, String name, EncryptedAttribute encrypted) {
    shown.put(new Member(entity, name), encrypted);
  }

  /** The encrypted attribute whose ciphertexts another attribute reads. */
  public Optional<EncryptedAttribute> shownBy(Class<?> entity, String name) {
    return Optional.ofNullable(shown.get(new Member(entity, name)));
  }

  /** Whether this is the first query that is refused because of an attribute. */
  public boolean isFirstRefusal(String attribute) {
    return refusedInQueries.add(attribute);
  }

  EncryptedFactories factories() {
    return factories;
  }

  /** Those of a session factory; null if nothing configured it. */
  public static @Nullable EncryptedAttributes of(EntityManagerFactory factory) {
    return factory.getProperties().get(SETTING) instanceof EncryptedAttributes attributes
        ? attributes
        : null;
  }

  /** Fails if an attribute was refused while Hibernate could not pass that on. */
  void requireSupported() {
    if (refusal != null) {
      throw refusal;
    }
  }

  @Override
  public void bind(@Nullable PersistentClass entity, Property attribute) {
    EncryptedAttribute encrypted = find(attribute.getValue());
    if (entity == null) {
      refusal = AttributeRules.compared(String.valueOf(encrypted), "it is in a collection");
      return;
    }
    if (!(attribute.getValue() instanceof BasicValue value
        && value.getColumn() instanceof Column column)) {
      throw new LatchkeyException(
          "%s.%s cannot be encrypted: it is not stored in a column of its own"
              .formatted(entity.getJpaEntityName(), attribute.getName()),
          "Annotate the attributes that hold the values instead.");
    }
    if (encrypted == null) {
      throw new LatchkeyException(
          "%s.%s cannot be encrypted: another annotation converts it"
              .formatted(entity.getJpaEntityName(), attribute.getName()),
          "Remove the other annotation, such as @Convert. If a converter has autoApply, add"
              + " @Convert(disableConversion = true). If the converter encrypts, name it in"
              + " @Encrypted(formerly = @Formerly(converter = ...)). Otherwise, update existing rows"
              + " first: Latchkey does not know what the converter wrote.");
    }

    encrypted.castBy(Casts.of(column, encrypted));
    encrypted.bind(entity.getMappedClass(), value, column.getName(), ciphers);
    String name = value.getTable().getQualifiedTableName() + "." + column.getName();
    columns.put(name, encrypted);
    Properties parameters = new Properties();
    parameters.setProperty(EncryptedType.COLUMN, name);
    value.setTypeParameters(parameters);
    encrypted.addHiddenIndex(entity, value);
  }
}
