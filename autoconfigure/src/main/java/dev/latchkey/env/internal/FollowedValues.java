package dev.latchkey.env.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.follow.BeanRequests;
import dev.latchkey.env.internal.follow.Holders;
import dev.latchkey.env.internal.follow.PropertyChange;
import dev.latchkey.env.internal.follow.ReplacedTexts;
import dev.latchkey.env.internal.imports.SecretConfigDataResource;
import dev.latchkey.env.internal.text.SecretTexts;
import dev.latchkey.secret.AbsentSecretException;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * The values of followed references and imports. A change replaces all fields of a path together,
 * and a bean gets all its values from before a change, or all from after it.
 */
final class FollowedValues {

  private final StartupReader reader;
  private final FollowedReferences references;
  private final Holders holders;
  private final BeanRequests<Map<SecretReference, LookupVersion>> requests;
  private final ReplacedTexts replaced;

  /** The paths that have changed since startup. */
  private volatile Map<SecretReference, LookupVersion> later = Map.of();

  /** The versions that a thread sees during a trial. */
  private final ScopedValue<Map<SecretReference, LookupVersion>> tried = ScopedValue.newInstance();

  FollowedValues(
      StartupReader reader,
      FollowedReferences references,
      SecretTexts secrets,
      ConfigurableListableBeanFactory beans) {
    this.reader = reader;
    this.references = references;
    this.holders = new Holders(beans, references::fixed);
    this.requests = new BeanRequests<>(beans, holders::requested);
    this.replaced = new ReplacedTexts(secrets);
  }

  /** Starts observing how beans are created. */
  void observe(ConfigurableListableBeanFactory beans) {
    beans.setApplicationStartup(requests);
    beans.addBeanPostProcessor(holders);
    reader.resolved().stream()
        .filter(references::contain)
        .forEach(each -> holders.gotEarly(each.withoutOptions(), current(each)));
  }

  /** Notes what the fixed properties hold, so that a change of their secrets is reported. */
  void noteFixed() {
    Map<SecretReference, SortedSet<String>> fixed = references.fixedProperties();
    fixed.keySet().removeIf(each -> !reader.hasRead(each) && reader.found(each) == null);
    for (SecretConfigDataResource each : references.unpinnedImports()) {
      reader.imported(each.imported()).keySet().stream()
          .filter(references.fixed()::contain)
          .forEach(
              name ->
                  fixed
                      .computeIfAbsent(each.imported().field(name), key -> new TreeSet<>())
                      .add(name));
    }
    fixed.forEach(
        (reference, names) ->
            names.forEach(
                name ->
                    holders.froze(
                        reference,
                        name,
                        LookupVersion.textIn(reader.found(reference), reference))));
  }

  Holders holders() {
    return holders;
  }

  /** Returns the text of a followed reference, and notes who gets it. */
  String get(SecretReference reference) {
    references.note(reference);
    LookupVersion version = visible().get(reference.at(null));
    try {
      String text =
          version != null && version.answers(reference)
              ? version.get(reference)
              : reader.get(reference);
      got(reference, Optional.of(text));
      return text;
    } catch (AbsentSecretException absent) {
      got(reference, Optional.empty());
      throw absent;
    }
  }

  private Map<SecretReference, LookupVersion> visible() {
    return tried.isBound() ? tried.get() : requests.pinned(later);
  }

  void missed(String property) {
    holders.missed(property, requests.creating());
  }

  void got(SecretReference reference, Optional<String> text) {
    holders.got(reference.withoutOptions(), text, requests.creating());
  }

  Map<String, Imports.Text> imported(SecretConfigDataResource resource) {
    return imported(resource, visible().get(resource.imported().path()));
  }

  private Map<String, Imports.Text> imported(
      SecretConfigDataResource resource, @Nullable LookupVersion version) {
    Map<String, Imports.Text> atStartup = reader.imported(resource.imported());
    return version == null || !references.contain(resource.imported())
        ? atStartup
        : version.imported(resource, atStartup, references.fixed()::contain);
  }

  /** Returns the text that a reference has now, or empty if its fallback applies. */
  Optional<String> current(SecretReference reference) {
    return textIn(later, reference);
  }

  private Optional<String> textIn(
      Map<SecretReference, LookupVersion> versions, SecretReference reference) {
    LookupVersion version = versions.get(reference.at(null));
    return LookupVersion.textIn(
        version != null ? version.value() : reader.found(reference), reference);
  }

  Optional<LookupStatus> status(String property, SecretReference reference) {
    Optional<LookupStatus> atStartup = reader.status(property, reference);
    LookupVersion version = references.contain(reference) ? later.get(reference.at(null)) : null;
    return version == null
        ? atStartup
        : version.status(
            property, reference, atStartup.filter(LookupStatus::generated).isPresent());
  }

