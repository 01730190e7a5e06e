package dev.latchkey.env.internal.raw;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.raw.Comparison.Result;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A property with both a reference and a value of the deployment. Either that value hides the
 * reference, or it is imported, and the reference outranks it.
 */
public final class HiddenProperty {

  private static final String REMOVE =
      "Unless something else needs that value, remove it from this application, and keep a copy for rollbacks";

  private final String name;
  private final String reference;
  private final RawValue hiding;
  private final PropertyLayers layers;
  private final RawProperties properties;

  /** The line with the reference, if it outranks the deployment's value. */
  private final @Nullable RawValue outranking;

  HiddenProperty(
      String name,
      String reference,
      RawValue hiding,
      PropertyLayers layers,
      RawProperties properties) {
    this(name, reference, hiding, layers, properties, null);
  }

  private HiddenProperty(
      String name,
      String reference,
      RawValue hiding,
      PropertyLayers layers,
      RawProperties properties,
      @Nullable RawValue outranking) {
    this.outranking = outranking;
    this.name = name;
    this.reference = reference;
    this.hiding = hiding;
    this.layers = layers;
    this.properties = properties;
  }

  /**
   * Finds the imported value that a property would have without the line that has its reference.
   */
  static Optional<HiddenProperty> outrankedBy(
      RawValue line, String reference, PropertyLayers layers, RawProperties properties) {
    HiddenProperty property = new HiddenProperty(line.name(), reference, line, layers, properties);
    Resolution without = property.trace(layers.without(line));
    return without.values().stream()
        .filter(each -> !each.layer().isOwn() && layers.outranks(line, each))
        .filter(each -> !each.text().isBlank() && without.references().isEmpty())
        .filter(each -> property.trace(layers).values().stream().noneMatch(each::isSameEntry))
        .findFirst()
        .map(each -> new HiddenProperty(line.name(), reference, each, layers, properties, line));
  }

  boolean isOutranked() {
    return outranking != null;
  }

  String name() {
    return name;
  }

  /** Returns whether the property would get its secret without the variables that are empty. */
  boolean isEmptied() {
    return hiding.isEmptyVariable() && isUncovered(layers, hiding);
  }

  /** A variable may cover further ones, or a line that blanks the property on purpose. */
  private boolean isUncovered(PropertyLayers with, RawValue variable) {
    PropertyLayers rest = with.without(variable);
    Resolution before = trace(with);
    Resolution after = trace(rest);
    return after.references().size() > before.references().size()
        || after.values().stream()
            .filter(
                each ->
                    each.isEmptyVariable() && before.values().stream().noneMatch(each::isSameEntry))
            .anyMatch(each -> isUncovered(rest, each));
  }

  /** Finds where the text would come from if every secret existed. Reads none. */
  private Resolution trace(PropertyLayers in) {
    Resolution resolution = new Resolution(in, properties, secret -> Optional.of("secret"));
    try {
      resolution.textOf(name);
    } catch (LatchkeyException ex) {
      // what was resolved up to here is known
    }
    return resolution;
  }

  /** Says which empty variable hides which reference. */
  String describeEmptied() {
    return "%s is empty, because %s hides %s".formatted(name, hiding.origin(), reference);
  }

  /** What is known without reading the secret. */
  public Comparison uncompared(String reason) {
    return hiding.text().isEmpty()
        ? empty()
        : result(Result.NOT_COMPARED, reason + ". Keep that value until it has been compared");
  }

  /**
   * Compares each property with what it would be without its hiding value. If one value supplies
   * several properties, none counts as equal unless all are.
   *
   * @param secrets returns the text of a secret, or empty if it does not exist
   */
  public static List<Comparison> compareAll(
      List<HiddenProperty> all, Function<SecretReference, Optional<String>> secrets) {
    Map<HiddenProperty, Comparison> results = new LinkedHashMap<>();
    all.forEach(each -> results.put(each, each.compare(secrets)));
    Map<HiddenProperty, Comparison> unequal = new LinkedHashMap<>(results);
    unequal.values().removeIf(each -> each.result() == Result.EQUAL);
    Map<String, List<HiddenProperty>> byValue =
        unequal.keySet().stream().collect(Collectors.groupingBy(HiddenProperty::nameOfValue));
    results.replaceAll(
        (each, result) ->
            unequal.containsKey(each)
                ? result
                : each.heldBy(byValue.getOrDefault(each.nameOfValue(), List.of()))
                    .or(() -> each.neededElsewhere(secrets))
                    .orElse(result));
    return List.copyOf(results.values());
  }

  private String nameOfValue() {
    return Spellings.bare(hiding.name());
  }

  private Optional<Comparison> heldBy(List<HiddenProperty> others) {
    return others.stream()
        .filter(other -> other.hiding.isSameEntry(hiding))
        .findFirst()
        .map(
            other ->
                result(
                    Result.NOT_COMPARED,
                    "That value also supplies %s: follow the advice for that property"
                        .formatted(other.name)));
  }

