package dev.latchkey.command.internal;

import dev.latchkey.command.internal.file.Comments;
import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.ProjectFiles;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.store.SecretSources;
import dev.latchkey.store.StoreContext;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/**
 * Says how a module is set up, before a subcommand runs for it. It opens no store and prints
 * nothing. If the configuration cannot be read, the result is no, and the subcommand says why.
 */
public final class ModuleSetup {

  private static final Pattern USE =
      Pattern.compile(
          "(?m)^latchkey[.:]|^[^#\\n]*\\$\\{(?:%s)@"
              .formatted(String.join("|", SecretReference.BUILT_IN_PREFIXES)));

  @Mixin private final Project project = new Project();

  private ModuleSetup() {}

  /** Takes the options that select a configuration from the arguments of any subcommand. */
  public static ModuleSetup of(Invocation invocation, List<String> arguments) {
    ModuleSetup setup = new ModuleSetup();
    CommandLine line = invocation.parser(setup).setErr(new PrintWriter(Writer.nullWriter()));
    line.getCommandSpec().parser().collectErrors(true).unmatchedArgumentsAllowed(true);
    line.parseArgs(arguments.toArray(String[]::new));
    return setup;
  }

  /** Returns whether {@code check} opens a store. Secrets from other sources need none. */
  public static boolean usesStore(
      ConfigurableEnvironment environment, ConfiguredReferences references) {
    List<String> prefixes = prefixes(references);
    return prefixes.isEmpty()
        || prefixes.contains(SecretReference.VAULT)
        || EffectiveProperty.existsBelow("latchkey.keysets", environment);
  }

  /** Returns whether the store is Vault, or will be once Spring Cloud Vault is replaced. */
  public boolean hasVault() {
    return holds(
        it ->
            SecretStore.vault.isUsedIn(it)
                || (SecretStore.namedIn(it).isEmpty()
                    && EffectiveProperty.existsBelow("spring.cloud.vault", it)));
  }

  /** Returns whether {@code check} would open the embedded store, which does not exist. */
  public boolean lacksStore() {
    return holds(
        it ->
            !SecretStore.isForServers(it)
                && Environments.text(StoreChoice.STORE, it).matches("(?i)|file")
                && !Files.isDirectory(project.embeddedStore(it))
                && usesStore(it, references(it)));
  }

  /** Returns whether the module has no store, and no reference or property in any profile. */
  public boolean ignoresLatchkey() {
    return lacksStore() && holds(it -> !hasUseInFiles() && profiles().noneMatch(this::hasUse));
  }

  private Stream<Selection> profiles() {
    Selection selected = project.selection();
    return Stream.concat(
        Stream.of(selected),
        Stream.concat(Stream.of("default"), project.configuredProfiles().stream())
            .map(it -> new Selection(List.of(it), selected.platform())));
  }

  /** Covers libraries and imports. A variable of this shell is not a property of the module. */
  private boolean hasUse(Selection selection) {
    ConfigurableEnvironment environment = project.environment(selection);
    return !prefixes(references(environment)).isEmpty()
        || EffectiveProperty.existsBelow("latchkey", Environments.onlyFiles(environment));
  }

  /** Covers annotations, files with other names, and documents that no single profile activates. */
  private boolean hasUseInFiles() {
    List<String> texts = new ArrayList<>();
    Stream.of("src/main", "config")
        .map(project.directory()::resolve)
        .filter(Files::isDirectory)
        .forEach(
            directory ->
                ProjectFiles.below(directory, path -> false)
                    .read(
                        name -> FileKind.of(name) != FileKind.OTHER && !FileKind.isExample(name),
                        it ->
                            texts.add(
                                it.kind() == FileKind.SOURCE
                                    ? Comments.removeFromSource(it.text())
                                    : it.text())));
    return texts.stream().anyMatch(USE.asPredicate());
  }

  private boolean holds(Predicate<ConfigurableEnvironment> question) {
    try {
      return question.test(project.environment());
    } catch (RuntimeException ex) {
      return false;
    }
  }

  private static ConfiguredReferences references(ConfigurableEnvironment environment) {
    return ConfiguredReferences.in(environment)
        .answeredBy(SecretSources.prefixes(new StoreContext(environment, Clock.systemUTC(), null)));
  }

  private static List<String> prefixes(ConfiguredReferences references) {
    return Stream.concat(references.lookups().stream(), references.followed().stream())
        .map(SecretReference::prefix)
        .toList();
  }
}
