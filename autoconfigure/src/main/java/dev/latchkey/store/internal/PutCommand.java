package dev.latchkey.store.internal;

import dev.latchkey.internal.Shell;
import dev.latchkey.property.internal.StoreChoice;
import java.util.Locale;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

/**
 * Spells the command that stores a missing field where an application reads it. Unlike a write with
 * Vault's own command, it keeps the other fields of the path.
 */
@FunctionalInterface
public interface PutCommand {

  /** The command for an application without profiles. */
  PutCommand PLAIN = (path, field) -> Shell.command("latchkey secret put %s %s", path, field);

  /** Returns the line to type. */
  String line(String path, String field);

  /**
   * Returns the command with the profiles and the platform of an application. Without them, it
   * would write to the developer's store. They are read for each line, since a source can be opened
   * before profiles are active.
   */
  static PutCommand of(Environment environment) {
    return (path, field) -> PLAIN.line(path, field) + options(environment);
  }

  /** Returns the command that prompts for each secret that an application lacks. */
  static String missing(Environment environment) {
    return "latchkey secret put --missing"
        + options(environment)
        + (StoreChoice.hasVault(environment) ? " --store vault" : "");
  }

  private static String options(Environment environment) {
    String[] profiles = environment.getActiveProfiles();
    String options =
        profiles.length > 0 ? Shell.command(" --profiles %s", String.join(",", profiles)) : "";
    CloudPlatform platform = CloudPlatform.getActive(environment);
    return platform != null && platform != CloudPlatform.NONE
        ? options
            + " --cloud-platform "
            + platform.name().toLowerCase(Locale.ROOT).replace('_', '-')
        : options;
  }

  /** Returns the command for Vault, whose address may be only in the variables of a server. */
  default PutCommand inVault() {
    return (path, field) -> line(path, field) + " --store vault";
  }

  /** Returns the advice to run the command. */
  default String advice(String path, String field) {
    return "Write it: `%s`.".formatted(line(path, field));
  }
}
