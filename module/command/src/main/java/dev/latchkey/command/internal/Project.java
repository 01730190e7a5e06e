package dev.latchkey.command.internal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.SourceRegistry;
import dev.latchkey.command.internal.VaultVariables.Role;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.build.ExpandedFiles;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.internal.Printable;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.Backend;
import dev.latchkey.store.SecretSources;
import dev.latchkey.store.StoreContext;
import dev.latchkey.vault.internal.login.MissingCredentialException;
import dev.latchkey.vault.internal.shell.HomeDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.PlaceholderResolutionException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The application in a directory, with its configuration as Spring Boot reads it. */
public final class Project {

  @Option(
      names = "--project",
      paramLabel = "DIRECTORY",
      description = "Directory of the application. Default: the working directory.")
  private Path directory = Path.of("");

  @Option(
      names = "--profiles",
      paramLabel = "PROFILE",
      split = ",",
      description = "Active profiles, separated by commas. Replaces spring.profiles.active.")
  private List<String> profiles = List.of();

  @Option(
      names = "--cloud-platform",
      paramLabel = "PLATFORM",
      converter = PlatformName.class,
      description = "Platform for spring.config.activate.on-cloud-platform, such as kubernetes.")
  private @Nullable CloudPlatform platform;

  @Option(
      names = "--config-name",
      paramLabel = "NAME",
      split = ",",
      description = "Name of the configuration files, as spring.config.name. Default: application.")
  private List<String> names = List.of();

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec command;

  private final Set<String> noted = new HashSet<>();

  private @Nullable VaultVariables shell;

  private @Nullable Build build;

  private boolean isBuildChecked;

  private @Nullable List<Path> applications;

  private @Nullable ApplicationResources resources;

  public Path directory() {
    if (!Files.isDirectory(directory)) {
      throw new InvalidArgumentException(
          "There is no directory " + directory,
          "Correct --project, the directory of the application.");
    }
    return directory.toAbsolutePath().normalize();
  }

  /** Returns the one model of the build, which all parts of the command ask. */
  public Build build() {
    if (build == null) {
      Build shared = command == null ? null : Invocation.of(command).build();
      build = shared == null ? Build.in(directory()) : shared.of(directory());
    }
    return build;
  }

  /** Returns the directories of all applications of the build. */
  List<Path> applications() {
    if (applications == null) {
      applications = new Applications(build(), new ProjectLayout(configurationNames())).all();
    }
    return applications;
  }

  /** The profiles and the platform that the user named. */
  public Selection selection() {
    return new Selection(profiles, platform);
  }

  /** The names of the configuration files, without profile and extension. */
  public List<String> configurationNames() {
    String configured =
        System.getProperty(
            "spring.config.name", variables().getOrDefault("SPRING_CONFIG_NAME", "application"));
    return names.isEmpty() ? List.of(configured.strip().split("\\s*,\\s*", -1)) : names;
  }

  /** The resources of the application and its libraries. Warns of unreadable build files. */
  public ApplicationResources resources() {
    if (resources == null) {
      resources = ApplicationResources.of(build());
      resources.libraries().warnings().forEach(this::warn);
    }
    return resources;
  }

  /** The profiles that have a file or a document, in the application or in a library. */
  public List<String> configuredProfiles() {
    ProjectLayout layout = new ProjectLayout(configurationNames());
    return resources()
        .modules()
        .flatMap(it -> layout.profiles(it).stream())
        .distinct()
        .sorted()
        .toList();
  }

  public Advice advice() {
    return Advice.of(requireNonNull(command));
  }

  /**
   * Fails in the root of a build whose applications are in its modules, and warns if the options
   * select less than the user expects.
   */
  public void requireApplication() {
    ProjectLayout layout = new ProjectLayout(configurationNames());
    requireModule();
    if (layout.hasOnlyOtherNames(directory())
        && resources().modules().noneMatch(layout::hasConfiguration)) {
      warn(
          "no configuration file is named %s. If the files have another name, name it with --config-name."
              .formatted(String.join(" or ", configurationNames())));
    }
    for (String each :
        new UnusedProfiles(active -> environment(new Selection(active, platform)))
            .among(profiles)) {
      warn(
          "no file or document of the configuration has the profile %s. Check --profiles."
              .formatted(each));
    }
  }

