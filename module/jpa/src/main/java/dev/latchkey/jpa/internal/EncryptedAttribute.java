package dev.latchkey.jpa.internal;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.BlindIndex;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.internal.codec.FieldCodec;
import dev.latchkey.fields.internal.mapping.AttributeRules;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption.Attribute;
import dev.latchkey.fields.internal.mapping.PlaintextSize;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.ColumnKeys;
import dev.latchkey.fields.internal.value.Conventions;
import dev.latchkey.fields.internal.value.FormerCipher;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.jpa.column.internal.ColumnConverter;
import dev.latchkey.jpa.column.internal.ColumnOverrides;
import dev.latchkey.jpa.column.internal.ColumnType;
import dev.latchkey.jpa.column.internal.DeclaredLimits;
import dev.latchkey.jpa.column.internal.FormerConverter;
import dev.latchkey.jpa.column.internal.HibernateConventions;
import dev.latchkey.jpa.column.internal.StatedElement;
import dev.latchkey.jpa.hibernate.internal.HibernateJson;
import dev.latchkey.jpa.index.internal.HiddenIndex;
import jakarta.persistence.AttributeConverter;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hibernate.Length;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.models.spi.MemberDetails;
import org.hibernate.service.ServiceRegistry;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.usertype.UserType;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * The type of one encrypted attribute. Hibernate sees a converter between values and ciphertexts,
 * so that its logs and its caches contain ciphertexts only.
 */
public final class EncryptedAttribute implements UserType<Object> {

  /** Identifies the cache instead of a row, in a form that no row has. */
  private static final String CACHE = "\0cache";

  private Attribute attribute;
  private final ColumnType column;
  private final DeclaredLimits limits;
  private FieldCodec<Object> codec;
  private final boolean isMutable;
  private final boolean isBound;
  private final @Nullable BlindIndex index;
  private final boolean statesNormalization;
  private final @Nullable FormerCipher former;
  private final Map<String, Column> rowColumns = new LinkedHashMap<>();
  private final Set<String> rowWriters = new HashSet<>();
  private boolean isReadBack;
  private @Nullable DeclaredEncryption declared;
  private @Nullable Column indexColumn;
  private List<HiddenIndex> hiddenIndexes = List.of();
  private @Nullable Long length;
  private @Nullable Casts casts;
  private Consumer<SessionFactoryImplementor> beforeReading = factory -> {};

  private EncryptedAttribute(
      Attribute attribute,
      ColumnType column,
      DeclaredLimits limits,
      @Nullable BlindIndex index,
      boolean statesNormalization,
      ServiceRegistry services) {
    this.statesNormalization = statesNormalization;
    this.former = FormerConverter.of(attribute, services);
    this.limits = limits;
    this.attribute = attribute;
    this.column = column;
    this.index = index;
    this.codec = FieldCodec.of(attribute.type());
    this.isMutable = !codec.isImmutable();
    this.isBound = isBound(attribute.annotation());
  }

  static EncryptedAttribute of(
      MemberDetails member, ServiceRegistry services, ColumnCiphers ciphers, BlindIndexes indexes) {
    String name =
        ClassUtils.getShortName(member.getDeclaringType().getClassName())
            + "."
            + member.resolveAttributeName();
    Encrypted annotation = requireNonNull(member.getDirectAnnotationUsage(Encrypted.class));
    AttributeRules.refusal(
            name, mappingAnnotations(member), DeclaredEncryption.hasIndex(annotation))
        .ifPresent(
            refusal -> {
              throw refusal;
            });
    ColumnKeys unused = DeclaredEncryption.keys(name, annotation.value(), ciphers); // fails early
    Type type = type(member.toJavaMember());
    if (!FieldCodec.of(type).isSupported()) {
      throw new LatchkeyException(
          "%s cannot be encrypted: Jackson cannot read %s".formatted(name, type.getTypeName()),
          "Use a type such as String, LocalDate or a record, or add Jackson's annotations.");
    }
    Dialect dialect = services.requireService(JdbcServices.class).getDialect();
    ColumnType column = ColumnType.of(member, type, dialect);
    return new EncryptedAttribute(
        new Attribute(
            name, annotation, type, column.form(), HibernateConventions.of(member, services)),
        column,
        new DeclaredLimits(name, member, dialect),
        index(name, annotation, indexes),
        DeclaredEncryption.hasIndex(annotation)
            && (annotation.index().normalization() != Normalization.UNICODE
                || StatedElement.isOn(
                    member.toJavaMember(), Encrypted.class, "index.normalization")),
        services);
  }

