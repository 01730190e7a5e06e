package dev.latchkey.backup.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.env.internal.raw.ReferenceUses;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The references that an application can resolve after startup, as in lazy beans and in fallbacks.
 * To find them, no bean is created and nothing is looked up.
 *
 * @param computed the known beginnings of the references that are incomplete
 */
record LateReferences(Set<SecretReference> references, Set<String> computed) {

  /** A reference without a placeholder, as for a rotating secret or for {@code getProperty}. */
  private static final Pattern BARE = Pattern.compile("(?<=^|')vault@[\\w.-]++/[^\\s':]*+");

  static LateReferences in(ConfigurableApplicationContext context) {
    LateReferences found = new LateReferences(new LinkedHashSet<>(), new LinkedHashSet<>());
    RawProperties properties = new RawProperties(context.getEnvironment());
    Set<String> texts = new LinkedHashSet<>(ReferenceUses.in(properties).texts().values());
    texts.addAll(CodeTexts.of(context));
    texts.removeIf(Placeholders::isTooDeep);
    texts.forEach(each -> found.search(each, properties));
    return found;
  }

  private void search(String text, RawProperties properties) {
    BARE.matcher(text).results().forEach(each -> add(each.group(), properties));
    for (Placeholders.Placeholder each : Placeholders.in(text)) {
      if (SecretReference.isReference(each.name())) {
        add(each.name(), properties);
      }
      if (each.fallback() != null && properties.fallsBack(each.name(), each.fallback())) {
        search(each.fallback(), properties);
      }
    }
  }

  private void add(String written, RawProperties properties) {
    try {
      String name = properties.resolve(written);
      SecretReference reference =
          name.contains("#") ? SecretReference.parse(name) : SecretReference.parsePath(name);
      if (properties.override(reference) == null) {
        references.add(reference);
      }
    } catch (LatchkeyException ex) {
      if (written.contains("#")) { // a backup has all fields of a path
        add(written.substring(0, written.indexOf('#')), properties);
      } else {
        computed.add(written.split("[^\\w@./?=-]", 2)[0]);
      }
    }
  }

  /** The references to a path that will generate a value, since the path lacks their field. */
  List<SecretReference> notGeneratedIn(SecretReference path, Optional<SecretValue> stored) {
    return references.stream()
        .filter(each -> each.generate() != null && UsedSecrets.pathOf(each).equals(path))
        .filter(each -> stored.filter(it -> it.has(String.valueOf(each.field()))).isEmpty())
        .toList();
  }
}