  /**
   * Checks another version of a path as startup would.
   *
   * @param requireQuotable checks the text of a field
   * @throws LatchkeyException if it lacks a field that a placeholder names, has something other
   *     than a text in place of a fallback, or cannot be imported
   */
  void requireUsable(
      SecretReference path, SecretValue held, SecretValue next, Consumer<String> requireQuotable) {
    if (!next.fields().equals(held.fields())
        || !next.texts().keySet().equals(held.texts().keySet())) {
      references.searchAgain(); // the application may have added a property for such a field
    }
    references
        .needed(path)
        .filter(
            each ->
                LookupVersion.textIn(held, each).isPresent()
                    || (LookupVersion.isAbsent(held, each) && !LookupVersion.isAbsent(next, each)))
        .forEach(each -> requireQuotable.accept(next.get(String.valueOf(each.field()))));
    for (SecretConfigDataResource each : references.imports()) {
      if (each.imported().path().equals(path)) {
        imported(each, new LookupVersion(next, false))
            .values()
            .forEach(text -> requireQuotable.accept(text.text()));
      }
    }
  }

  /** Whether a value is the one that answers the references to a path. */
  boolean isInUse(SecretReference path, SecretValue value) {
    LookupVersion version = later.get(path);
    return version != null && version.value() == value;
  }

  /** Returns the versions that are in use, for the paths that have changed since startup. */
  Map<SecretReference, LookupVersion> inUse() {
    return later;
  }

  /** Starts using other versions. */
  void use(Map<SecretReference, LookupVersion> versions) {
    Map<SecretReference, LookupVersion> previous = later;
    later = versions;
    retire(
        previous.entrySet().stream()
            .filter(each -> !each.getValue().equals(versions.get(each.getKey())))
            .map(each -> each.getValue().value())
            .toList());
  }

  /** Runs a task that sees the given versions, while other threads see the current versions. */
  void tryWith(Map<SecretReference, LookupVersion> versions, Runnable task) {
    ScopedValue.where(tried, versions).run(task);
  }

  /** Returns the properties that would change with the given versions. */
  PropertyChange changeTo(Map<SecretReference, LookupVersion> next) {
    PropertyChange change =
        new PropertyChange(new HashSet<>(), new TreeSet<>(), new HashSet<>(), new HashSet<>());
    Map<SecretReference, SortedSet<String>> properties = references.properties();
    Stream.concat(properties.keySet().stream(), references.named())
        .filter(each -> !current(each).equals(textIn(next, each)))
        .forEach(change.references()::add);
    Set<SecretReference> withoutProperty = new HashSet<>(change.references());
    withoutProperty.removeAll(properties.keySet());
    change.references().stream()
        .map(properties::get)
        .filter(Objects::nonNull)
        .forEach(change.keys()::addAll);
    for (SecretConfigDataResource each : references.imports()) {
      Map<String, Imports.Text> before = imported(each, later.get(each.imported().path()));
      Map<String, Imports.Text> after = imported(each, next.get(each.imported().path()));
      for (String name : differences(before, after)) {
        change.keys().add(name);
        change.references().add(each.imported().field(name));
        withoutProperty.remove(each.imported().field(name));
        if (!before.containsKey(name)) {
          change.added().add(name);
        } else if (!after.containsKey(name)) {
          change.removed().add(name);
        }
      }
    }
    withoutProperty.forEach(each -> change.keys().add(each.toString()));
    return change;
  }

  private static Set<String> differences(
      Map<String, Imports.Text> before, Map<String, Imports.Text> after) {
    Set<String> names = new HashSet<>(before.keySet());
    names.addAll(after.keySet());
    names.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
    return names;
  }

  /** The texts of startup stay masked in any case. */
  private void retire(List<SecretValue> values) {
    Collection<String> texts = new HashSet<>();
    for (SecretValue each : values) {
      texts.addAll(each.texts().values());
      if (each.values().get("") instanceof String whole) {
        texts.add(whole);
      }
    }
    if (!texts.isEmpty()) {
      replaced.add(texts, holders.held()::contains);
    }
  }

  /** Returns the properties that resolve to each followed reference, imported ones included. */
  Map<SecretReference, SortedSet<String>> properties() {
    Map<SecretReference, SortedSet<String>> properties = references.properties();
    for (SecretConfigDataResource each : references.imports()) {
      for (String name : imported(each).keySet()) {
        if (!references.fixed().contain(name)) {
          properties.computeIfAbsent(each.imported().field(name), key -> new TreeSet<>()).add(name);
        }
      }
    }
    return properties;
  }
}
