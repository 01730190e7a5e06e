package dev.latchkey.command.migrate.internal;

import dev.latchkey.autoconfigure.internal.ConfiguredPolicies;
import dev.latchkey.command.internal.Advice;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.Selection;
import dev.latchkey.env.internal.ConfiguredReferences;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.springframework.core.env.ConfigurableEnvironment;

/** Prints the policies with which the application reads what a migration wrote. */
public record NewPolicies(Project project, Console console) {

  /**
   * The migration is complete by now, so that a policy that cannot be determined is not a failure.
   *
   * @param name of the application
   * @return what to do by hand about each path that is in none of the policies
   */
  public List<String> print(String name, Plan plan) {
    Set<String> uncovered = new LinkedHashSet<>(plan.secrets().keySet());
    List<String> commands = new ArrayList<>();
    List<Selection> unknown = new ArrayList<>();
    for (Selection each : plan.deployments().withTargetStore()) {
      try {
        ConfigurableEnvironment environment = project.environment(each);
        String policy = ConfiguredPolicies.in(environment).get("application");
        List<String> read = writtenPaths(environment, plan);
        boolean isNeeded =
            each.equals(project.selection())
                || read.stream()
                    .anyMatch(path -> uncovered.contains(path) || !path.equals(plan.path()));
        if (policy != null && isNeeded) {
          console.print("\n%s:\n\n%s".formatted(title(each), policy));
          commands.add(
              advice(each)
                  .writePolicy(
                      StoreName.of(name + "-" + String.join("-", each.names())),
                      Project.namespace(environment)));
          read.forEach(uncovered::remove);
        }
      } catch (RuntimeException ex) {
        unknown.add(each);
      }
    }
    for (Selection each : unknown) {
      console.print(
          "\n%s: unknown. For the reason, run:\n\n    %s\n"
              .formatted(title(each), advice(each).command("policy")));
    }
    if (!commands.isEmpty()) {
      console.print("\nTo write the policies, an operator runs:\n\n");
      commands.forEach(each -> console.print("    " + each + "\n"));
    }
    return uncovered.stream()
        .map(
            path ->
                path
                    + ": in none of the policies above; if a deployment uses it, allow it to read"
                    + " the path")
        .toList();
  }

  private static List<String> writtenPaths(ConfigurableEnvironment environment, Plan plan) {
    return ConfiguredReferences.in(environment).lookups().stream()
        .map(reference -> reference.path())
        .filter(plan.secrets().keySet()::contains)
        .toList();
  }

  private Advice advice(Selection selection) {
    return selection.equals(project.selection())
        ? project.advice()
        : project.advice().with(selection);
  }

  private static String title(Selection selection) {
    return selection.equals(Selection.DEFAULT)
        ? "Policy of the application"
        : "Policy with " + selection;
  }
}