  private static @Nullable BlindIndex index(String name, Encrypted annotation, BlindIndexes all) {
    dev.latchkey.fields.annotation.BlindIndex index = annotation.index();
    AttributeRules.refusalOfNextColumn(name, index.attribute(), index.nextColumn())
        .ifPresent(
            refusal -> {
              throw refusal;
            });
    if (!index.attribute().isEmpty() && !index.column().isEmpty()) {
      throw new LatchkeyException(
          "%s cannot be indexed: @BlindIndex has both attribute and column".formatted(name),
          "Remove column, and name it with @Column on %s.".formatted(index.attribute()));
    }
    try {
      return !DeclaredEncryption.hasIndex(annotation)
          ? null
          : all.of(index.keyset(), index.normalization(), List.of(index.formerly()));
    } catch (LatchkeyException ex) {
      throw new LatchkeyException(
          "%s cannot be encrypted: %s".formatted(name, ex.getMessage()), ex.action(), ex);
    }
  }

  private static List<String> mappingAnnotations(MemberDetails member) {
    return member.getDirectAnnotationUsages().stream()
        .map(Annotation::annotationType)
        .filter(
            each ->
                List.of("jakarta.persistence", "org.hibernate.annotations")
                    .contains(each.getPackageName()))
        .map(Class::getSimpleName)
        .toList();
  }

  private static Type type(Member member) {
    return member instanceof Field field
        ? field.getGenericType()
        : ((Method) member).getGenericReturnType();
  }

  /** Connects it with its column. An entity can give a type to the elements of a generic list. */
  void bind(Class<?> entity, BasicValue value, String name, ColumnCiphers ciphers) {
    Type type =
        attribute.type() instanceof ParameterizedType generic
            ? GenericTypeResolver.resolveType(generic, entity)
            : attribute.type();
    Conventions conventions =
        attribute.conventions().with(HibernateJson.of(type, value, column.wasJson()));
    attribute =
        new Attribute(
            attribute.name(), attribute.annotation(), type, attribute.form(), conventions);
    declared = DeclaredEncryption.of(attribute, value.getTable().getName(), name, ciphers, former);
    codec = declared.cipher().comparing();
  }

  void castBy(@Nullable Casts transformer) {
    casts = transformer;
  }

  /** Fails if its {@code @ColumnTransformer} would change the ciphertext of a value. */
  void requireKept(@Nullable Object value, SharedSessionContractImplementor session) {
    if (casts != null && value != null) {
      casts.require(this, value, session);
    }
  }

  public DeclaredEncryption declared() {
    return requireNonNull(declared);
  }

  /** Whether both can read what the other one wrote, and re-encrypt it. */
  boolean isStoredLike(EncryptedAttribute other) {
    return attribute.annotation().equals(other.attribute.annotation()) && codec.equals(other.codec);
  }

  String keyset() {
    return attribute.annotation().value();
  }

  private boolean isText() {
    return attribute.form() == StoredForm.TEXT;
  }

  ColumnType columnType() {
    return column;
  }

  /** Notes the limits of its column before they become those of a ciphertext. */
  void declare(Property property, PersistentClass entity) {
    Column plain = property.getColumns().get(0);
    length = plain.getLength();
    limits.declare(
        plain,
        ColumnOverrides.in(entity, property),
        index != null && attribute.annotation().index().normalization() != Normalization.NUMERIC);
  }

