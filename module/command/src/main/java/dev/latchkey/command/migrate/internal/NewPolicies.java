package dev.latchkey.command.migrate.internal;

import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.command.internal.Advice;
import dev.latchkey.command.internal.Environments;
import dev.latchkey.command.internal.PolicyName;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.Selection;
import dev.latchkey.env.internal.ConfiguredReferences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/** The policies with which the application reads what a migration wrote. */
public final class NewPolicies {

  private final Project project;
  private final @Nullable String application;
  private final Plan plan;

  /** The deployments that need a policy, by its text. */
  private final Map<String, List<Selection>> policies = new LinkedHashMap<>();

  private final List<String> commands = new ArrayList<>();

  /** The lines of each policy that has a command, by its namespace and its name. */
  private final Map<List<String>, List<String>> written = new LinkedHashMap<>();

  private final List<String> toAttach = new ArrayList<>();

  private final List<Selection> unknown = new ArrayList<>();
  private final Set<String> uncovered;

  /** The namespace and the text of the policy for the profiles that the user selected. */
  private List<String> selected = List.of();

  private NewPolicies(Project project, @Nullable String application, Plan plan) {
    this.project = project;
    this.application = application;
    this.plan = plan;
    this.uncovered = new LinkedHashSet<>(plan.secrets().keySet());
  }

  /**
   * The migration is complete by now, so that a policy that cannot be determined is not a failure.
   *
   * @param application the name that the user chose for the application, or null
   */
  public static NewPolicies of(Project project, @Nullable String application, Plan plan) {
    NewPolicies policies = new NewPolicies(project, application, plan);
    for (Selection each : plan.deployments().withTargetStore()) {
      try {
        policies.add(each, project.environment(each));
      } catch (RuntimeException ex) {
        policies.unknown.add(each);
      }
    }
    return policies;
  }

  private void add(Selection selection, ConfigurableEnvironment environment) {
    String policy = ConfiguredPolicies.in(environment).get("application");
    List<String> read =
        ConfiguredReferences.in(environment).lookups().stream()
            .map(reference -> reference.path())
            .filter(plan.secrets().keySet()::contains)
            .toList();
    boolean isSelected = selection.equals(project.selection());
    boolean isNeeded =
        isSelected
            || read.stream()
                .anyMatch(path -> uncovered.contains(path) || !path.equals(plan.path()));
    if (policy == null || !isNeeded) {
      return;
    }
    String namespace = project.operatorNamespace(environment);
    if (!selected.equals(List.of(namespace, policy))) {
      addCommand(selection, namespace, name(selection, environment), policy);
    }
    selected = isSelected ? List.of(namespace, policy) : selected;
    policies.computeIfAbsent(policy, text -> new ArrayList<>()).add(selection);
    read.forEach(uncovered::remove);
  }

  /** A group shares the login and the policy's name with its member, but can have more secrets. */
  private void addCommand(Selection selection, String namespace, String usual, String policy) {
    List<String> rules = policy.lines().filter(each -> !each.startsWith("#")).toList();
    List<String> taken = written.get(List.of(namespace, usual));
    if (taken != null && taken.containsAll(rules)) {
      return;
    }
    String name = taken == null ? usual : names(project.environment(selection)).forNew(selection);
    while (written.putIfAbsent(List.of(namespace, name), rules) != null) {
      name += "-more";
    }
    if (taken != null) {
      toAttach.add(
          "%s: attach this policy to the login that is used with %s, since %s lacks some of its paths"
              .formatted(name, selection, usual));
    }
    Advice advice =
        selection.equals(project.selection()) ? project.advice() : project.advice().with(selection);
    commands.add(advice.forVaultAmong(policy).writePolicy(name, namespace));
  }

  private PolicyName names(ConfigurableEnvironment environment) {
    return application == null
        ? PolicyName.own(Environments.onlyFiles(environment), project.resources())
        : new PolicyName(application);
  }

  private String name(Selection selection, ConfigurableEnvironment environment) {
    return recorded(selection, environment).orElseGet(() -> names(environment).forNew(selection));
  }

  /** A combination of profiles that the user did not select must not replace a profile's policy. */
  private Optional<String> recorded(Selection selection, ConfigurableEnvironment environment) {
    boolean isOneProfile = selection.profiles().size() == 1 && selection.platform() == null;
    return selection.equals(project.selection()) || isOneProfile
        ? PolicyName.recordedIn(environment, project)
        : Optional.empty();
  }

  /**
   * Lists a manual step for each path that is in none of the policies, and each further policy of a
   * login.
   */
  public List<String> manual() {
    Stream<String> paths =
        uncovered.stream()
            .map(
                path ->
                    path
                        + ": in none of the policies; if a deployment uses it, allow it to read the path");
    return Stream.concat(paths, toAttach.stream()).toList();
  }

  /**
   * Shows each policy once, followed by the commands that write the policies. Empty if there is
   * none.
   */
  public String describe() {
    StringBuilder text = new StringBuilder();
    policies.forEach((policy, users) -> text.append("\n%s:\n\n%s".formatted(title(users), policy)));
    for (Selection each : unknown) {
      text.append(
          "\n%s: unknown. For the reason, run:\n\n    %s\n"
              .formatted(title(List.of(each)), project.advice().with(each).command("policy")));
    }
    if (!commands.isEmpty()) {
      text.append("\nTo write the policies, an operator runs:\n\n");
      commands.forEach(each -> text.append("    ").append(each).append('\n'));
    }
    return text.toString();
  }

  private static String title(List<Selection> users) {
    return users.stream()
        .map(each -> each.equals(Selection.DEFAULT) ? "by default" : "with " + each)
        .collect(Collectors.joining(", and ", "Vault policy that the application needs ", ""));
  }
}
