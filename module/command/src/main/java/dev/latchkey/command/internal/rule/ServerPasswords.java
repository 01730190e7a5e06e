package dev.latchkey.command.internal.rule;

import dev.latchkey.command.internal.file.Setting;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The passwords with which a project creates its own servers. Such a password is live wherever it
 * is, even if it is {@code changeme}.
 */
record ServerPasswords(Set<String> values) {

  /** A value that a user has to replace has brackets or capitals, or is blanked out. */
  private static final Pattern USABLE = Pattern.compile("(?!x++$)[a-z][a-z_-]++");

  static ServerPasswords among(List<Setting> settings) {
    return new ServerPasswords(
        settings.stream()
            .filter(
                each -> USABLE.matcher(each.value()).matches() && Name.of(each.name()).isOfServer())
            .map(Setting::value)
            .filter(each -> Examples.isLikely(each) && !each.matches("none|null"))
            .collect(Collectors.toUnmodifiableSet()));
  }

  /**
   * Returns the finding, no longer marked as an example if its value is the password of a server.
   */
  PlaintextSecret confirm(PlaintextSecret found, Setting setting) {
    return found.isExample()
            && values.contains(setting.value().substring(found.start(), found.end()))
        ? new PlaintextSecret(found.start(), found.end(), found.why(), false)
        : found;
  }

  /** The values are not part of the text. */
  @Override
  public String toString() {
    return "ServerPasswords";
  }
}
