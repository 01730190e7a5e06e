package dev.latchkey.command.internal;

import java.util.List;
import java.util.function.Function;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Finds the profiles that make no difference to a configuration, which are usually mistyped. That
 * is not an error, since only beans may depend on a profile.
 */
record UnusedProfiles(Function<List<String>, ConfigurableEnvironment> reader) {

  List<String> among(List<String> profiles) {
    return profiles.stream()
        .filter(each -> !matters(each, profiles) && !matters(each, List.of(each)))
        .toList();
  }

  /** Whether other documents are active if the profile has another name. */
  private boolean matters(String profile, List<String> active) {
    List<String> renamed =
        active.stream().map(each -> each.equals(profile) ? each + "-unused" : each).toList();
    try {
      return !documents(active).equals(documents(renamed));
    } catch (RuntimeException ex) {
      return true; // the configuration needs other profiles than these
    }
  }

  private List<String> documents(List<String> profiles) {
    return reader.apply(profiles).getPropertySources().stream()
        .map(PropertySource::getName)
        .toList();
  }
}
