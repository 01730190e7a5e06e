package dev.latchkey.jpa.internal;

import static dev.latchkey.jpa.column.internal.SqlUses.items;
import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.jpa.column.internal.Leaves;
import dev.latchkey.jpa.column.internal.SqlUses;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hibernate.annotations.Generated;
import org.hibernate.annotations.SQLSelect;
import org.hibernate.boot.Metadata;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Collection;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.Component;
import org.hibernate.mapping.FilterConfiguration;
import org.hibernate.mapping.Formula;
import org.hibernate.mapping.IndexedCollection;
import org.hibernate.mapping.OneToMany;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;
import org.hibernate.mapping.Selectable;
import org.hibernate.mapping.ToOne;
import org.hibernate.mapping.Value;
import org.jspecify.annotations.Nullable;

/** Refuses SQL in a mapping that would compute with a ciphertext as if it were the value. */
record SqlFragments(Property property, EncryptedAttribute attribute) {

  private static final Pattern INSERT =
      Pattern.compile("(?is)insert\\s+into\\s[^(]+\\(([^)]*)\\)\\s*values\\s*\\((.*)");

  static void check(Metadata metadata, EncryptedAttributes attributes) {
    List<SqlFragments> all =
        metadata.getEntityBindings().stream()
            .filter(entity -> entity.getClassName() != null) // else a history of Envers
            .flatMap(SqlFragments::encrypted)
            .distinct()
            .toList();
    for (PersistentClass entity : metadata.getEntityBindings()) {
      List<Fragment> fragments = fragments(entity);
      encrypted(entity).forEach(each -> each.checkOwn(entity, fragments, attributes));
      all.forEach(each -> each.checkSubqueries(fragments));
      all.forEach(each -> each.checkQueries(entity));
    }
    for (Collection collection : metadata.getCollectionBindings()) {
      List<Fragment> fragments = fragments(collection);
      String element =
          collection.getElement() instanceof OneToMany many
              ? many.getReferencedEntityName()
              : collection.getElement() instanceof ToOne one ? one.getReferencedEntityName() : null;
      if (element != null) {
        PersistentClass entity = metadata.getEntityBinding(element);
        encrypted(entity).forEach(each -> each.checkOwn(collection, entity, fragments));
      }
      all.forEach(each -> each.checkSubqueries(fragments));
    }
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

  /** In the mapping of its own entity, a name without a qualifier is the column. */
  private void checkOwn(
      PersistentClass entity, List<Fragment> fragments, EncryptedAttributes attributes) {
    fragments.forEach(each -> checkInRow(each.source, each.sql));
    for (Property other : Leaves.of(entity.getPropertyClosure()).toList()) {
      if (EncryptedAttributes.find(other.getValue()) == null && reads(other.getValue())) {
        if (!(other.getValue() instanceof BasicValue)) {
          throw EncryptedAttribute.refused(attribute.toString(), "an association refers to it");
        }
        if (entity.getClassName() != null) {
          attributes.show(entity.getMappedClass(), other.getName(), attribute);
        }
      }
    }
    if (entity.getDiscriminator() != null && reads(entity.getDiscriminator())) {
      throw EncryptedAttribute.refused(attribute.toString(), "it is a discriminator");
    }
    assigned(entity.getCustomSQLDelete()).forEach(each -> checkInRow("@SQLDelete", each));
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
                        : each.equals(uses().column()));
  }

  private void checkOwn(Collection collection, PersistentClass element, List<Fragment> fragments) {
    fragments.forEach(each -> checkInRow(each.source, each.sql));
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
      throw EncryptedAttribute.refused(
          attribute.toString(), "it is the key or order column of " + collection.getRole());
    }
    String term = "(?i)(?:.*[,.(])?\\s*(?:%s|%s)(?:[\\s,)].*)?";
    String path = path(element.getPropertyClosure()).map(Pattern::quote).collect(joining("|"));
    for (String order :
        new String[] {collection.getOrderBy(), collection.getManyToManyOrdering()}) {
      if (order != null && order.matches(term.formatted(name(), path))) {
        throw refusal("@OrderBy of " + collection.getRole());
      }
    }
  }

  /** The names of the attribute, and of the embeddables that contain it. */
  private Stream<String> path(List<Property> properties) {
    return properties.stream()
        .filter(each -> Leaves.of(List.of(each)).anyMatch(property::equals))
        .flatMap(
            each ->
                Stream.concat(
                    Stream.of(each.getName()),
                    each.getValue() instanceof Component inner
                        ? path(inner.getProperties())
                        : Stream.empty()));
  }

  private void checkInRow(String source, String sql) {
    if (uses().computesInRow(sql)) {
      throw refusal(source);
    }
  }

  private void checkSubqueries(List<Fragment> fragments) {
    for (Fragment each : fragments) {
      if (uses().computesInSubquery(each.sql)) {
        throw refusal(each.source);
      }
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
      if (uses().computesInQuery(query.sql)) {
        throw refusal(query.source);
      }
      for (String returned : uses().returnedAs(query.sql)) {
        Column read = entity.getTable().getColumn(new Column(returned));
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

  /** What a statement assigns to the column must be a parameter. */
  private void checkStatement(String source, @Nullable String sql) {
    // coalesce and the rows of an upsert pass a ciphertext on as it is
    String passing = "(?i)\\b(?:coalesce|values|null)\\b|(?:\\w+\\.)?" + name() + "|[?(),\\s]";
    if (assigned(sql).stream()
        .anyMatch(each -> !SqlUses.operand(each).replaceAll(passing, "").isEmpty())) {
      throw refusal(source);
    }
  }

  /** The expressions that a statement assigns to the column. */
  private List<String> assigned(@Nullable String sql) {
    List<String> assigned = new ArrayList<>();
    if (sql == null) {
      return assigned;
    }
    Matcher insert = INSERT.matcher(sql.strip());
    if (insert.matches()) {
      List<String> columns = items(insert.group(1));
      List<String> values = items(insert.group(2));
      for (int i = 0; i < Math.min(columns.size(), values.size()); i++) {
        if (columns.get(i).matches("(?i)" + name())) {
          assigned.add(values.get(i));
        }
      }
    }
    Pattern.compile("(?i)(?:\\bset\\s|,)\\s*" + name() + "\\s*=")
        .matcher(sql)
        .results()
        .map(
            start -> items(sql.substring(start.end()).split("(?i)\\s(?:where|returning)\\s", 2)[0]))
        .forEach(items -> assigned.add(items.get(0)));
    return assigned;
  }

  private SqlUses uses() {
    return new SqlUses(property.getValue().getTable(), property.getColumns().get(0));
  }

  private String name() {
    return uses().name();
  }

  private LatchkeyException refusal(String source) {
    return new LatchkeyException(
        "%s cannot be encrypted: %s would compute with its ciphertext".formatted(attribute, source),
        "Compute, filter or sort in the application. SQL can only test the column for null.");
  }
}