  /** A property without a reference would fall back to its default, or fail. */
  private Optional<Comparison> neededElsewhere(
      Function<SecretReference, Optional<String>> secrets) {
    try {
      return properties.recentSnapshot().mentioning(hiding.name()).stream()
          .filter(other -> wouldChange(other, secrets))
          .findFirst()
          .map(
              "That value also supplies %s, which would change without it. Give that property the reference too"
                  ::formatted)
          .map(advice -> result(Result.NOT_COMPARED, advice));
    } catch (RuntimeException ex) {
      return Optional.of(failed(ex));
    }
  }

  private boolean wouldChange(String other, Function<SecretReference, Optional<String>> secrets) {
    PropertyLayers rest = layers.without(hiding);
    return rest.property(other).isPresent()
        && !textOf(other, layers, secrets).equals(textOf(other, rest, secrets));
  }

  private Optional<String> textOf(
      String other, PropertyLayers in, Function<SecretReference, Optional<String>> secrets) {
    try {
      return Optional.of(new Resolution(in, properties, secrets).textOf(other));
    } catch (NotComparableException ex) {
      return Optional.empty();
    }
  }

  private Comparison compare(Function<SecretReference, Optional<String>> secrets) {
    try {
      return outranking != null ? compareWithout(outranking, secrets) : resolveBoth(secrets);
    } catch (RuntimeException ex) {
      return failed(ex);
    }
  }

  /** The message of another library may contain a value. */
  private Comparison failed(RuntimeException ex) {
    return uncompared(
        ex instanceof LatchkeyException
            ? String.valueOf(ex.getMessage()).lines().findFirst().orElse("")
            : "A source failed with " + ex.getClass().getName());
  }

  private Comparison compareWithout(
      RawValue line, Function<SecretReference, Optional<String>> secrets) {
    Resolution with = new Resolution(layers, properties, secrets);
    String imported = new Resolution(layers.without(line), properties, secrets).textOf(name);
    if (!with.textOf(name).equals(imported)) {
      return result(
          Result.DIFFERS,
          "The application no longer uses the imported value. If that value is the right one, store it as the secret, and restart. Otherwise, remove it");
    }
    if (with.lacksASecret()) {
      throw with.unresolved();
    }
    return result(Result.EQUAL, REMOVE);
  }

  private Comparison resolveBoth(Function<SecretReference, Optional<String>> secrets) {
    Resolution with = new Resolution(layers, properties, secrets);
    Resolution without = new Resolution(layers.without(hiding), properties, secrets);
    String current = with.textOf(name);
    if (current.isEmpty() || hiding.text().isEmpty()) {
      return empty();
    }
    if (hiding.sharesAList()) {
      return uncompared("Spring Boot takes a whole list from one source");
    }
    boolean isEqual = current.equals(without.textOf(name));
    List<SecretReference> gained = new ArrayList<>(without.references());
    with.references().forEach(gained::remove);
    if (gained.isEmpty()) {
      return stillHidden(isEqual, with, without, secrets);
    }
    return new Comparison(
        name,
        gained.get(0).toString(),
        hiding.origin().toString(),
        hiding.label(),
        /* isOutranked= */ false,
        isEqual ? Result.EQUAL : Result.DIFFERS,
        isEqual
            ? REMOVE
            : "Either value may be the right one, so find out which before you remove that value or replace the secret");
  }

  private Comparison stillHidden(
      boolean isEqual,
      Resolution with,
      Resolution without,
      Function<SecretReference, Optional<String>> secrets) {
    if (without.lacksASecret()) {
      throw without.unresolved();
    }
    RawValue next =
        without.values().stream()
            .filter(each -> with.values().stream().noneMatch(each::isSameEntry))
            .findFirst()
            .orElse(without.values().get(0));
    String finding =
        "Without that value, the property would come from %s, not from the secret. "
            .formatted(next.origin());
    if (!isEqual) {
      return result(
          Result.DIFFERS,
          finding + "Either may be the right one: remove the wrong one, and compare again");
    }
    if (next.layer().isOwn()) {
      return result(Result.NOT_COMPARED, finding + "Remove that line first");
    }
    Comparison below =
        new HiddenProperty(name, reference, next, layers.without(hiding), properties)
            .compare(secrets);
    return below.result() != Result.EQUAL
        ? result(below.result(), below.advice())
        : result(
            Result.NOT_COMPARED,
            finding
                + "All three are the same now, but a dotenv library shows its own value only once the variable is gone. Remove the environment variable last, when no other source or .env file has the name");
  }

  private Comparison empty() {
    return result(
        Result.EMPTY,
        "To use the secret, remove the empty value. With Compose, remove its line under 'environment'");
  }

  private Comparison result(Result result, String advice) {
    return new Comparison(
        name, reference, hiding.origin().toString(), hiding.label(), isOutranked(), result, advice);
  }
}
