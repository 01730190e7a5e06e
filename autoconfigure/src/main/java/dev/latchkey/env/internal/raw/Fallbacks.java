package dev.latchkey.env.internal.raw;

import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.property.internal.Placeholders.Placeholder;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether a reference has a fallback, which Spring does not pass on: for <code>
 * ${vault@a/b#c:fallback}</code> it requests the whole text and then, on the same thread, the part
 * before the colon. If either part contains a placeholder, it requests the part before the colon
 * only.
 */
public final class Fallbacks {

  private final ThreadLocal<@Nullable String> announced = new ThreadLocal<>();
  private final Set<String> nestedInTexts = ConcurrentHashMap.newKeySet();
  private final Set<String> requiredInTexts = ConcurrentHashMap.newKeySet();

  /** Notes that Spring requested a whole text, and requests this part of it next. */
  public void announce(String reference) {
    announced.set(reference);
  }

  public boolean wasAnnounced(String reference) {
    boolean same = reference.equals(announced.get());
    announced.remove();
    return same;
  }

  /** Notes the fallbacks inside the fallbacks of references. */
  public void noteIn(List<ReferenceUse> uses, RawProperties properties) {
    for (ReferenceUse use : uses) {
      if (use.fallback() != null) {
        noteIn(use.fallback(), properties);
      }
    }
  }

  /** Notes the fallbacks in a text whose references are not read at startup. */
  public void noteIn(String text, RawProperties properties) {
    if (text.indexOf('@') < 0) {
      return;
    }
    for (Placeholder placeholder : Placeholders.in(text)) {
      if (placeholder.fallback() == null) {
        requiredInTexts.add(properties.resolve(placeholder.name()));
      } else if (placeholder.text().contains("${")) {
        nestedInTexts.add(properties.resolve(placeholder.name()));
        noteIn(placeholder.fallback(), properties);
      }
    }
  }

  /** Returns whether every use of the reference has a fallback that contains a placeholder. */
  public boolean isNestedIn(List<ReferenceUse> uses, String reference) {
    List<ReferenceUse> same =
        uses.stream().filter(use -> use.reference().equals(reference)).toList();
    return same.isEmpty()
        ? nestedInTexts.contains(reference) && !requiredInTexts.contains(reference)
        : same.stream().allMatch(ReferenceUse::hasFallback);
  }
}
