package dev.latchkey.vault.internal.keyset;

import dev.latchkey.internal.problem.Text;
import java.util.OptionalInt;

/** Permanently removes older versions of a Transit key. */
final class TrimVersions implements OperatorStep {

  private final TransitVersions versions;
  private final int first;
  private final boolean onTrust;
  private OptionalInt available = OptionalInt.empty();

  /**
   * @param first first version to keep
   * @param onTrust whether the step counts as done if the token may not read the key
   */
  TrimVersions(TransitVersions versions, int first, boolean onTrust) {
    this.versions = versions;
    this.first = first;
    this.onTrust = onTrust;
  }

  @Override
  public boolean isDone() {
    available = versions.firstAvailable();
    return available.isPresent() ? available.getAsInt() >= first : onTrust;
  }

  @Override
  public boolean attempt() {
    return versions.trim(first);
  }

  @Override
  public String command() {
    return versions.commandToTrim(first);
  }

  @Override
  public Text requirement() {
    Text trim =
        Text.of(
            "%s must be trimmed%s",
            Text.detail(versions.path(), "the Transit key"),
            Text.detail(" to version " + first, ""));
    return available.isPresent()
        ? trim
        : Text.of(
            "%s, which the token may not verify: add a line to its policy (%s), or confirm with \"force\": true (--latchkey.force=true)",
            trim, versions.readRule());
  }

  String evidence() {
    return available.isPresent()
        ? "%s: trimmed; no version before %s is available."
            .formatted(versions.path(), available.getAsInt())
        : "%s: reported as trimmed to version %s; the token may not verify it."
            .formatted(versions.path(), first);
  }
}
