package dev.latchkey.fields.internal.codec;

import static dev.latchkey.fields.internal.codec.Difference.HARMLESS;
import static dev.latchkey.fields.internal.codec.Difference.LOSS;
import static dev.latchkey.fields.internal.codec.Difference.isLoss;
import static dev.latchkey.fields.internal.codec.Difference.worse;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.Time;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Compares a value with what is read back, field by field. Its own {@code equals} would not do: a
 * class may have none, or one that ignores what was lost.
 */
final class ValueComparison {

  private final ObjectMapper json;

  /** The objects that are being compared, which may refer to each other. */
  private final IdentityHashMap<Object, Object> entered = new IdentityHashMap<>(4);

  /** The objects that have read back so far. An ignored field that refers to one loses nothing. */
  private final Set<@Nullable Object> kept = Collections.newSetFromMap(new IdentityHashMap<>(4));

  /** The field that is being compared. */
  private @Nullable JsonField current;

  /** Created when it is first needed, since most values have no set. */
  private @Nullable StateHash hash;

  private ValueComparison(ObjectMapper json) {
    this.json = json;
  }

  /** The worst difference; null if there is none. */
  static @Nullable Difference of(Object saved, @Nullable Object read, ObjectMapper json) {
    ValueComparison comparison = new ValueComparison(json);
    Difference difference = comparison.compare(saved, read);
    if (difference != null && difference.weight() == Difference.Weight.OMISSION) {
      difference = comparison.compare(saved, read); // the field may refer to a later object
    }
    return difference == null ? null : difference.in(saved.getClass().getSimpleName());
  }

  @SuppressWarnings("ReferenceEquality") // both are null
  private @Nullable Difference compare(@Nullable Object saved, @Nullable Object read) {
    if (saved == null || read == null) {
      if (saved == read) {
        return null;
      }
      return Scalars.isAbsent(saved) && Scalars.isAbsent(read) ? HARMLESS : LOSS;
    }
    if (saved instanceof JsonNode one && read instanceof JsonNode other) {
      return Scalars.areEqual(one, other)
          ? null
          : worse(HARMLESS, compare(content(one), content(other)));
    }
    if (saved instanceof Map<?, ?> one && read instanceof Map<?, ?> other) {
      return worse(entries(one, other), added(saved, read));
    }
    if (saved instanceof Set<?> one && read instanceof Set<?> other) {
      return worse(inAnyOrder(one, other), added(saved, read));
    }
    if (saved instanceof Collection<?> one && read instanceof Collection<?> other) {
      return worse(inOrder(one, other), saved instanceof Set ? HARMLESS : added(saved, read));
    }
    if (saved instanceof Map.Entry<?, ?> one && read instanceof Map.Entry<?, ?> other) {
      return worse(
          compare(one.getKey(), other.getKey()), compare(one.getValue(), other.getValue()));
    }
    if (saved instanceof Optional<?> one && read instanceof Optional<?> other) {
      return compare(one.orElse(null), other.orElse(null));
    }
    if (saved instanceof AtomicReference<?> one && read instanceof AtomicReference<?> other) {
      return compare(one.get(), other.get());
    }
    if (saved instanceof Object[] one && read instanceof Object[] other) {
      return inOrder(Arrays.asList(one), Arrays.asList(other));
    }
    if (saved instanceof Number one && read instanceof Number other && Scalars.is(saved)) {
      return Scalars.compare(one, other);
    }
    if (isUntyped(read) && !read.getClass().isInstance(saved)) {
      return withoutType(saved, read);
    }
    if (saved instanceof Time one && read instanceof Time other) {
      return Scalars.compare(one, other);
    }
    if (Scalars.is(saved)) {
      return Scalars.areEqual(saved, read) ? null : LOSS;
    }
    Class<?> type = saved.getClass();
    return (type.isAnonymousClass() ? type.getSuperclass() : type) == read.getClass()
            || type == read.getClass()
        ? fields(saved, read)
        : LOSS;
  }

  /** The maps, lists and scalars of a tree, with all digits of its numbers. */
  private @Nullable Object content(JsonNode tree) {
    return json.readerFor(Object.class)
        .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
        .readValue(tree.toString());
  }

  /** The fields that a class adds to a collection of the JDK. Jackson writes only the elements. */
  private @Nullable Difference added(Object saved, Object read) {
    Class<?> base = saved.getClass();
    while (!Scalars.isOfThePlatform(base)) {
      base = base.getSuperclass();
    }
    boolean hasTheElements = base != Object.class && !Modifier.isAbstract(base.getModifiers());
    return hasTheElements && saved.getClass() == read.getClass() ? fields(saved, read) : null;
  }

  /** Whether a value has a type that Jackson chooses where {@code Object} is declared. */
  private static boolean isUntyped(@Nullable Object read) {
    return read instanceof String
        || read instanceof Number
        || read instanceof Boolean
        || read instanceof List
        || read instanceof Map;
  }

