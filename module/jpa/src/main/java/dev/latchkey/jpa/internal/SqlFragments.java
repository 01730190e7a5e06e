package dev.latchkey.jpa.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeRules;
import dev.latchkey.fields.internal.mapping.SqlUses;
import dev.latchkey.jpa.column.internal.Leaves;
import dev.latchkey.sql.internal.syntax.Assignments;
import dev.latchkey.sql.internal.syntax.QueryUse;
import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import dev.latchkey.sql.internal.syntax.Use;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.annotations.Generated;
import org.hibernate.annotations.SQLSelect;
import org.hibernate.boot.Metadata;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Collection;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.FilterConfiguration;
import org.hibernate.mapping.Formula;
import org.hibernate.mapping.IndexedCollection;
import org.hibernate.mapping.OneToMany;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Selectable;
import org.hibernate.mapping.Table;
import org.hibernate.mapping.ToOne;
import org.hibernate.mapping.Value;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses SQL in a mapping that would compute with a ciphertext as if it were the value, and warns
 * about SQL that reads the column and is not recognized.
 */
record SqlFragments(Property property, EncryptedAttribute attribute) {

  private static final Logger logger = LoggerFactory.getLogger(SqlFragments.class);

  static void check(Metadata metadata, EncryptedAttributes attributes) {
    List<SqlFragments> all =
        metadata.getEntityBindings().stream()
            .filter(entity -> entity.getClassName() != null) // else a history of Envers
            .flatMap(SqlFragments::encrypted)
            .distinct()
            .toList();
    for (PersistentClass entity : metadata.getEntityBindings()) {
      List<Fragment> fragments = fragments(entity);
      List<SqlFragments> own = encrypted(entity).toList();
      own.forEach(each -> each.checkOwn(entity, attributes));
      all.forEach(each -> each.checkFragments(fragments, own.contains(each)));
      all.forEach(each -> each.checkQueries(entity));
    }

    for (Collection collection : metadata.getCollectionBindings()) {
      List<Fragment> fragments = fragments(collection);
      String element =
          collection.getElement() instanceof OneToMany many
              ? many.getReferencedEntityName()
              : collection.getElement() instanceof ToOne one ? one.getReferencedEntityName() : null;
      List<SqlFragments> own = List.of();
      if (element != null) {
        PersistentClass entity = metadata.getEntityBinding(element);
        own = encrypted(entity).toList();
        own.forEach(each -> each.checkOwn(collection, entity));
      }
      for (SqlFragments each : all) {
        each.checkFragments(fragments, own.contains(each));
      }
    }
  }

  /** Whether SQL in any mapping distinguishes the plaintext of a column from its ciphertexts. */
  static boolean expectsPlaintext(Metadata metadata, String column) {
    return Stream.concat(
            metadata.getEntityBindings().stream().map(SqlFragments::fragments),
            metadata.getCollectionBindings().stream().map(SqlFragments::fragments))
        .flatMap(List::stream)
        .anyMatch(each -> SqlUses.testsMarker(each.sql, column));
  }

  /** SQL about a row, and the annotation that has it. */
  private record Fragment(String source, String sql) {

    static Stream<Fragment> of(String source, @Nullable String sql) {
      return Stream.ofNullable(sql).map(each -> new Fragment(source, each));
    }
  }

  private static Stream<SqlFragments> encrypted(PersistentClass entity) {
    return Leaves.of(entity.getPropertyClosure())
        .flatMap(
            each ->
                Stream.ofNullable(EncryptedAttributes.find(each.getValue()))
                    .map(attribute -> new SqlFragments(each, attribute)));
  }

  private static List<Fragment> fragments(PersistentClass entity) {
    return Stream.of(
            Fragment.of("@SQLRestriction", entity.getWhere()),
            filters(entity.getFilters()),
            Leaves.of(entity.getPropertyClosure())
                .filter(each -> EncryptedAttributes.find(each.getValue()) == null)
                .flatMap(each -> fragments(each.getValue(), "@Formula")),
            Stream.ofNullable(entity.getDiscriminator())
                .flatMap(each -> fragments(each, "@DiscriminatorFormula")))
        .flatMap(each -> each)
        .toList();
  }

