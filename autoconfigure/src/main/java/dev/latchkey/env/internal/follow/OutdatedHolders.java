package dev.latchkey.env.internal.follow;

import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.rotating.internal.Holder;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The beans and other code that still hold an earlier value of a reference.
 *
 * @param properties those that resolve to the reference
 * @param frozen the properties that Latchkey keeps as they were at startup
 */
public record OutdatedHolders(
    SecretReference reference,
    Collection<String> properties,
    List<Holder> holders,
    List<String> frozen) {

  /** Names the holders, and the fix. */
  public String text() {
    SortedSet<String> certain = names(true);
    SortedSet<String> unknown = names(false);
    unknown.removeAll(certain);
    StringBuilder text = new StringBuilder("Lookup " + reference);
    if (!properties.isEmpty()) {
      text.append(" (%s)".formatted(String.join(", ", properties)));
    }
    text.append(" has changed.");
    if (!frozen.isEmpty()) {
      text.append(
          " These properties of Latchkey, or of a client with a rotating secret, keep the old value: %s."
              .formatted(String.join(", ", new TreeSet<>(frozen))));
    }
    if (!certain.isEmpty()) {
      text.append(
          " These beans still hold the old value: %s.".formatted(String.join(", ", certain)));
    }
    if (!unknown.isEmpty()) {
      text.append(
          " Latchkey cannot determine whether these readers of the property kept the old value: %s."
              .formatted(String.join(", ", unknown)));
    }
    text.append(
        " This list names only the copies that Latchkey knows, and other copies may exist."
            + " Restart all instances before you revoke the old value.");
    if (!holders.isEmpty()) {
      text.append(
          " To follow changes without a restart, use `@RefreshScope`, a `RotatingValue`, or for a"
              + " pool or client its module, such as `latchkey-hikari`.");
    }
    return text.toString();
  }

  private SortedSet<String> names(boolean certain) {
    return holders.stream()
        .filter(each -> each.certain() == certain)
        .map(Holder::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