  /** Fails in the root of a build whose applications are in its modules. */
  public void requireModule() {
    List<String> modules =
        new Applications(build(), new ProjectLayout(configurationNames()))
            .below().stream()
                .map(it -> directory().relativize(it).toString().replace('\\', '/'))
                .toList();
    if (!modules.isEmpty()) {
      throw new LatchkeyException(
          "There is no configuration of an application in %s itself".formatted(directory()),
          String.join("\n", modules.stream().map(advice()::forModule).toList()));
    }
  }

  /** A warning for each other profile whose environment would have the keys of this one. */
  public List<String> sharedKeysets(ConfigurableEnvironment environment) {
    return new SharedKeysets(this, environment).warnings();
  }

  private void warn(String text) {
    note("Warning: " + text);
  }

  private void note(String line) {
    synchronized (noted) {
      if (noted.add(line)) {
        PrintWriter err = requireNonNull(command).commandLine().getErr();
        err.println(Printable.text(line));
        err.flush();
      }
    }
  }

  private VaultVariables shell() {
    if (shell == null) {
      shell = new VaultVariables(variables(), this::note);
    }
    return shell;
  }

  /** Reads the configuration files; resolves no reference to a secret. */
  public ConfigurableEnvironment environment() {
    return environment(selection());
  }

