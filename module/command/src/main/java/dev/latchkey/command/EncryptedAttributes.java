package dev.latchkey.command;

import static java.util.Objects.requireNonNullElse;

import dev.latchkey.fields.value.internal.StoredForm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Types;
import java.time.Duration;
import java.time.OffsetTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * Finds attributes annotated with {@code @Encrypted} in compiled classes. Loads none of them, so
 * that the libraries of the application are not necessary.
 */
record EncryptedAttributes(Map<String, Entity> classes) {

  /** What drivers return as the application sees it. */
  private static final Set<Class<?>> ROW_TYPES =
      Set.of(Integer.class, Long.class, String.class, UUID.class);

  /** What Hibernate stores in a way that depends on its settings or on the JVM's time zone. */
  private static final Set<Class<?>> AMBIGUOUS_TYPES =
      Set.of(Date.class, Calendar.class, Duration.class, OffsetTime.class);

  /** The codes of JDBC and of Hibernate for columns of bytes. */
  private static final Set<Integer> BYTES =
      Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB, 4003);

  /** The values of annotations, by the simple name of the annotation. */
  private record Annotations(Map<String, Map<String, Object>> values) {

    boolean has(String annotation) {
      return values.containsKey(annotation);
    }

    boolean has(String annotation, String attribute) {
      return values.getOrDefault(annotation, Map.of()).containsKey(attribute);
    }

    @Nullable String text(String annotation, String... attributes) {
      Map<String, Object> found = values.getOrDefault(annotation, Map.of());
      return Stream.of(attributes)
          .map(found::get)
          .filter(value -> value instanceof String text && !text.isEmpty())
          .map(Object::toString)
          .findFirst()
          .orElse(null);
    }

    AnnotationVisitor add(String descriptor) {
      Map<String, Object> found = new HashMap<>();
      values.put(simpleName(Type.getType(descriptor).getClassName()), found);
      return new AnnotationVisitor(SpringAsmInfo.ASM_VERSION) {
        @Override
        public void visit(String name, Object value) {
          found.put(name, value);
        }

        @Override
        public void visitEnum(String name, String descriptor, String value) {
          found.put(name, value);
        }

        @Override
        public @Nullable AnnotationVisitor visitAnnotation(String name, String nested) {
          found.put(name, nested);
          return null;
        }

        @Override
        public @Nullable AnnotationVisitor visitArray(String name) {
          found.put(name, List.of());
          return null;
        }
      };
    }
  }

  private record Field(String name, String type, Annotations annotations) {

    String column() {
      String named = annotations.text("Column", "name", "value");
      return underscored(named == null ? name : named);
    }
  }

  private record Entity(String name, String parent, Annotations annotations, List<Field> fields) {

    String table() {
      String named = annotations.text("Table", "name", "value");
      String entity = named == null ? annotations.text("Entity", "name") : named;
      return underscored(entity == null ? simpleName(name) : entity);
    }
  }

  /**
   * An encrypted attribute, as Spring Boot names its column.
   *
   * @param schema schema of the table, or null for the default one
   * @param id column of the primary key; null if only the application knows the rows or the format,
   *     as with embeddables, subclasses of entities, quoted names, keys of several columns, and its
   *     own types
   * @param row what ciphertexts are bound to, or null
   * @param isIndexed whether a blind index belongs to it
   * @param context the names to which ciphertexts are bound; empty for those of the column
   * @param isLarge whether Hibernate stored its plaintext as a large object
   */
  record Attribute(
      @Nullable String schema,
      String table,
      @Nullable String id,
      String column,
      Class<?> type,
      String keyset,
      @Nullable Row row,
      boolean isIndexed,
      String context,
      StoredForm form,
      boolean isLarge) {

    /** The table as SQL names it. */
    String qualifiedTable() {
      return schema == null ? table : schema + "." + table;
    }

    @Override
    public String toString() {
      return qualifiedTable() + "." + column;
    }
  }

  /** A column that identifies the row. The text of its value is part of the ciphertext. */
  record Row(String attribute, String column, Class<?> type) {}

  static List<Attribute> in(Path classes) {
    try (Stream<Path> files = Files.isDirectory(classes) ? Files.walk(classes) : Stream.empty()) {
      return new EncryptedAttributes(
              files
                  .filter(each -> each.toString().endsWith(".class"))
                  .map(EncryptedAttributes::read)
                  .collect(Collectors.toMap(Entity::name, Function.identity())))
          .find();
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private List<Attribute> find() {
    return classes.values().stream()
        .filter(each -> !each.annotations.has("MappedSuperclass"))
        .flatMap(
            entity -> {
              List<Field> fields = fields(entity);
              return fields.stream()
                  .filter(field -> field.annotations.has("Encrypted"))
                  .map(field -> attribute(entity, field, fields));
            })
        .sorted((one, other) -> one.toString().compareTo(other.toString()))
        .toList();
  }

  /** With those that it inherits, unless they are in the table of another entity. */
  private List<Field> fields(Entity entity) {
    List<Field> fields = new ArrayList<>(entity.fields);
    Entity parent = classes.get(entity.parent);
    if (parent != null && !parent.annotations.has("Entity")) {
      fields.addAll(fields(parent));
    }
    return fields;
  }

  private static Attribute attribute(Entity entity, Field field, List<Field> fields) {
    String bindTo = field.annotations.text("Encrypted", "bindTo");
    List<Field> ids = fields.stream().filter(each -> each.annotations.has("Id")).toList();
    Field row = fields.stream().filter(each -> each.name.equals(bindTo)).findFirst().orElse(null);
    Class<?> type = ofJdk(field.type);
    Class<?> rowType = row == null ? Object.class : ofJdk(row.type);
    Object code = field.annotations.values.getOrDefault("JdbcTypeCode", Map.of()).get("value");
    boolean isBytes = code == null ? type == byte[].class : BYTES.contains(code);
    boolean isKnown =
        ids.size() == 1
            && type != null
            && AMBIGUOUS_TYPES.stream().noneMatch(each -> each.isAssignableFrom(type))
            && !field.annotations.has("Encrypted", "formerly")
            && hasKnownTable(entity, field)
            && (bindTo == null || rowType != null && ROW_TYPES.contains(rowType));
    return new Attribute(
        entity.annotations.text("Table", "schema"),
        entity.table(),
        isKnown ? ids.get(0).column() : null,
        field.column(),
        type == null ? Object.class : type,
        String.valueOf(field.annotations.text("Encrypted", "value")),
        row == null || rowType == null ? null : new Row(row.name, row.column(), rowType),
        field.annotations.has("Encrypted", "index"),
        requireNonNullElse(field.annotations.text("Encrypted", "context"), ""),
        isBytes ? StoredForm.BYTES : StoredForm.TEXT,
        field.annotations.has("Lob"));
  }

  /** Quotes are part of the SQL, but not of the name that Hibernate gives to the application. */
  private static boolean hasKnownTable(Entity entity, Field field) {
    return entity.table().matches("[\\w$]+")
        && field.column().matches("[\\w$]+")
        && entity.annotations.text("Table", "catalog") == null
        && field.annotations.text("Column", "table") == null
        && !"TABLE_PER_CLASS".equals(entity.annotations.text("Inheritance", "strategy"));
  }

  private static @Nullable Class<?> ofJdk(String name) {
    try {
      return ClassUtils.resolvePrimitiveIfNecessary(
          ClassUtils.forName(name, ClassLoader.getPlatformClassLoader()));
    } catch (ClassNotFoundException ex) {
      return null;
    }
  }

  private static Entity read(Path file) {
    Annotations annotations = new Annotations(new HashMap<>());
    List<Field> fields = new ArrayList<>();
    try {
      ClassReader reader = new ClassReader(Files.readAllBytes(file));
      reader.accept(
          new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
              return annotations.add(descriptor);
            }

            @Override
            public FieldVisitor visitField(
                int access,
                String name,
                String descriptor,
                @Nullable String signature,
                @Nullable Object value) {
              Annotations found = new Annotations(new HashMap<>());
              fields.add(new Field(name, Type.getType(descriptor).getClassName(), found));
              return new FieldVisitor(SpringAsmInfo.ASM_VERSION) {
                @Override
                public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
                  return found.add(descriptor);
                }
              };
            }

            /** A getter is listed without a type, as one that only the application knows. */
            @Override
            public @Nullable MethodVisitor visitMethod(
                int access,
                String name,
                String descriptor,
                @Nullable String signature,
                String @Nullable [] exceptions) {
              if (!name.matches("(get|is)\\p{Lu}.*")) {
                return null; // the accessor of a record repeats the annotations of its field
              }
              return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
                @Override
                public @Nullable AnnotationVisitor visitAnnotation(String type, boolean visible) {
                  if (!type.endsWith("/Encrypted;")) {
                    return null;
                  }
                  Annotations found = new Annotations(new HashMap<>());
                  fields.add(new Field(name.replaceFirst("get|is", ""), "unknown", found));
                  return found.add(type);
                }
              };
            }
          },
          ClassReader.SKIP_CODE);
      return new Entity(reader.getClassName(), reader.getSuperName(), annotations, fields);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private static String simpleName(String type) {
    return type.replaceFirst(".*[./$]", "");
  }

  /** As Spring Boot's naming strategy does. */
  private static String underscored(String name) {
    return name.replaceAll("(?<=[a-z0-9])(?=[A-Z][a-z0-9])", "_").toLowerCase(Locale.ROOT);
  }
}