  private static Stream<Fragment> fragments(Value value, String formulas) {
    Generated generated =
        value instanceof BasicValue basic && basic.getMemberDetails() != null
            ? basic.getMemberDetails().getDirectAnnotationUsage(Generated.class)
            : null;
    Stream.Builder<Fragment> found = Stream.builder();
    Fragment.of("@Generated", generated == null ? null : generated.sql()).forEach(found);
    for (Selectable each : value.getSelectables()) {
      if (each instanceof Formula formula) {
        Fragment.of(formulas, formula.getFormula()).forEach(found);
      } else if (each instanceof Column column) {
        Fragment.of("@GeneratedColumn", column.getGeneratedAs()).forEach(found);
        Fragment.of("@ColumnTransformer", column.getCustomRead()).forEach(found);
      }
    }
    return found.build();
  }

  private static List<Fragment> fragments(Collection collection) {
    return Stream.of(
            Fragment.of("@SQLRestriction", collection.getWhere()),
            Fragment.of("@SQLRestriction", collection.getManyToManyWhere()),
            filters(collection.getFilters()),
            filters(collection.getManyToManyFilters()))
        .flatMap(each -> each)
        .toList();
  }

  private static Stream<Fragment> filters(List<FilterConfiguration> filters) {
    return filters.stream().flatMap(each -> Fragment.of("@Filter", each.getCondition()));
  }

  private void checkOwn(PersistentClass entity, EncryptedAttributes attributes) {

    for (Property other : Leaves.of(entity.getPropertyClosure()).toList()) {
      if (EncryptedAttributes.find(other.getValue()) == null && reads(other.getValue())) {
        if (!(other.getValue() instanceof BasicValue)) {
          throw AttributeRules.compared(attribute.toString(), "an association refers to it");
        }
        if (entity.getClassName() != null) {
          attributes.show(entity.getMappedClass(), other.getName(), attribute);
        }
      }
    }
    if (entity.getDiscriminator() != null && reads(entity.getDiscriminator())) {
      throw AttributeRules.compared(attribute.toString(), "it is a discriminator");
    }
    for (Sql value : assigned("@SQLDelete", entity.getCustomSQLDelete())) {
      if (!keeps(value) && uses().inRow(value.toString()) != Use.NONE) {
        throw refusal("@SQLDelete");
      }
    }
    checkStatement("@SQLInsert", entity.getCustomSQLInsert());
    checkStatement("@SQLUpdate", entity.getCustomSQLUpdate());
    entity.getJoins().forEach(join -> checkStatement("@SQLInsert", join.getCustomSQLInsert()));
    entity.getJoins().forEach(join -> checkStatement("@SQLUpdate", join.getCustomSQLUpdate()));
  }

  /** Whether another value has the column, or a formula that is the column. */
  private boolean reads(Value value) {
    return property.getValue().getTable().equals(value.getTable())
        && value.getSelectables().stream()
            .anyMatch(
                each ->
                    each instanceof Formula formula
                        ? formula.getFormula() != null && uses().isColumn(formula.getFormula())
                        : each.equals(property.getColumns().get(0)));
  }

  private void checkOwn(Collection collection, PersistentClass element) {
    if (attribute.isBound()
        && collection instanceof IndexedCollection map
        && attribute.equals(EncryptedAttributes.find(map.getIndex()))) {
      throw attribute.unbindable(
          attribute.declared().boundTo().iterator().next(), "it is the key of " + map.getRole());
    }
    if (collection instanceof IndexedCollection indexed
        && indexed.getIndex() instanceof BasicValue index
        && EncryptedAttributes.find(index) == null
        && reads(index)) {
      throw AttributeRules.compared(
          attribute.toString(), "it is the key or order column of " + collection.getRole());
    }
    List<String> path =
        Leaves.pathTo(property, element.getPropertyClosure()).stream()
            .map(Property::getName)
            .toList();
    for (String order :
        new String[] {collection.getOrderBy(), collection.getManyToManyOrdering()}) {
      if (order != null) {
        judge("@OrderBy of " + collection.getRole(), uses().inOrder(order, path));
      }
    }
  }

