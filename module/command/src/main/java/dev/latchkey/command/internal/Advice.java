package dev.latchkey.command.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.cloud.CloudPlatform;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Writes the commands that a user runs next: for the same application and profiles, and for the way
 * in which this command was started.
 */
public final class Advice {

  private static final String PROFILES = "--profiles";
  private static final String PROJECT = "--project";

  private static final String PLATFORM = "--cloud-platform";

  /** The options that select the configuration, which every subcommand has. */
  private static final List<String> SHARED = List.of(PROFILES, PLATFORM, "--config-name", PROJECT);

  private static final String ONLY = "--only";

  private static final String POLICY_FILE = "target/latchkey-policy.hcl";

  private final Launcher launcher;
  private final List<String> subcommand;

  /** The values of each option; none for a flag. */
  private final Map<String, List<String>> options;

  private Advice(Launcher launcher, List<String> subcommand, Map<String, List<String>> options) {
    this.launcher = launcher;
    this.subcommand = subcommand;
    this.options = options;
  }

  /** Creates the advice for a running subcommand. */
  static Advice of(CommandSpec command) {
    Map<String, List<String>> options = new LinkedHashMap<>();
    for (OptionSpec each : command.commandLine().getParseResult().matchedOptions()) {
      options.put(
          each.longestName(),
          each.arity().max() == 0 ? List.of() : List.copyOf(each.originalStringValues()));
    }
    Invocation invocation = Invocation.of(command);
    String profiles =
        System.getProperty(
            "spring.profiles.active",
            invocation.variables().getOrDefault("SPRING_PROFILES_ACTIVE", ""));
    if (!profiles.isBlank()) { // they may be set for this process alone
      options.putIfAbsent(PROFILES, List.of(profiles));
    }
    List<String> names = List.of(command.qualifiedName().split(" ", -1));
    return new Advice(invocation.launcher(), names.subList(1, names.size()), options);
  }

  /** The same advice with another value of an option, or with a flag. */
  public Advice with(String option, String... value) {
    Map<String, List<String>> changed = new LinkedHashMap<>(options);
    changed.put(option, List.of(value));
    return new Advice(launcher, subcommand, changed);
  }

  /** The same advice for other profiles, or another platform. */
  public Advice with(Selection selection) {
    Map<String, List<String>> changed = new LinkedHashMap<>(options);
    changed.keySet().removeAll(List.of(PROFILES, PLATFORM));
    if (!selection.profiles().isEmpty()) {
      changed.put(PROFILES, List.of(String.join(",", selection.profiles())));
    }
    CloudPlatform platform = selection.platform();
    if (platform != null) {
      changed.put(PLATFORM, List.of(Selection.name(platform)));
    }
    return new Advice(launcher, subcommand, changed);
  }

  /** The same advice for an application whose policies may also be for other systems. */
  public Advice forVaultAmong(String policies) {
    return PolicyKind.in(policies).size() > 1 ? with(ONLY, PolicyKind.vault.name()) : this;
  }

  /** Another subcommand, with its arguments. */
  public String command(String... arguments) {
    return line(List.of(arguments), SHARED);
  }

  /** This subcommand with all its options, and with the given parameters. */
  public String again(String... parameters) {
    List<String> words = new ArrayList<>(subcommand);
    words.addAll(List.of(parameters));
    return line(words, List.copyOf(options.keySet()));
  }

  /**
   * Writes the policy of the application to Vault.
   *
   * @param namespace empty for that of Vault's own command
   */
  public String writePolicy(String name, String namespace) {
    List<String> write = new ArrayList<>(List.of("vault", "policy", "write"));
    if (!namespace.isEmpty()) {
      write.addAll(List.of("-namespace", namespace));
    }
    write.addAll(List.of(name, launcher.canPipe() ? "-" : POLICY_FILE));
    List<String> repeated = Stream.concat(Stream.of(ONLY), SHARED.stream()).toList();
    return launcher.canPipe()
        ? line(List.of("policy"), repeated) + " | " + Launcher.line(write)
        : line(List.of("policy", "--output", POLICY_FILE), repeated)
            + " && "
            + Launcher.line(write);
  }

  /**
   * Says that a directory below the project is a project of its own, and which command to run for
   * it.
   */
  public String forModule(String module) {
    String parent = options.getOrDefault(PROJECT, List.of("")).get(0);
    String directory = parent.isEmpty() ? module : parent.replaceFirst("[/\\\\]*$", "/") + module;
    return "%s is a module: use %s%n    %s"
        .formatted(
            module, Launcher.line(List.of(PROJECT, directory)), with(PROJECT, directory).again());
  }

  private String line(List<String> start, List<String> repeated) {
    List<String> words = new ArrayList<>(start);
    for (String name : repeated) {
      List<String> values = options.get(name);
      if (values != null && values.isEmpty()) {
        words.add(name);
      } else if (values != null) {
        values.forEach(each -> words.addAll(List.of(name, each)));
      }
    }
    return launcher.command(words);
  }
}
