package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.command.encryptcolumn.internal.CompiledClass.Annotations;
import dev.latchkey.command.encryptcolumn.internal.CompiledClass.Method;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.mapping.MethodUses;
import dev.latchkey.fields.internal.mapping.Searchable;
import dev.latchkey.fields.internal.mapping.Searchable.Use;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Finds the methods of Spring Data repositories that stop working once an attribute is encrypted.
 */
record Repositories(Map<String, CompiledClass> classes) {

  /**
   * An attribute that will be encrypted.
   *
   * @param index its blind index, if it has one
   */
  record Target(
      CompiledClass entity,
      String field,
      String table,
      String column,
      AttributeDescription.@Nullable Index index,
      Searchable searchable) {}

  /** A sentence for each method. */
  List<String> refused(Target target) {
    List<String> sentences = new ArrayList<>();
    for (CompiledClass repository :
        classes.values().stream().sorted(Comparator.comparing(CompiledClass::name)).toList()) {
      CompiledClass root = rootOf(repository);
      if (root != null) {
        methods(repository)
            .forEach(
                method ->
                    target
                        .searchable
                        .unsupported(uses(method, root, target), target.field)
                        .map(
                            use ->
                                "%s.%s will stop working: it %s"
                                    .formatted(repository.simpleName(), method.name(), use))
                        .forEach(sentences::add));
        methods(repository)
            .filter(method -> omitsNextColumn(method, root, target))
            .map(
                method ->
                    ("%s.%s writes the index of %s without its next column, so a rotation can admit"
                            + " duplicates. Write both values of BlindIndex.toStoreWithNext")
                        .formatted(repository.simpleName(), method.name(), target.field))
            .forEach(sentences::add);
      }
    }
    return sentences.stream().distinct().toList();
  }

  /** The entity of a repository: the first class of the application among its type arguments. */
  private @Nullable CompiledClass rootOf(CompiledClass repository) {
    if (!repository.constants().contains("Repository") || !repository.fields().isEmpty()) {
      return null;
    }
    return repository.typeArguments().stream()
        .flatMap(this::named)
        .filter(each -> !each.fields().isEmpty())
        .findFirst()
        .orElse(null);
  }

  private Stream<CompiledClass> named(String name) {
    return Stream.ofNullable(classes.get(name));
  }

  private Stream<Method> methods(CompiledClass repository) {
    return Stream.concat(
        repository.methods().stream(),
        repository.interfaces().stream()
            .flatMap(this::named)
            .flatMap(each -> each.methods().stream()));
  }

  private Set<Use> uses(Method method, CompiledClass root, Target target) {
    Annotations annotations = method.annotations();

    boolean isJpql =
        root.annotations().has("Entity")
            && !Objects.equals(annotations.value("Query", "nativeQuery"), true);
    Set<Use> uses = EnumSet.noneOf(Use.class);
    List<String> jpql =
        isJpql ? queries(method, root, "Query", "NamedQuery", "NamedQueries") : List.of();
    if (!jpql.isEmpty()) {
      MethodUses reader =
          new MethodUses(
              entityName(target.entity), associations(target.entity), ids(), target.field);
      jpql.forEach(
          each -> uses.addAll(reader.inJpql(each.replace("#{#entityName}", entityName(root)))));
      return uses;
    }
    List<String> statements = statements(method, root);
    for (String sql : statements) {
      uses.addAll(
          MethodUses.inSql(
              sql,
              target.table,
              target.column,
              target.index == null ? null : target.index.column(),
              column -> returns(method, root, column)));
    }
    if (statements.isEmpty()) {
      paths(root, target, 3).forEach(path -> uses.addAll(MethodUses.inName(method.name(), path)));
    }
    return uses;
  }

  private static boolean omitsNextColumn(Method method, CompiledClass root, Target target) {
    AttributeDescription.Index index = target.index;
    String next = index == null ? null : index.next();
    return index != null
        && next != null
        && statements(method, root).stream()
            .anyMatch(sql -> MethodUses.omitsNextColumn(sql, target.table, index.column(), next));
  }

  private static List<String> statements(Method method, CompiledClass root) {
    return queries(
        method,
        root,
        method.annotations().has("Query") ? "Query" : "NativeQuery",
        "NamedNativeQuery",
        "NamedNativeQueries");
  }

  /** The queries of a method: those of its annotation, or a named query of its entity. */
  private static List<String> queries(
      Method method, CompiledClass root, String annotation, String namedQuery, String container) {
    String name =
        Objects.requireNonNullElse(
            method.annotations().text(annotation, "name"), root.simpleName() + "." + method.name());
    List<String> found = new ArrayList<>();
    Stream.of("value", "countQuery")
        .flatMap(each -> Stream.ofNullable(method.annotations().text(annotation, each)))
        .forEach(found::add);
    List<?> named =
        root.annotations().value(container, "value") instanceof List<?> several
            ? several
            : List.of(root.annotations().values().getOrDefault(namedQuery, Map.of()));
    for (Object each : named) {
      if (each instanceof Map<?, ?> query && name.equals(query.get("name"))) {
        found.add(String.valueOf(query.get("query")));
      }
    }
    return found;
  }

  /**
   * An entity decrypts its columns, and a projection shows only the columns that it has getters
   * for.
   */
  private boolean returns(Method method, CompiledClass root, String column) {
    return method.returns().stream()
        .flatMap(this::named)
        .allMatch(
            result ->
                !result.equals(root)
                    && !result.annotations().has("Entity")
                    && (result.methods().isEmpty()
                        || methods(result)
                            .anyMatch(each -> MethodUses.isGetter(each.name(), column))));
  }

  private static String entityName(CompiledClass entity) {
    return Objects.requireNonNullElse(
        entity.annotations().text("Entity", "name"), entity.simpleName());
  }

  private Set<String> associations(CompiledClass entity) {
    return fieldNames(field -> field.refersTo().contains(entity.name()));
  }

  private Set<String> ids() {
    return fieldNames(field -> field.annotations().hasAny(List.of("Id", "EmbeddedId")));
  }

  private Set<String> fieldNames(Predicate<CompiledClass.Field> filter) {
    return classes.values().stream()
        .flatMap(each -> each.fields().stream())
        .filter(filter)
        .map(CompiledClass.Field::name)
        .collect(Collectors.toSet());
  }

  /** How the names of methods reach the attribute from a class, such as {@code CustomerEmail}. */
  private List<String> paths(CompiledClass from, Target target, int depth) {
    List<String> paths = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (CompiledClass each = from;
        each != null && seen.add(each.name());
        each = classes.get(each.parent())) {
      if (each.name().equals(target.entity.name())) {
        paths.add(StringUtils.capitalize(target.field));
      }
      for (CompiledClass.Field field : depth > 1 ? each.fields() : List.<CompiledClass.Field>of()) {
        field.refersTo().stream()
            .flatMap(this::named)
            .flatMap(type -> paths(type, target, depth - 1).stream())
            .forEach(path -> paths.add(StringUtils.capitalize(field.name()) + path));
      }
    }
    return paths;
  }
}
