package dev.latchkey.command.init.internal;

import dev.latchkey.command.internal.Environments;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.Sibling;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.StoreChoice;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The other applications of the build that are already set up for a profile.
 *
 * @param joined the one whose owner the user has given the profile, in order to share its keys
 */
record SetUpSiblings(List<Sibling> all, Optional<Sibling> joined) {

  static SetUpSiblings of(Project project, Profile profile) {
    List<Sibling> all =
        Sibling.of(project).stream()
            .filter(each -> each.ask(SetUpSiblings::isSetUp).orElse(false))
            .toList();
    String owner = profile.text(Profile.OWNER);
    boolean isChosen = profile.owns(Profile.OWNER) && owner.matches("[\\w-]+");
    return new SetUpSiblings(
        all, all.stream().filter(each -> isChosen && each.owner().equals(owner)).findFirst());
  }

  private static boolean isSetUp(ConfigurableEnvironment environment) {
    ConfigurableEnvironment files = Environments.onlyFiles(environment);
    return (files.containsProperty(Profile.OWNER)
            || EffectiveProperty.existsBelow("latchkey.keysets", files))
        && Stream.of(StoreChoice.STORE, StoreChoice.VAULT, Profile.SEALED)
            .anyMatch(each -> !Environments.text(each, files).matches("(?i)|file|memory"));
  }

  boolean haveOwner(String owner) {
    return all.stream().anyMatch(each -> each.owner().equals(owner));
  }

  /** What the user must know before the profile gets its keys. */
  Optional<String> notice() {
    return joined
        .map(
            """
        This profile has the owner of %s, so both share every keyset that has the same name. Give the others,
        especially those of tokens, distinct names. Both use the same master key, if any, and backup key."""
                ::formatted)
        .or(
            () ->
                all.stream()
                    .map(each -> "%s (latchkey.owner=%s)".formatted(each, each.owner()))
                    .reduce((first, second) -> first + ", " + second)
                    .map(
                        names ->
                            """
                Warning: this build has already set up %s.
                This application gets other keys, so it cannot share an encrypted column. To share one, and only if this
                application has no keys yet, undo any changes of init, add that owner to the profile, and run init again.
                See %s."""
                                .formatted(names, Sibling.MANUAL)));
  }
}