  /**
   * @param isOwn whether they are about the column's own row, where its name needs no qualifier
   */
  private void checkFragments(List<Fragment> fragments, boolean isOwn) {
    for (Fragment each : fragments) {
      if (!uses().isColumn(each.sql)) {
        Use use = isOwn ? uses().inRow(each.sql) : uses().inSubqueries(each.sql);
        judge(
            each.source,
            use.then(
                SqlUses.testsMarker(each.sql, uses().column()) ? Use.UNRECOGNIZED : Use.COMPUTES));
      }
    }
  }

  private void judge(String source, Use use) {
    if (use == Use.COMPUTES) {
      throw refusal(source);
    }
    if (use == Use.UNRECOGNIZED) {
      logger.warn(
          "{} uses the column of {} in SQL that Latchkey does not recognize. Check that this SQL"
              + " works with ciphertexts: the database does not see the values",
          source,
          attribute);
    }
  }

  /** A query from which an entity is loaded may pass the column on to an encrypted attribute. */
  private void checkQueries(PersistentClass entity) {
    SQLSelect loader =
        entity.getClassName() == null
            ? null
            : entity.getMappedClass().getAnnotation(SQLSelect.class);
    for (Fragment query :
        Stream.concat(
                Fragment.of("@Subselect", entity.getTable().getSubselect()),
                Fragment.of("@SQLSelect", loader == null ? null : loader.sql()))
            .toList()) {
      QueryUse found = uses().inQuery(query.sql);
      judge(query.source, found.use());
      for (String returned : found.returnedAs()) {
        Column read = returned.isEmpty() ? null : entity.getTable().getColumn(new Column(returned));
        if (read != null && EncryptedAttributes.find(read.getValue()) == null) {
          throw new LatchkeyException(
              "%s cannot be encrypted: %s of %s would read its ciphertext as the value"
                  .formatted(attribute, query.source, entity.getJpaEntityName()),
              "Annotate that attribute with @Encrypted too, and with context = \"%s\"."
                  .formatted(attribute.declared().cipher().name()));
        }
      }
    }
  }

  /**
   * Checks what a custom statement assigns to the column. Any other value than the parameter would
   * lose the ciphertext, so doubt is not enough here.
   */
  private void checkStatement(String source, @Nullable String sql) {
    if (!assigned(source, sql).stream().allMatch(this::keeps)) {
      throw refusal(source);
    }
  }

  private boolean keeps(Sql value) {
    String column = uses().column();
    return Assignments.keeps(value, it -> it.kind() == Token.Kind.PARAMETER || it.isNamed(column));
  }

  /** The expressions that a statement assigns to the column. */
  private List<Sql> assigned(String source, @Nullable String sql) {
    String column = uses().column();
    Sql statement = sql == null ? null : Sql.read(sql).orElse(null);
    if (sql != null && statement == null && Sql.mayName(sql, column)) {
      judge(source, Use.UNRECOGNIZED);
    }
    return statement == null ? List.of() : Assignments.to(column, statement);
  }

  private SqlUses uses() {
    Table table = property.getValue().getTable();
    return new SqlUses(table.getSchema(), table.getName(), property.getColumns().get(0).getName());
  }

  private LatchkeyException refusal(String source) {
    return new LatchkeyException(
        "%s cannot be encrypted: %s would compute with its ciphertext".formatted(attribute, source),
        "Compute, filter or sort in the application. SQL can only test the column for null.");
  }
}
