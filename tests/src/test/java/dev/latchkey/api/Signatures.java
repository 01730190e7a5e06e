package dev.latchkey.api;

import static java.util.stream.Collectors.joining;
import static javax.lang.model.element.Modifier.ABSTRACT;
import static javax.lang.model.element.Modifier.FINAL;
import static javax.lang.model.element.Modifier.PROTECTED;
import static javax.lang.model.element.Modifier.PUBLIC;
import static javax.lang.model.element.Modifier.SEALED;
import static javax.lang.model.element.Modifier.STATIC;

import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Parameterizable;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Reads the public and protected signatures outside {@code internal} packages, and the goals of the
 * Maven plugin. The compiler's model of class files needs no optional dependency to be present.
 */
final class Signatures {

  private static final String ROOT = "dev.latchkey";

  private static final String MAVEN = "org.apache.maven.plugins.annotations.";

  private final Api api;
  private final Elements elements;
  private final Types types;
  private final boolean withForeignMembers;

  private Signatures(Api api, JavacTask task, boolean withForeignMembers) {
    this.api = api;
    this.elements = task.getElements();
    this.types = task.getTypes();
    this.withForeignMembers = withForeignMembers;
  }

  /**
   * Adds the signatures on a class path.
   *
   * @param withForeignMembers whether to add what types inherit from libraries and the JDK. A
   *     baseline omits that, since it depends on their versions.
   */
  static void addTo(Api api, List<Path> classPath, boolean withForeignMembers) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
      JavacTask task = (JavacTask) compiler.getTask(null, files, ignored -> {}, null, null, null);
      Signatures signatures = new Signatures(api, task, withForeignMembers);
      for (JavaFileObject file :
          files.list(StandardLocation.CLASS_PATH, ROOT, Set.of(JavaFileObject.Kind.CLASS), true)) {
        String name = files.inferBinaryName(StandardLocation.CLASS_PATH, file);
        if (!name.matches(".*(\\$|\\.internal\\.|package-info).*")) {
          TypeElement type = task.getElements().getTypeElement(name);
          signatures.addType(Objects.requireNonNull(type, name));
          signatures.addGoal(type);
        }
      }
    }
  }

  /** The class path of this JVM, without its tests. */
  static List<Path> classPathOfProduct() throws Exception {
    Path tests =
        Path.of(Signatures.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(entry -> !entry.isEmpty())
        .map(Path::of)
        .filter(entry -> !entry.toAbsolutePath().equals(tests))
        .toList();
  }

  private void addType(TypeElement type) {
    if (!isVisible(type)) {
      return;
    }
    String entry = "type " + type;
    List<String> traits = modifiers(type);
    traits.add(type.getKind().name().toLowerCase(Locale.ROOT) + typeParameters(type));
    if (isExtensible(type)) {
      traits.add("extensible");
    }
    if (type.getKind().isClass() && !type.getModifiers().contains(ABSTRACT)) {
      traits.add("concrete");
    }
    addSupertypes(type.asType(), traits);
    addUses(type, traits);
    api.offers(entry, traits);
    ElementFilter.typesIn(type.getEnclosedElements()).forEach(this::addType);
    for (Element member : elements.getAllMembers(type)) {
      if (isVisible(member) && !(member instanceof TypeElement)) {
        addMember(type, member);
      }
    }
  }

  private void addSupertypes(TypeMirror type, List<String> traits) {
    for (TypeMirror supertype : types.directSupertypes(type)) {
      Element element = types.asElement(supertype);
      boolean isOurs = isOurs(element);
      if ((isOurs ? isVisible(element) : !element.toString().equals("java.lang.Object"))) {
        traits.add("is " + text(supertype));
      }
      if (isOurs || withForeignMembers) {
        addSupertypes(supertype, traits);
      }
    }
  }

  private static void addUses(TypeElement annotation, List<String> traits) {
    Retention retention = annotation.getAnnotation(Retention.class);
    if (retention != null) {
      traits.add("retained " + retention.value());
    }
    Target target = annotation.getAnnotation(Target.class);
    for (ElementType each : target == null ? new ElementType[0] : target.value()) {
      traits.add("on " + each);
    }
  }

  private void addMember(TypeElement type, Element member) {
    TypeMirror memberType = types.asMemberOf((DeclaredType) type.asType(), member);
    List<String> traits = modifiers(member);
    String name = member.getSimpleName().toString();
    if (member instanceof ExecutableElement method && memberType instanceof ExecutableType call) {
      name +=
          text(
              call.getParameterTypes().stream()
                  .map(Object::toString)
                  .collect(joining(",", "(", ")")));
      traits.add(
          (typeParameters(method) + " " + text(call.getReturnType())).strip()
              + call.getThrownTypes().stream()
                  .map(each -> " throws " + text(each))
                  .sorted()
                  .collect(joining()));
      if (method.getDefaultValue() != null) {
        traits.add("has a default");
      } else if (isRequired(type, method)) {
        api.requires("type " + type, name);
      }
      if (method.isVarArgs()) {
        traits.add("varargs");
      }
      if (isExtensible(type) && isOverridable(method)) {
        traits.add("overridable");
      }
    } else {
      traits.add(text(memberType));
      if (!member.getModifiers().contains(FINAL)) {
        traits.add("writable");
      }
    }
    if (withForeignMembers || isOurs(member.getEnclosingElement())) {
      api.offers("type " + type + "#" + name, traits);
    }
  }

  private static boolean isRequired(TypeElement type, ExecutableElement method) {
    return method.getModifiers().contains(ABSTRACT)
        && (type.getKind() == ElementKind.ANNOTATION_TYPE
            ? method.getEnclosingElement().equals(type)
            : isExtensible(type));
  }

  private static boolean isOverridable(ExecutableElement method) {
    return method.getKind() == ElementKind.METHOD
        && !method.getModifiers().contains(FINAL)
        && !method.getModifiers().contains(STATIC);
  }

  private static boolean isExtensible(TypeElement type) {
    return !type.getModifiers().contains(FINAL)
        && !type.getModifiers().contains(SEALED)
        && (type.getKind() == ElementKind.INTERFACE
            || ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                .anyMatch(Signatures::isVisible));
  }

  private void addGoal(TypeElement type) {
    Optional<String> goal = annotation(type, "Mojo").flatMap(mojo -> value(mojo, "name"));
    if (goal.isEmpty()) {
      return;
    }
    api.offers("goal " + goal.get());
    for (Element owner = type;
        owner instanceof TypeElement each && isOurs(each);
        owner = types.asElement(each.getSuperclass())) {
      for (Element field : each.getEnclosedElements()) {
        annotation(field, "Parameter")
            .filter(parameter -> value(parameter, "readonly").isEmpty())
            .ifPresent(
                parameter ->
                    api.offers(
                        "goal %s %s".formatted(goal.get(), field),
                        value(parameter, "property").map(name -> "-D" + name).stream().toList()));
      }
    }
  }

  private static Optional<? extends AnnotationMirror> annotation(Element element, String name) {
    return element.getAnnotationMirrors().stream()
        .filter(each -> each.getAnnotationType().toString().equals(MAVEN + name))
        .findFirst();
  }

  private static Optional<String> value(AnnotationMirror annotation, String name) {
    return annotation.getElementValues().entrySet().stream()
        .filter(each -> each.getKey().getSimpleName().contentEquals(name))
        .map(each -> each.getValue().getValue().toString())
        .findFirst();
  }

  private static List<String> modifiers(Element element) {
    List<String> traits = new ArrayList<>();
    if (element.getModifiers().contains(PUBLIC)) {
      traits.add("public");
    }
    if (element.getModifiers().contains(STATIC)) {
      traits.add("static");
    } else if (element.getKind() == ElementKind.METHOD || element.getKind() == ElementKind.FIELD) {
      traits.add("instance");
    }
    return traits;
  }

  private static String typeParameters(Parameterizable element) {
    return element.getTypeParameters().stream()
        .map(each -> "<%s extends %s>".formatted(each, text(each.getBounds())))
        .collect(joining());
  }

  private static boolean isVisible(Element element) {
    return element.getModifiers().contains(PUBLIC) || element.getModifiers().contains(PROTECTED);
  }

  private static boolean isOurs(Element type) {
    return type.toString().startsWith(ROOT + ".");
  }

  /** Omits annotations of types, which only newer compilers read from class files. */
  private static String text(Object type) {
    return type.toString()
        .replaceAll("@[\\w.]+ ?", "")
        .replaceAll(" ?(\\[]|\\.\\.\\.)", "[]")
        .replaceAll("\\bjava\\.lang\\.(?=[A-Z])", "");
  }
}
