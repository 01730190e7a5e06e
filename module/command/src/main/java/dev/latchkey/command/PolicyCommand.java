package dev.latchkey.command;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Environments;
import dev.latchkey.command.internal.PolicyKind;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.SecretStore;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretReference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "policy",
    description = "Prints the policy for the configuration of the project. Asks no server.")
final class PolicyCommand implements Callable<Integer> {

  @Mixin private final Console console = new Console();

  @Mixin private final Project project = new Project();

  @Parameters(
      arity = "0..1",
      paramLabel = "ROLE",
      defaultValue = "application",
      description = "application (default), consumer, public-consumer, operator or auditor.")
  private String role = "";

  @Option(
      names = "--output",
      paramLabel = "FILE",
      description = "File for the policy. Default: standard output.")
  private @Nullable Path output;

  @Option(
      names = "--only",
      paramLabel = "SYSTEM",
      description = "vault, aws or sql. Default: the policies of every system in use.")
  private @Nullable PolicyKind only;

  @Override
  public Integer call() throws IOException {
    project.requireApplication();
    ConfigurableEnvironment environment = project.readReferences();
    project.sharedKeysets(environment).forEach(each -> console.note("Warning: " + each));
    if (needsNone(environment)) {
      console.note("The sealed file and the master key need no policy.");
      return 0;
    }
    ConfigurableEnvironment deployed = withVault(withKms(environment));
    if (ConfiguredPolicies.in(deployed).isEmpty()) {
      throw new LatchkeyException(
          "There is no policy '%s': the configuration has no keyset and no secret that needs one"
              .formatted(role),
          "If they are in a profile, name it with --profiles. If the files have another name than"
              + " application, name it with --config-name.");
    }
    String policy = selected(ConfiguredPolicies.of(role, deployed));
    if (output == null) {
      console.print(policy);
    } else {
      Path file = output;
      Changes.allOrNone(changes -> changes.overwrite(file, policy));
    }
    return 0;
  }

  /** A database has no default KMS, but a deployment may choose the KMS in a variable. */
  private ConfigurableEnvironment withKms(ConfigurableEnvironment environment) {
    StoreChoice store = StoreChoice.in(environment);
    if (!store.named().equals("jdbc") || !store.kms().isEmpty()) {
      return environment;
    }
    console.note("latchkey.kms.type is not set, so this policy assumes transit.");
    return Environments.overridden(environment, Map.of(StoreChoice.KMS, "transit"));
  }

  /** A deployment may set Vault's address in a variable. The policy does not depend on it. */
  private static ConfigurableEnvironment withVault(ConfigurableEnvironment environment) {
    boolean readsVault =
        !SecretStore.isForServers(environment)
            && !ConfiguredPolicies.accessIn(environment, false)
                .secrets(SecretReference.VAULT)
                .isEmpty();
    return readsVault
        ? Environments.overridden(
            environment, Map.of(StoreChoice.VAULT, "https://vault.example.org:8200"))
        : environment;
  }

  private static boolean needsNone(ConfigurableEnvironment environment) {
    return SecretStore.sealed.isNamedIn(environment)
        && ConfiguredPolicies.in(environment).isEmpty();
  }

  private String selected(String policies) {
    List<PolicyKind> kinds = PolicyKind.in(policies);
    if (only == null) {
      if (kinds.size() > 1) {
        console.note("These are the policies for %s. Select one with --only.".formatted(kinds));
      }
      return PolicyKind.pipeable(policies);
    }
    if (!kinds.contains(only)) {
      throw new LatchkeyException(
          "There is no policy '%s' for %s".formatted(role, only),
          "Use --only with one of %s.".formatted(kinds));
    }
    return only.partOf(policies);
  }
}