  /** What rounds its values. An index is computed from the rounded value. */
  public DeclaredLimits limits() {
    return limits;
  }

  /** Sets what runs before a value that is bound to its row is read. */
  void beforeReading(Consumer<SessionFactoryImplementor> task) {
    beforeReading = task;
  }

  boolean declaresLength() {
    return length != null && length != Length.DEFAULT;
  }

  /** How many bytes its plaintext can have; 0 for a number, a time or another short value. */
  long plaintextBytes() {
    Class<?> type = returnedClass();
    long most = length == null ? PlaintextSize.DEFAULT_LENGTH : length;
    return PlaintextSize.withPadding(
        PlaintextSize.inBytes(most, type == byte[].class, PlaintextSize.isShort(type)),
        codec.longestConstant());
  }

  /** The index of its values, if it is searchable. */
  public @Nullable BlindIndex index() {
    return index;
  }

  /** Returns whether the annotation names the normalization of the index. */
  boolean statesNormalization() {
    return statesNormalization;
  }

  /** The column of each attribute that identifies the row, now or formerly. */
  Map<String, Column> rowColumns() {
    return rowColumns;
  }

  /** The attributes that have one of those columns. */
  public Set<String> rowWriters() {
    return rowWriters;
  }

  /** Notes that only a written row shows whether it has the value to which it is bound. */
  void readBack() {
    isReadBack = true;
  }

  boolean isReadBack() {
    return isReadBack;
  }

  /** Whether its ciphertexts are bound to their rows, or were so formerly. */
  boolean isBound() {
    return isBound;
  }

  public static boolean isBound(Encrypted annotation) {
    return !annotation.bindTo().isEmpty()
        || Stream.of(annotation.formerly())
            .map(Formerly::bindTo)
            .anyMatch(each -> !each.equals(Formerly.UNBOUND) && !each.equals(Formerly.UNCHANGED));
  }

  LatchkeyException unbindable(String bindTo, String reason) {
    return new LatchkeyException(
        "%s cannot be bound to %s: %s".formatted(this, bindTo, reason),
        "Use an attribute of the entity that is assigned before it is saved and never changes, or"
            + " remove bindTo.");
  }

  void indexedBy(Column other) {
    indexColumn = other;
  }

  public @Nullable Column indexColumn() {
    return indexColumn;
  }

  /** The attribute that stores the index; empty if the index is hidden, or there is none. */
  public String indexAttribute() {
    return annotation().index().attribute();
  }

  /** Gives the entity a column for the index, unless an attribute maps one. */
  void addHiddenIndex(PersistentClass entity, BasicValue value) {
    if (index != null && indexAttribute().isEmpty()) {
      hiddenIndexes = HiddenIndex.addAll(entity, value, toString(), annotation().index());
      indexColumn = hiddenIndexes.get(0).column();
    }
  }

  /**
   * The properties of the index's column and its next column; none if an attribute maps the index.
   */
  List<HiddenIndex> hiddenIndexes() {
    return hiddenIndexes;
  }

  /** The column of the index, followed by its next column if there is one. */
  public List<Column> indexColumns() {
    return Stream.concat(Stream.ofNullable(indexColumn), Stream.ofNullable(nextIndexColumn()))
        .toList();
  }

  @Nullable Column nextIndexColumn() {
    return hiddenIndexes.size() < 2 ? null : hiddenIndexes.get(1).column();
  }

  /**
   * What the index's column stores for a value, followed by what its next column stores, if any.
   */
  public List<byte[]> indexesOf(Object value) {
    BlindIndex keys = requireNonNull(index);
    Object rounded = limits.rounded(value);
    if (hiddenIndexes.size() < 2) {
      return List.of(keys.toStore(rounded));
    }
    BlindIndex.Pair both = keys.toStoreWithNext(rounded);
    return List.of(both.index(), both.next());
  }

  public Encrypted annotation() {
    return attribute.annotation();
  }

