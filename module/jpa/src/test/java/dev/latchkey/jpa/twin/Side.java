package dev.latchkey.jpa.twin;

import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hibernate.SessionFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** One twin of a model in its application, and what that application has observed. */
final class Side {

  private static final int VALUES = 4;

  final Model model;
  final boolean isEncrypted;
  final ApplicationContext context;
  final SessionFactory factory;
  final Class<?> type;

  /** The ID of each row, by its serial number. */
  final Map<Long, Object> ids = new TreeMap<>();

  /** What the current operation did, and saw. */
  final List<String> observed = new ArrayList<>();

  /** What the current operation sent to the database. */
  List<String> statements = List.of();

  /** Whether the current operation has reached a step that the reference lists as refused. */
  boolean mayBeRefused;

  Side(Model model, boolean isEncrypted, ApplicationContext context) {
    this.model = model;
    this.isEncrypted = isEncrypted;
    this.context = context;
    this.factory = context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
    this.type =
        ClassUtils.resolveClassName(
            (isEncrypted ? "encrypted." : "plain.") + model.entity(), context.getClassLoader());
  }

  void observe(Object... parts) {
    observed.add(String.join(" ", Stream.of(parts).map(Kind::show).toList()));
  }

  Attribute anyAttribute(Random random) {
    return model.attributes().get(random.nextInt(model.attributes().size()));
  }

  /** One of a few values, so that equal ones occur. */
  Object value(Attribute attribute, Random random) {
    int n = random.nextInt(VALUES);
    return call(
        () ->
            attribute
                .kind()
                .value(n, method("read_" + attribute.name()).getReturnType(), !isEncrypted));
  }

  Object create(long serial, Random random) {
    Object entity = call(() -> type.getConstructor().newInstance());
    write(entity, "serial", serial);
    write(entity, "city", "Rome");
    model.attributes().forEach(attribute -> set(entity, attribute, random));
    return entity;
  }

  void set(Object entity, Attribute attribute, Random random) {
    boolean isNull = random.nextInt(6) == 0 && attribute.kind() != Kind.PRIMITIVE;
    Object value = isNull ? null : value(attribute, random);
    observe("set", attribute.name(), value);
    write(entity, attribute.name(), value);
  }

  void changeInPlace(Object entity, Attribute attribute, Random random) {
    int n = random.nextInt(VALUES);
    Object value = read(entity, attribute.name());
    if (value != null) {
      call(
          () -> {
            attribute.kind().changeInPlace(value, n);
            return value;
          });
    }
    observe("change in place", attribute.name(), value);
  }

  Object read(Object entity, String attribute) {
    return call(() -> method("read_" + attribute).invoke(entity));
  }

  void write(Object entity, String attribute, Object value) {
    call(() -> method("write_" + attribute).invoke(entity, value));
  }

  String show(Object entity) {
    return entity == null
        ? "nothing"
        : Stream.concat(
                Stream.of("version", "city", "parts"),
                model.attributes().stream().map(Attribute::name))
            .map(name -> name + "=" + Kind.show(read(entity, name)))
            .toList()
            .toString();
  }

  String showFacts(Object facts) {
    return model.at(Attribute.Place.EMBEDDED_RECORD).stream()
        .map(
            each ->
                facts == null
                    ? null
                    : call(() -> facts.getClass().getMethod(each.name()).invoke(facts)))
        .map(Kind::show)
        .toList()
        .toString();
  }

  /** All rows, as a new session sees them. */
  List<String> rows() {
    return factory.fromSession(
        session ->
            session
                .createSelectionQuery("from %s order by serial".formatted(model.entity()), type)
                .getResultList()
                .stream()
                .map(this::show)
                .toList());
  }

  void forgetMissingRows() {
    factory.inSession(
        session ->
            ids.keySet()
                .retainAll(
                    session
                        .createSelectionQuery("select serial from " + model.entity(), Long.class)
                        .list()));
  }

  private Method method(String name) {
    return Stream.of(type.getMethods())
        .filter(each -> each.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private interface Reflection {
    Object call() throws ReflectiveOperationException;
  }

  private static Object call(Reflection reflection) {
    try {
      return reflection.call();
    } catch (InvocationTargetException ex) {
      throw (RuntimeException) ex.getCause();
    } catch (ReflectiveOperationException ex) {
      throw new LinkageError("A generated class is incomplete", ex);
    }
  }
}