  /** The text of a date is harmless if an application that knows the type gets the date back. */
  private Difference withoutType(Object saved, Object read) {
    Object typed;
    try {
      typed = json.convertValue(read, Scalars.publicType(saved));
    } catch (JacksonException | IllegalArgumentException ex) {
      return read instanceof Map ? HARMLESS : LOSS; // a class that is only written, by its fields
    }
    boolean isRestored =
        saved instanceof Number
            ? typed instanceof Number
            : saved instanceof Boolean || !isUntyped(typed);
    Difference difference = isRestored ? compare(saved, typed) : LOSS;
    return difference == null ? HARMLESS : difference;
  }

  private @Nullable Difference entries(Map<?, ?> saved, Map<?, ?> read) {
    if (!saved.keySet().equals(read.keySet())) {
      return inAnyOrder(saved.entrySet(), read.entrySet());
    }
    Difference worst = null;
    for (Map.Entry<?, ?> each : saved.entrySet()) {
      worst = worse(worst, element(each.getValue(), read.get(each.getKey())));
    }
    return worst;
  }

  private @Nullable Difference inOrder(Collection<?> saved, Collection<?> read) {
    if (saved.size() != read.size()) {
      return LOSS;
    }
    Difference worst = null;
    Iterator<?> others = read.iterator();
    for (Object each : saved) {
      worst = worse(worst, element(each, others.next()));
    }
    return worst;
  }

  private @Nullable Difference inAnyOrder(Collection<?> saved, Collection<?> read) {
    if (saved.size() != read.size()) {
      return LOSS;
    }
    Pairing pairing = new Pairing(saved, read, this::element);
    if (saved instanceof Set) { // the hash code of a list's element may never end
      pairing.byEquals();
    }
    pairing.byFields();
    if (saved.size() > 1 && !pairing.isDone()) {
      ToLongFunction<@Nullable Object> state = each -> hash().of(each, current);
      pairing.byRareState(state);
      if (current == null || !current.hidesPartsOfContent()) {
        pairing.byJson(json);
      }
      pairing.byState(state);
    }
    return pairing.finish();
  }

  private StateHash hash() {
    if (hash == null) {
      hash = new StateHash(each -> entered.containsKey(each) || entered.containsValue(each));
    }
    return hash;
  }

  /** Names the type of the element: its key or position could be a secret. */
  private @Nullable Difference element(@Nullable Object saved, @Nullable Object read) {
    Difference difference = compare(saved, read);
    return difference == null
        ? null
        : difference.in("[" + (saved == null ? "null" : saved.getClass().getSimpleName()) + "]");
  }

  private @Nullable Difference fields(Object saved, Object read) {
    if (entered.put(saved, read) != null) {
      return null;
    }
    JsonField parent = current;
    Difference worst = null;
    for (Class<?> type = saved.getClass();
        !Scalars.isOfThePlatform(type);
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (JsonField.isState(field)) {
          current = new JsonField(field, saved.getClass(), parent);
          Difference difference = field(current, saved, read);
          worst = worse(worst, difference == null ? null : difference.in("." + field.getName()));
        }
      }
    }
    current = parent;
    entered.remove(saved);
    if (!isLoss(worst)) {
      kept.add(saved);
    }
    return worst;
  }

  private @Nullable Difference field(JsonField compared, Object saved, Object read) {
    Field field = compared.field();
    if (!field.getDeclaringClass().isInstance(read)) {
      return LOSS;
    }
    if (!field.trySetAccessible()) {
      return saved.equals(read) ? null : LOSS;
    }
    Object value = ReflectionUtils.getField(field, saved);
    Object other = ReflectionUtils.getField(field, read);
    Difference difference = compare(value, other);
    if (difference == null) {
      return null;
    }
    if (!isLoss(difference)) {
      return Scalars.isAbsent(value) && compared.isIgnored() ? null : difference;
    }
    if (compared.isIgnored()) {
      return !compared.isDerived() && new DroppedValue(entered.keySet(), kept).hasData(value)
          ? Difference.OMISSION
          : null;
    }
    if (isNormalized(compared, saved, read)) {
      return HARMLESS;
    }
    return compared.isWriteOnly() ? Difference.WRITE_ONLY : difference;
  }

  /** Whether the accessors of a field make the difference, and drop no information by it. */
  private boolean isNormalized(JsonField field, Object saved, Object read) {
    Object value = ReflectionUtils.getField(field.field(), saved);
    Object other = ReflectionUtils.getField(field.field(), read);
    boolean isRespelled =
        value instanceof String text
            && other instanceof String shown
            && text.strip().equalsIgnoreCase(shown);
    if (isRespelled && field.setter().isPresent()) {
      return true;
    }
    Method getter = field.getter().filter(Method::trySetAccessible).orElse(null);
    if (getter == null) {
      return false;
    }
    Object shown = ReflectionUtils.invokeMethod(getter, read);
    return !isLoss(compare(ReflectionUtils.invokeMethod(getter, saved), shown))
        && (isRespelled
            || Scalars.isUnset(value)
            || isReordered(value, other)
            || !isLoss(compare(value, shown))); // the getter computes it again
  }

  private boolean isReordered(@Nullable Object saved, @Nullable Object read) {
    return saved instanceof List<?> one
        && read instanceof List<?> other
        && !isLoss(inAnyOrder(one, other));
  }
}
