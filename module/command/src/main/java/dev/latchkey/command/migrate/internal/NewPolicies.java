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
import java.util.Set;
import java.util.stream.Collectors;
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

  /** The namespace and the name of each policy that has a command. */
  private final Set<List<String>> written = new LinkedHashSet<>();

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
    String name = name(selection, environment);
    if (!selected.equals(List.of(namespace, policy)) && written.add(List.of(namespace, name))) {
      Advice advice = isSelected ? project.advice() : project.advice().with(selection);
      commands.add(advice.forVaultAmong(policy).writePolicy(name, namespace));
    }
    selected = isSelected ? List.of(namespace, policy) : selected;
    policies.computeIfAbsent(policy, text -> new ArrayList<>()).add(selection);
    read.forEach(uncovered::remove);
  }

  /** A combination of profiles that the user did not select must not replace a profile's policy. */
  private String name(Selection selection, ConfigurableEnvironment environment) {
    ConfigurableEnvironment files = Environments.onlyFiles(environment);
    PolicyName names =
        application == null
            ? PolicyName.in(files, project.directory())
            : new PolicyName(application);
    boolean isOneProfile = selection.profiles().size() == 1 && selection.platform() == null;
    return selection.equals(project.selection()) || isOneProfile
        ? PolicyName.recordedIn(files).orElseGet(() -> names.forNew(selection))
        : names.forNew(selection);
  }

  /** Lists a manual step for each path that is in none of the policies. */
  public List<String> manual() {
    return uncovered.stream()
        .map(
            path ->
                path
                    + ": in none of the policies; if a deployment uses it, allow it to read the path")
        .toList();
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
        .map(each -> each.equals(Selection.DEFAULT) ? "of the application" : "with " + each)
        .collect(Collectors.joining(", and ", "Policy ", ""));
  }
}
