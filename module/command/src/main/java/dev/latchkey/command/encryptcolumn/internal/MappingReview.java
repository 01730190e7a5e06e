package dev.latchkey.command.encryptcolumn.internal;

import static java.util.Objects.requireNonNullElse;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.encryptcolumn.internal.CompiledClass.Annotations;
import dev.latchkey.command.encryptcolumn.internal.CompiledClass.Field;
import dev.latchkey.fields.internal.mapping.AttributeDescription.Review;
import dev.latchkey.fields.internal.mapping.AttributeRules;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.asm.Type;

/**
 * Determines from class files whether startup accepts the mapping of an attribute. Only Hibernate
 * can resolve all of a mapping, so anything but the simple annotations counts as not examined.
 *
 * @param hierarchy the class of the attribute's entity, followed by its mapped superclasses
 */
record MappingReview(
    ClassIndex classes, OtherMappings others, List<CompiledClass> hierarchy, Field field) {

  /** The annotations of JPA and Hibernate on an attribute that startup accepts with any values. */
  private static final Set<String> SIMPLE_ON_ATTRIBUTE =
      Set.of("Column", "Basic", "Lob", "Enumerated", "Nationalized", "NaturalId", "Comment");

  private static final Set<String> SIMPLE_ON_CLASS =
      Set.of(
          "Entity",
          "MappedSuperclass",
          "Table",
          "DynamicUpdate",
          "DynamicInsert",
          "EntityListeners",
          "Cache",
          "Cacheable",
          "BatchSize",
          "NamedQuery",
          "NamedQueries",
          "NamedNativeQuery",
          "NamedNativeQueries",
          "NamedEntityGraph",
          "SequenceGenerator",
          "Comment");

  /** The signature of a converter to text, without the attribute's type. */
  private static final String TO_TEXT =
      "Ljakarta/persistence/AttributeConverter<%s;Ljava/lang/String;>";

  /**
   * Reviews the attribute.
   *
   * @param isCertain false if settings, XML or converters of the application may change the mapping
   */
  Review verdict(boolean isCertain) {
    CompiledClass entity = hierarchy.get(0);
    if (!entity.annotations().has("Entity")) {
      return new Review(null, "how %s is mapped".formatted(entity.simpleName()), List.of());
    }
    String name = entity.simpleName() + "." + field.name();
    List<String> annotations = mapping(field.annotations(), hierarchy).toList();
    LatchkeyException refusal =
        AttributeRules.refusal(name, annotations, hasIndex())
            .or(
                () ->
                    AttributeRules.refusalOfNextColumn(
                        name, ofIndex("attribute"), ofIndex("nextColumn")))
            .orElseGet(() -> !hasIndex() && isUnique() ? AttributeRules.unique(name) : null);
    if (refusal != null && !(isCertain && isInEffect())) {
      return new Review(
          null,
          "whether its annotations are in effect",
          List.of("Startup may fail: " + refusal.getMessage()));
    }
    return new Review(
        refusal,
        isCertain
            ? unexamined(annotations).findFirst().orElse(null)
            : "the settings and converters of JPA",
        annotations.contains("NaturalId")
            ? List.of(AttributeRules.noteOnNaturalId(name))
            : List.of());
  }

  /** A sentence for each class that names the entity, and loads entities by their natural ID. */
  Stream<String> loadsByNaturalId() {
    if (!field.annotations().has("NaturalId")) {
      return Stream.empty();
    }
    return classes
        .loadingByNaturalId(hierarchy.get(0))
        .map(
            each ->
                "%s may go wrong where it loads %s by its natural ID"
                    .formatted(each.simpleName(), hierarchy.get(0).simpleName()))
        .sorted();
  }

  private boolean isUnique() {
    return TableDeclaration.uniqueKeys(hierarchy.get(0).annotations(), ownFields().toList())
        .stream()
        .anyMatch(key -> key.contains(column(field)));
  }

  /**
   * Whether nothing overrides the annotations, and no {@code @EntityScan} leaves the entity out.
   */
  private boolean isInEffect() {
    return classes.isScanned(hierarchy.get(0))
        && hierarchy.stream()
            .noneMatch(
                each ->
                    each.annotations().hasAny(List.of("AttributeOverride", "AttributeOverrides")));
  }

  private String ofIndex(String element) {
    return Objects.toString(field.annotations().value("Encrypted", "index." + element), "");
  }

  /** Whether the index has no next column, or an unmapped column with the usual name. */
  private boolean hasUsualNextColumn() {
    String next = ofIndex("nextColumn");
    return next.isEmpty()
        || (next.equals(column(field) + "_index_next")
            && ownFields().noneMatch(each -> column(each).equalsIgnoreCase(next)));
  }

  private boolean hasIndex() {
    return field.annotations().text("Encrypted", "index.keyset", "index.attribute") != null;
  }

  private Stream<String> unexamined(List<String> annotations) {
    return Stream.of(
            annotations.stream()
                .filter(each -> !SIMPLE_ON_ATTRIBUTE.contains(each))
                .map(each -> "@" + each),
            hierarchy.stream()
                .flatMap(each -> mapping(each.annotations(), hierarchy))
                .filter(each -> !SIMPLE_ON_CLASS.contains(each))
                .map(each -> "@" + each),
            Stream.of("bindTo", "context", "formerly", "index.attribute", "index.column")
                .filter(each -> field.annotations().value("Encrypted", each) != null)
                .filter(each -> !each.equals("formerly") || !namesOnlyAFittingConverter())
                .map(each -> each + " of @Encrypted"),
            Stream.of("whether the name of its next column is free")
                .filter(each -> !hasUsualNextColumn()),
            Stream.of("its type").filter(each -> !hasSimpleType()),
            Stream.of("how its entity is identified and inherited")
                .filter(each -> !isSingleEntity()),
            Stream.of("the keyset of its index")
                .filter(each -> hasIndex() && classes.sharesKeysetDifferently(field)),
            otherUses())
        .flatMap(each -> each);
  }

  /** Whether {@code formerly} has only a converter, which turns the attribute's type into text. */
  private boolean namesOnlyAFittingConverter() {
    return field.annotations().value("Encrypted", "formerly") instanceof List<?> formerly
        && formerly.size() == 1
        && formerly.get(0) instanceof Map<?, ?> values
        && values.size() == 1
        && values.get("converter") instanceof Type type
        && convertsToText(type.getInternalName());
  }

  /** Whether a class declares these types itself, or as the only argument of its superclass. */
  private boolean convertsToText(String name) {
    CompiledClass converter = classes.get(name);
    if (converter == null) {
      return false;
    }
    String type = field.type().replace('.', '/');
    CompiledClass parent = classes.get(converter.parent());
    return converter.constants().contains(TO_TEXT.formatted("L" + type))
        || (parent != null
            && converter.typeArguments().equals(List.of(parent.name(), type))
            && Pattern.compile(TO_TEXT.formatted("T\\w+")).matcher(parent.constants()).find());
  }

  private boolean hasSimpleType() {
    CompiledClass own = classes.get(field.type().replace('.', '/'));
    return own != null
        ? own.parent().equals("java/lang/Enum")
        : field
            .type()
            .matches(
                "java\\.(lang|math|time)\\.(?!Object)\\w+|java.util.UUID|byte\\[]|int|long|boolean|double");
  }

  private boolean isSingleEntity() {
    return ownFields().anyMatch(each -> each.annotations().has("Id"))
        && !classes.hasSubclass(hierarchy.get(0));
  }

  private Stream<Field> ownFields() {
    return hierarchy.stream().flatMap(each -> each.fields().stream());
  }

  private Stream<String> otherUses() {
    List<CompiledClass> inTable = classes.sharingTableWith(hierarchy.get(0));
    Map<String, CompiledClass> candidates = new TreeMap<>();
    Stream.of(hierarchy.stream(), inTable.stream(), others.naming(column(field), field.name()))
        .flatMap(each -> each)
        .forEach(each -> candidates.put(each.name(), each));
    return candidates.values().stream().flatMap(each -> otherUses(each, inTable.contains(each)));
  }

  /** The mappings of a class that may refer to the column, or to the column of its index. */
  private Stream<String> otherUses(CompiledClass other, boolean hasSameTable) {
    boolean isOwn = hierarchy.contains(other);
    List<String> ownColumns = List.of(column(field), column(field) + "_index");
    List<Field> fields =
        other.fields().stream().filter(each -> !isOwn || !each.equals(field)).toList();
    Stream<String> columns =
        fields.stream()
            .filter(each -> (isOwn || hasSameTable) && ownColumns.contains(column(each)))
            .map(each -> other.simpleName() + "." + each.name());
    Stream<String> texts =
        Stream.concat(Stream.of(other.annotations()), fields.stream().map(Field::annotations))
            .flatMap(
                all ->
                    mapping(all, List.of(other))
                        .filter(
                            each ->
                                each.equals("Table") ? isOwn && !hasIndex() : mayUseColumns(each))
                        .filter(
                            each ->
                                each.equals("Subselect")
                                    || mentions(
                                        all.values()
                                            .getOrDefault(each, Map.of())
                                            .values()
                                            .toString())))
            .map(each -> "@%s in %s".formatted(each, other.simpleName()));
    return Stream.concat(columns, texts);
  }

  /** Returns whether an annotation can refer to the columns of other attributes and classes. */
  static boolean mayUseColumns(String annotation) {
    return !annotation.equals("Column") && !SIMPLE_ON_CLASS.contains(annotation);
  }

  private boolean mentions(String text) {
    return text.toLowerCase(Locale.ROOT).contains(column(field)) || text.contains(field.name());
  }

  private static String column(Field field) {
    return Naming.underscored(
        requireNonNullElse(field.annotations().text("Column", "name"), field.name()));
  }

  /** The names of the annotations that belong to JPA or Hibernate. */
  static Stream<String> mapping(Annotations annotations, List<CompiledClass> declaring) {
    return annotations.values().keySet().stream()
        .sorted()
        .filter(
            name ->
                declaring.stream()
                    .map(CompiledClass::constants)
                    .anyMatch(
                        each ->
                            each.contains("Ljakarta/persistence/" + name + ";")
                                || each.contains("Lorg/hibernate/annotations/" + name + ";")));
  }
}