  /** Reads the configuration files for other profiles. */
  public ConfigurableEnvironment environment(Selection selection) {
    if (!isBuildChecked) {
      build().requireWithinLimits(); // the build says which libraries add to the configuration
      isBuildChecked = true;
    }
    try {
      return new ProjectConfiguration(directory(), configurationNames(), variables())
          .read(
              selection,
              selection.equals(selection()) ? resources().reportingTo(this::warn) : resources());
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Reads the configuration files of another application of the build, and prints no warning. */
  public ConfigurableEnvironment environment(Path module, Selection selection) {
    try {
      return new ProjectConfiguration(module, configurationNames(), variables())
          .read(selection, ApplicationResources.of(build().of(module)));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Reads the configuration for a subcommand that needs its references, and warns of templates. */
  public ConfigurableEnvironment readReferences() {
    ExpandedFiles expanded = build().expandedFiles();
    ConfigurableEnvironment environment = expanded.explaining(this::environment);
    List<String> loaded =
        expanded.templates("$").stream()
            .filter(it -> Environments.hasFile(it.replaceAll(".*/|\\.\\w+$", ""), environment))
            .toList();
    if (!loaded.isEmpty()) {
      expanded.explaining(() -> ConfiguredReferences.in(environment));
      warn(
          "%s, so the application can have other values than the command reads. Use the filter ReplaceTokens instead."
              .formatted(ExpandedFiles.describe(String.join(", ", loaded))));
    }
    return environment;
  }

  /** Opens the store that the application is configured to use. Creates none. */
  public Backend open(ConfigurableEnvironment environment) {
    return open(environment, Role.APPLICATION);
  }

  private Backend open(ConfigurableEnvironment environment, Role role) {
    return backends()
        .open(
            environment,
            Map.of(StoreChoice.DIRECTORY, embeddedStore(environment).toString()),
            false,
            role);
  }

  /** The source of each prefix, as in the application. */
  public Function<String, SecretSource> sources(
      ConfigurableEnvironment environment, Backend backend) {
    return sources(environment, backend.secrets());
  }

  /** The same for an operator. */
  public Function<String, SecretSource> sources(
      ConfigurableEnvironment environment, OperatorStore store) {
    return sources(environment, store.secrets());
  }

  /** The same with another source for {@code vault@}. */
  public Function<String, SecretSource> sources(
      ConfigurableEnvironment environment, SecretSource ofStore) {
    Function<String, SecretSource> others = otherSources(environment);
    return prefix -> SourceRegistry.storeHas(prefix) ? ofStore : others.apply(prefix);
  }

  /** The source of each prefix but Vault's, such as the mounted files of this machine. */
  public Function<String, SecretSource> otherSources(ConfigurableEnvironment environment) {
    StoreContext context = new StoreContext(environment, Clock.systemUTC(), null);
    return prefix -> SecretSources.find(prefix, context);
  }

  public ProjectSealedFile sealed(ConfigurableEnvironment environment) {
    return new ProjectSealedFile(build(), environment);
  }

  /** A path from an option. Neither Maven nor every shell replaces its {@code ~}. */
  public Path usersPath(String path) {
    return HomeDirectory.of(variables()).expand(path);
  }

  /**
   * Opens one type of store for an operator, whatever the application is configured to use.
   *
   * @param type the name of a {@link SecretStore}; null for the one with the application's secrets
   * @param create whether to create an embedded store that does not exist
   * @param notes receives a line if the login changes
   */
  public OperatorStore open(@Nullable String type, boolean create, Consumer<String> notes) {
    return withLogins(type, each -> backends().open(store(type, each), create, each), notes);
  }

  /** Opens the application's own store and KMS for an operator. Creates none. */
  public OperatorStore openAsOperator(Consumer<String> notes) {
    return withLogins(null, each -> open(each, Role.OPERATOR), notes);
  }

  /**
   * The same with a type of store, which is created if it is the embedded one and {@code create} is
   * set.
   */
  public OperatorStore openAsOperator(String type, boolean create, Consumer<String> notes) {
    Map<String, Object> store =
        Map.of(
            StoreChoice.STORE,
            type,
            StoreChoice.DIRECTORY,
            embeddedStore(environment()).toString());
    return withLogins(null, each -> backends().open(each, store, create, Role.OPERATOR), notes);
  }

  /** Opens the application's store for an operator, and its KMS and secrets if that is possible. */
  public OperatorStore openToRead(Consumer<String> notes) {
    try {
      return openAsOperator(notes);
    } catch (LatchkeyException | PlaceholderResolutionException ex) {
      StoreChoice store = StoreChoice.in(environment());
      if (store.isEmbedded()) {
        throw ex;
      }
      String type = store.type();
      Map<String, Object> only = Backends.only(type, MissingProviders.STAND_IN);
      return withLogins(
          type.equals(SecretStore.vault.name()) ? type : SecretStore.file.name(),
          each -> backends().open(each, only, false, Role.OPERATOR),
          notes);
    }
  }

  private OperatorStore withLogins(
      @Nullable String type,
      Function<ConfigurableEnvironment, Backend> open,
      Consumer<String> notes) {
    ConfigurableEnvironment environment = environment();
    List<Supplier<Backend>> logins = new ArrayList<>();
    withoutLogin(type, environment).ifPresent(each -> logins.add(() -> open.apply(each)));
    boolean isOperator = !logins.isEmpty() || !VaultVariables.namesLogin(environment);
    logins.add(() -> open.apply(environment));
    try {
      return new OperatorStore(
          logins,
          isOperator ? shell().operatorLogin(environment) : OperatorStore.Login.APPLICATION,
          notes);
    } catch (LatchkeyException ex) {
      boolean lacksVariable =
          !isOperator
              && isVault(type, environment)
              && VaultVariables.unresolvedCredentials(environment).findAny().isPresent();
      throw lacksVariable || ex instanceof MissingCredentialException
          ? OperatorStore.withoutLogin(ex)
          : ex;
    }
  }

  private Optional<ConfigurableEnvironment> withoutLogin(
      @Nullable String type, ConfigurableEnvironment environment) {
    return isVault(type, environment) ? shell().withoutLogin(environment) : Optional.empty();
  }

  /** Opens the embedded store in a directory. Creates none. */
  public Backend openEmbedded(Path store) {
    return backends().openEmbedded(environment(), store, false);
  }

  private Backends backends() {
    return new Backends(build(), shell(), advice());
  }

  /** Where an operator's command finds secrets, and with which login. Asks no server. */
  public String describe(@Nullable String type, ConfigurableEnvironment environment) {
    ConfigurableEnvironment used = withoutLogin(type, environment).orElse(environment);
    return describeStore(type, used, Role.OPERATOR)
        + (isVault(type, used) && VaultVariables.namesLogin(used)
            ? ", with the application's login"
            : "");
  }

  private String describeStore(
      @Nullable String type, ConfigurableEnvironment environment, Role role) {
    return Printable.name(
        switch (store(type, environment)) {
          case vault -> shell().describe(environment, role);
          case file -> "embedded store in " + embeddedStore(environment);
          case sealed -> sealed(environment).description();
        });
  }

  /**
   * A text that is the same for two configurations if they have their secrets in the same store.
   */
  public String location(ConfigurableEnvironment environment) {
    return switch (SecretStore.namedIn(environment).orElse(SecretStore.file)) {
      case vault ->
          Environments.text(StoreChoice.VAULT, environment).replaceFirst("/$", "")
              + " "
              + Environments.text("latchkey.vault.namespace", environment);
      case file -> Environments.text(StoreChoice.DIRECTORY, environment);
      case sealed -> sealed(environment).description();
    };
  }

  /** Where an open store has its keysets, and its secrets if they are elsewhere. */
  public String describeOpen(Backend backend, ConfigurableEnvironment environment) {
    return describeOpen(
        backend.type(), type -> describeStore(type, environment, Role.APPLICATION), environment);
  }

  /** The same for an operator, with the login. */
  public String describeOpen(OperatorStore store, ConfigurableEnvironment environment) {
    return describeWithKeysetsIn(store.call(Backend::type), environment);
  }

  /** The same for a type of store that is not open. */
  public String describeWithKeysetsIn(String type, ConfigurableEnvironment environment) {
    return describeOpen(type, each -> describe(each, environment), environment);
  }

  private static String describeOpen(
      String type, Function<String, String> describe, ConfigurableEnvironment environment) {
    String other = type.equals("jdbc") ? "keysets in the database" : type;
    String keysets = type.matches("vault|file") ? describe.apply(type) : other;
    SecretStore secrets = SecretStore.of(environment).orElse(SecretStore.file);
    return secrets != SecretStore.file && !type.equals(secrets.name())
        ? "%s; secrets in %s".formatted(keysets, describe.apply(secrets.name()))
        : keysets;
  }

  /** Whether a text contains the token with which the user logs in to Vault's own command. */
  public boolean revealsToken(String text) {
    return shell().isTokenIn(text);
  }

  /** The application's namespace as an option of Vault's command; empty if it needs none. */
  public String applicationNamespace(ConfigurableEnvironment environment) {
    return shell().namespaceOption(environment, Role.APPLICATION);
  }

  /** The same for the namespace to which an operator's command writes. */
  public String operatorNamespace(ConfigurableEnvironment environment) {
    return shell().namespaceOption(environment, Role.OPERATOR);
  }

  private static boolean isVault(@Nullable String type, ConfigurableEnvironment environment) {
    return type == null
        ? SecretStore.vault.isUsedIn(environment)
        : type.equals(SecretStore.vault.name());
  }

  private SecretStore store(@Nullable String type, ConfigurableEnvironment environment) {
    return type == null ? secretStore(environment) : SecretStore.valueOf(type);
  }

  /** Returns the store with the application's secrets, and fails if it has none. */
  public SecretStore secretStore(ConfigurableEnvironment environment) {
    if (SecretStore.namedIn(environment).isEmpty() && !Files.exists(embeddedStore(environment))) {
      requireModule(); // no application would read a new store in the root of a build
    }
    return SecretStore.of(environment)
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "There is no store for secrets with "
                        + new Selection(List.of(environment.getActiveProfiles()), platform),
                    "Set latchkey.vault.uri or latchkey.sealed-file, or"
                        + " name another profile with --profiles. To use the embedded store of this"
                        + " machine, which no server reads, add --store file."));
  }

  private Map<String, String> variables() {
    return Invocation.of(requireNonNull(command)).variables();
  }

  /** The configured directory, relative to the project. */
  public Path embeddedStore(ConfigurableEnvironment environment) {
    return Backends.embeddedStore(directory(), environment);
  }

  /** Accepts the spellings that Spring Boot accepts. */
  static final class PlatformName implements ITypeConverter<CloudPlatform> {

    @Override
    public CloudPlatform convert(String name) {
      return Selection.platform(name)
          .orElseThrow(
              () ->
                  new TypeConversionException(
                      "expected one of "
                          + Stream.of(CloudPlatform.values()).map(Selection::name).toList()));
    }
  }
}