  private ValueCipher<Object> cipher() {
    return declared().cipher();
  }

  /** The cipher for the second-level cache, which does not know the row. */
  private ValueCipher<Object> cached() {
    return cipher().in(List.of(cipher().contexts().get(0).boundTo(CACHE)));
  }

  @Override
  public int getSqlType() {
    return column.code();
  }

  @Override
  @SuppressWarnings("unchecked")
  public Class<Object> returnedClass() {
    return (Class<Object>)
        ClassUtils.resolvePrimitiveIfNecessary(ResolvableType.forType(attribute.type()).toClass());
  }

  /** A converter does not know the row. */
  @Override
  public @Nullable AttributeConverter<Object, ?> getValueConverter() {
    return isBound() ? null : ColumnConverter.of(returnedClass(), isText(), this::cipher, limits);
  }

  /** Reads a value that is bound to its row, which {@link RowBinding} then decrypts. */
  @Override
  public @Nullable Object nullSafeGet(ResultSet row, int position, WrapperOptions options)
      throws SQLException {
    Object stored = isText() ? row.getString(position) : row.getBytes(position);
    SharedSessionContractImplementor session = options.getSession();
    beforeReading.accept(session.getFactory());
    return stored == null || (stored instanceof String text && cipher().standsForNull(text))
        ? null
        : new RowValue.Stored(stored, session);
  }

  /** Encrypts a value that is bound to its row. */
  @Override
  public void nullSafeSet(
      PreparedStatement statement, @Nullable Object value, int position, WrapperOptions options)
      throws SQLException {
    if (value == null) {
      String text = cipher().textOfNull();
      if (text == null) {
        statement.setNull(position, column.code());
      } else {
        statement.setString(position, text);
      }
      return;
    }
    RowValue.Open open = (RowValue.Open) value;
    ValueCipher<Object> bound = open.row();
    Object written = limits.write(open.value());
    if (isText()) {
      statement.setString(position, bound.toText(written));
    } else {
      statement.setBytes(position, bound.toBytes(written));
    }
  }

  @Override
  public boolean equals(@Nullable Object one, @Nullable Object other) {
    Object x = RowValue.unwrap(one);
    Object y = RowValue.unwrap(other);
    if (x == y) {
      // without a copy to compare with, a change is refused by the write instead of being missed
      return x == null || !isMutable || !isValue(x) || codec.copy(x) != null;
    }
    return isValue(x) && isValue(y) && (limits.isSameNumber(x, y) || codec.isSame(x, y));
  }

  /** The state of an entity can also contain a ciphertext, or a mark for what is not loaded. */
  private static boolean isValue(@Nullable Object state) {
    return state != LazyPropertyInitializer.UNFETCHED_PROPERTY && !(state instanceof RowValue);
  }

  @Override
  public int hashCode(@Nullable Object x) {
    return Objects.hashCode(RowValue.unwrap(x));
  }

  /** A copy that lacks a part would be written without it. The value itself is refused then. */
  @Override
  public @Nullable Object deepCopy(@Nullable Object value) {
    Object plain = RowValue.unwrap(value);
    return plain == null || !isMutable || !isValue(plain)
        ? plain
        : requireNonNullElse(cipher().copy(plain), plain);
  }

  @Override
  public boolean isMutable() {
    return isMutable;
  }

  /**
   * Encrypts a value for the second-level cache, which does not know the row. If the value is not
   * bound, Hibernate uses the converter.
   */
  @Override
  public @Nullable Serializable disassemble(@Nullable Object value) {
    Object plain = RowValue.unwrap(value);
    return plain == null || !isBound() ? null : cached().toBytes(limits.rounded(plain));
  }

  @Override
  public @Nullable Object assemble(@Nullable Serializable cached, @Nullable Object owner) {
    return cached == null || !isBound()
        ? null
        : limits.read(cached().read((byte[]) cached, StoredForm.BYTES));
  }

  @Override
  public String toString() {
    return attribute.name();
  }
}
