package dev.latchkey.command.migrate.internal;

import dev.latchkey.autoconfigure.internal.ConfiguredPolicies;
import dev.latchkey.command.internal.Advice;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Project;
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
   * @param profiles those that have secrets of their own
   */
  public void print(String name, Set<String> profiles) {
    Set<List<String>> variants = new LinkedHashSet<>(List.of(project.profiles()));
    profiles.forEach(each -> variants.add(List.of(each)));
    List<String> commands = new ArrayList<>();
    for (List<String> active : variants) {
      String names = String.join(",", active);
      String title =
          active.isEmpty() ? "Policy of the application" : "Policy with the profile " + names;
      Advice advice =
          active.isEmpty() ? project.advice() : project.advice().with("--profiles", names);
      try {
        ConfigurableEnvironment environment = project.environment(active);
        String policy = ConfiguredPolicies.in(environment).get("application");
        if (policy != null) {
          console.print("\n%s:\n\n%s".formatted(title, policy));
          commands.add(
              advice.writePolicy(Plan.name(name + "-" + names), Project.namespace(environment)));
        }
      } catch (RuntimeException ex) {
        console.print(
            "\n%s: unknown. For the reason, run:\n\n    %s\n"
                .formatted(title, advice.command("policy")));
      }
    }
    if (!commands.isEmpty()) {
      console.print("\nTo write the policies, an operator runs:\n\n");
      commands.forEach(each -> console.print("    " + each + "\n"));
    }
  }
}
