package dev.latchkey.env.internal.text;

import dev.latchkey.env.internal.text.SecretTexts.Resolution;
import dev.latchkey.property.internal.Placeholders;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;

/** Determines which characters of a resolved text are from a secret. */
final class SecretPositions {

  /** A text that the rest of an expression may contain by coincidence, such as {@code 0}. */
  private static final Pattern SHORT = Pattern.compile("[^'\"]{1,7}");

  private final SecretTexts secrets;
  private final ConfigurableBeanFactory beanFactory;

  SecretPositions(SecretTexts secrets, ConfigurableBeanFactory beanFactory) {
    this.secrets = secrets;
    this.beanFactory = beanFactory;
  }

  /**
   * Returns which characters are from a secret. If the original text is known, the result is exact,
   * since only placeholders can add secrets to it. In a condition, only the secrets count that were
   * resolved for it. In other text, for example in a bean definition, every part that equals a
   * secret counts, except for secrets that are so short that the match could be a coincidence.
   */
  BitSet in(String text, Resolution resolution) {
    BitSet exact = resolution.original() != null ? exact(text, resolution.original()) : null;
    if (exact != null) {
      return exact;
    }
    BitSet positions = ofResolved(text, resolution.secrets());
    if (!SecretTexts.isForCondition()) {
      positions.or(occurrences(text, secrets.moreThanWords()));
    }
    return positions;
  }

  /** Returns which characters are from a secret that could start an expression. */
  BitSet ofOpeners(String text) {
    return occurrences(text, secrets.openers());
  }

  /** Returns null if the original does not resolve to this text. */
  private @Nullable BitSet exact(String text, String original) {
    BitSet positions = new BitSet(text.length());
    StringBuilder resolved = new StringBuilder();
    for (String piece : Placeholders.split(original)) {
      String value = String.valueOf(beanFactory.resolveEmbeddedValue(piece));
      ofResolved(value, secrets.stopResolving().secrets()).stream()
          .forEach(position -> positions.set(resolved.length() + position));
      resolved.append(value);
    }
    return resolved.toString().equals(text) ? positions : null;
  }

  /**
   * Every occurrence of a secret counts, unless the secret is short, and each of its lookups is
   * accounted for by quotes that contain nothing else, as in {@code '0'.length() > 0}.
   */
  private static BitSet ofResolved(String text, List<String> resolved) {
    BitSet positions = new BitSet(text.length());
    for (String secret : Set.copyOf(resolved)) {
      List<MatchResult> literals =
          SHORT.matcher(secret).matches()
              ? Pattern.compile("(?<=(['\"]))" + Pattern.quote(secret) + "(?=\\1)")
                  .matcher(text)
                  .results()
                  .toList()
              : List.of();
      if (literals.size() >= Collections.frequency(resolved, secret)) {
        literals.forEach(each -> positions.set(each.start(), each.end()));
      } else {
        positions.or(
            occurrences(text, Stream.of(secret, secret.trim()).filter(it -> !it.isEmpty())));
      }
    }
    return positions;
  }

  private static BitSet occurrences(String text, Stream<String> secrets) {
    BitSet positions = new BitSet(text.length());
    secrets.forEach(
        secret -> {
          for (int at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + 1)) {
            positions.set(at, at + secret.length());
          }
        });
    return positions;
  }
}
