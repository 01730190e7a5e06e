package dev.latchkey.command.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.ConfiguredPolicies;
import dev.latchkey.command.audit.internal.GitHistory;
import dev.latchkey.command.audit.internal.Hit;
import dev.latchkey.command.audit.internal.Scan;
import dev.latchkey.command.audit.internal.rule.PropertyMetadata;
import dev.latchkey.command.audit.internal.rule.SecretRules;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.migrate.internal.Jasypt;
import dev.latchkey.command.migrate.internal.Migration;
import dev.latchkey.command.migrate.internal.Plan;
import dev.latchkey.internal.Shell;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.store.Backend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Moves plaintext secrets from configuration files to Vault or to the embedded store.
 *
 * @since 0.1
 */
@Command(
    name = "migrate",
    description = {
      "Moves plaintext secrets from the application's configuration files to its store, and writes"
          + " references instead.",
      "Shows the changes, and makes them only with --apply."
    })
public final class MigrateCommand implements Callable<Integer> {

  @Mixin private final Console console = new Console();

  @Mixin private final Project project = new Project();

  @Option(names = "--apply", description = "Writes to the store and changes the files.")
  private boolean apply;

  @Option(
      names = "--path",
      description = "Path in the store. Default: secret/ and the name of the application.")
  private @Nullable String path;

  @Option(
      names = "--class-path",
      paramLabel = "PATH",
      defaultValue = "target/classes",
      description = "Class path of the application, as for audit.")
  private String classPath = "";

  @Option(
      names = "--jasypt-password",
      description = "Prompts for the password of jasypt, and moves ENC(...) values too.")
  private boolean promptForJasyptPassword;

  @Option(
      names = "--jasypt-password-file",
      paramLabel = "FILE",
      description = "Reads the password of jasypt from a file instead.")
  private @Nullable Path jasyptPasswordFile;

  @Override
  public Integer call() throws IOException {
    Path directory = project.directory();
    ConfigurableEnvironment environment = project.environment();
    ConfigurationPropertySources.attach(environment);
    SecretRules rules = new SecretRules(PropertyMetadata.on(directory, classPath));
    Scan scan = Scan.of(directory, false, rules);
    Plan plan = new Plan(directory, scan, path(environment), rules, jasypt(environment));
    List<String> committed =
        GitHistory.committed(directory, scan.hits()).orElse(Set.of()).stream()
            .map(Hit::toString)
            .sorted()
            .toList();
    if (!apply) {
      print(plan.diff());
      console.print(
          plan.isEmpty()
              ? "No secret to move.\n"
              : "\nNothing was changed. To do so, add --apply, or -Dapply in Maven.\n");
    } else if (!plan.isEmpty()) {
      failWithoutStore(environment);
      try (Backend backend = Backend.create(environment)) {
        new Migration(backend.secrets(), line -> console.print(line + "\n")).run(plan);
      }
      printPolicies(plan);
    }
    print("To do by hand:", plan.manual());
    print("In Git's history, so rotate them too:", committed);
    return 0;
  }

  private void print(String title, List<String> lines) {
    if (!lines.isEmpty()) {
      console.print("\n" + title + "\n");
      print(lines);
    }
  }

  private void print(List<String> lines) {
    lines.forEach(line -> console.print(line + "\n"));
  }

  private String path(ConfigurableEnvironment environment) {
    if (path != null) {
      return SecretReference.parsePath(SecretReference.VAULT + "@" + path).path();
    }
    String mount = environment.getProperty("spring.cloud.vault.kv.backend", "secret");
    return environment.getProperty("latchkey.store.vault.mount", mount) + "/" + name(environment);
  }

  private String name(ConfigurableEnvironment environment) {
    String directory = String.valueOf(project.directory().getFileName());
    return Plan.name(environment.getProperty("spring.application.name", directory));
  }

  private @Nullable Jasypt jasypt(ConfigurableEnvironment environment) throws IOException {
    if (jasyptPasswordFile != null) {
      String password = Files.readString(jasyptPasswordFile, UTF_8).strip();
      return new Jasypt(password.toCharArray(), environment);
    }
    return promptForJasyptPassword
        ? new Jasypt(console.prompt("password of jasypt").toCharArray(), environment)
        : null;
  }

  /** The embedded store would be the default, but only this machine can read it. */
  private static void failWithoutStore(ConfigurableEnvironment environment) {
    if (!environment.containsProperty("latchkey.vault.uri")
        && !environment.containsProperty("latchkey.store.type")) {
      throw new LatchkeyException(
          "latchkey.vault.uri is not set, so there is no store to move secrets to",
          """
          Set it in the application's configuration or as an environment variable:

              latchkey.vault.uri=https://vault.example.org:8200

          To use the embedded store of this machine instead, set latchkey.store.type=file.\
          """);
    }
  }

  /** The application now needs to read what was written. */
  private void printPolicies(Plan plan) {
    ConfigurableEnvironment changed = project.environment();
    if (changed.containsProperty("latchkey.vault.uri")) {
      String name = name(changed);
      console.print("\nPolicy of the application:\n\n");
      console.print(ConfiguredPolicies.of("application", changed));
      List<String> commands = new ArrayList<>();
      commands.add(Shell.command("    latchkey policy | vault policy write %s -", name));
      for (String profile : plan.profiles()) {
        commands.add(
            Shell.command(
                "    latchkey policy --profiles %2$s | vault policy write %1$s-%2$s -",
                name, profile));
      }
      print("To write the policies, an operator runs:\n", commands);
    }
  }
}
