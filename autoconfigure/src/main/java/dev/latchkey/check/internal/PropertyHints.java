package dev.latchkey.check.internal;

import static dev.latchkey.check.internal.KnownProperties.ANY;
import static dev.latchkey.check.internal.KnownProperties.named;
import static dev.latchkey.check.internal.KnownProperties.text;

import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.property.internal.MasterKeyText;
import dev.latchkey.property.internal.Modules;
import dev.latchkey.secret.SecretReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what to write instead of a name that is not a property. */
record PropertyHints(KnownProperties known) {

  /** The last elements of properties that a value for their group is likely meant for. */
  private static final List<String> MAIN =
      List.of("template", "reference", "secret", "type", "uri", "directory", "period", "path");

  /**
   * @param isOnly whether the message is about this name alone
   */
  String forUnknown(List<String> name, boolean isOnly) {
    if (KnownProperties.letters(text(name)).equals("latchkeymasterkey")) {
      return "Remove %s. %s".formatted(text(name), MasterKeyText.WHERE_IT_BELONGS);
    }
    String question = isOnly ? "Did you mean" : text(name) + ": did you mean";
    return known
        .mistyped(name)
        .or(() -> known.shortened(name))
        .map(each -> "%s '%s'?".formatted(question, each))
        .or(() -> around(name.subList(0, name.size() - 1)))
        .or(() -> known.nestedGroup(name).flatMap(this::around))
        .orElseGet(
            () -> "Remove %s, or add %s.".formatted(isOnly ? "it" : text(name), moduleOf(name)));
  }

  private Optional<String> around(List<String> parent) {
    if (known.contains(parent)) {
      return Optional.of(
          "Set %s itself: it takes a value, and has no nested properties.".formatted(text(parent)));
    }
    return known.below(parent).stream()
        .map(each -> each.get(parent.size()))
        .distinct()
        .sorted()
        .reduce("%s, %s"::formatted)
        .map(names -> "Below %s, there are: %s.".formatted(text(parent), names));
  }

  /** Names only a module that is missing. */
  private String moduleOf(List<String> name) {
    return Stream.of(2, 3)
        .map(size -> name.stream().limit(size).toList())
        .filter(group -> known.below(group).isEmpty())
        .flatMap(group -> Modules.of(text(group)).stream())
        .findFirst()
        .map("the module "::concat)
        .orElse("the module that it belongs to");
  }

  /** Returns the line to write instead of a value for a group. */
  String forGroup(List<String> group, String value) {
    List<String> unnamed = new ArrayList<>(group);
    unnamed.add(group.size() - 1, ANY);
    List<List<String>> below =
        known.below(group).stream()
            .map(each -> named(each, group))
            .sorted(Comparator.comparingInt(List::size))
            .toList();
    return Stream.concat(
            Stream.of(unnamed).filter(known::contains),
            MAIN.stream()
                .flatMap(last -> below.stream().filter(each -> each.getLast().equals(last))))
        .findFirst()
        .map(line -> text(line) + "=" + (isPublic(value) ? value : "…"))
        .orElseGet(
            () ->
                "one of " + String.join(", ", below.stream().map(KnownProperties::text).toList()));
  }

  /**
   * Whether a message may show a value: a reference or a template name. Any other value may be a
   * password in the wrong place.
   */
  private static boolean isPublic(String value) {
    return SecretReference.isReference(value) || KeysetTemplate.names().contains(value);
  }
}
