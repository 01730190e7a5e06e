package dev.latchkey.command.internal;

import dev.latchkey.internal.UserPaths;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.MasterKeyText;
import dev.latchkey.sealed.internal.SealedSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Reads the configuration of a project as Spring Boot does when it is started in its directory.
 *
 * @param names the names of the files, as in {@code spring.config.name}
 * @param variables the environment variables
 */
record ProjectConfiguration(Path directory, List<String> names, Map<String, String> variables) {

  private static final String VARIABLES =
      StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

  ConfigurableEnvironment read(Selection selection, ApplicationResources classPath)
      throws IOException {
    String root = directory.toUri().toString();
    Map<String, Object> settings = new HashMap<>();
    settings.put(ServerImports.PROPERTY, true);
    settings.put("spring.config.on-not-found", "ignore");
    settings.put("spring.config.name", String.join(",", names));
    settings.put(
        "spring.config.location",
        "optional:%2$s;optional:%2$sconfig/,optional:%1$s;optional:%1$sconfig/;optional:%1$sconfig/*/"
            .formatted(root, root + "src/main/resources/")
            .replace(root, root.replace(",", "%2C").replace(";", "%3B").replace("*", "%2A")));
    if (!selection.profiles().isEmpty()) {
      settings.put("spring.profiles.active", String.join(",", selection.profiles()));
    }
    CloudPlatform platform = selection.platform();
    if (platform != null) {
      settings.put("spring.main.cloud-platform", platform.name());
    }
    StandardEnvironment environment = new StandardEnvironment();
    Map<String, Object> visible = VaultVariables.others(variables);
    environment
        .getPropertySources()
        .replace(VARIABLES, new SystemEnvironmentPropertySource(VARIABLES, visible));
    environment.getPropertySources().addFirst(new MapPropertySource("project", settings));
    FilteredResources files = new FilteredResources(classPath, classPath.classes());
    DefaultBootstrapContext bootstrap = new DefaultBootstrapContext();
    bootstrap.register(FilteredResources.class, InstanceSupplier.of(files));
    try {
      ConfigDataEnvironmentPostProcessor.applyTo(environment, files, bootstrap, List.of());
    } catch (RuntimeException | StackOverflowError ex) {
      throw ConfigurationErrors.explain(ex, files.lastRead());
    }
    limitConfigTrees(environment);
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("paths", paths(environment, classPath)));
    Map<String, Object> standIns = new MissingProviders(classPath).standIns(environment);
    environment.getPropertySources().addFirst(new MapPropertySource("standIns", standIns));
    ConfigurationPropertySources.attach(environment);
    return environment;
  }

  private void limitConfigTrees(ConfigurableEnvironment environment) throws IOException {
    TokenFiles tokens = new TokenFiles(variables);
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof ConfigTreePropertySource tree) {
        environment
            .getPropertySources()
            .replace(tree.getName(), LimitedConfigTree.of(tree, tokens));
      }
    }
  }

  /** The application runs in its directory, and the command may not. */
  private Map<String, Object> paths(
      ConfigurableEnvironment environment, ApplicationResources classPath) {
    Map<String, Object> paths = new HashMap<>();
    for (ConfigurationProperty each : Environments.below("latchkey", environment)) {
      String name = each.getName().toString();
      if (name.matches("latchkey\\.(?:directory\\.root|vault\\..*file)")
          && !Environments.isOfUser(each)) {
        String path = Environments.text(each, environment);
        if (path.matches("[^/\\\\:$][^:$]*") && Files.exists(directory.resolve(path))) {
          paths.put(name, directory.resolve(path).toString());
        }
      }
    }
    for (ConfigurationProperty each : Environments.below("spring.ssl.bundle", environment)) {
      String name = each.getName().toString();
      if (name.matches(".*\\.(?:certificate|private-?key|location)")) {
        inProject(Environments.text(each, environment), Environments.isOfUser(each), classPath)
            .ifPresent(file -> paths.put(name, "file:" + file));
      }
    }
    EffectiveProperty.find(SealedSettings.KEY_FILE, environment)
        .filter(each -> !Environments.isOfUser(each))
        .map(each -> Environments.text(each, environment))
        .filter(path -> !MasterKeyText.mayBeIn(path)) // which is refused when keys are read
        .ifPresent(path -> paths.put(SealedSettings.KEY_FILE, ifItExists(path)));
    return paths;
  }

  /** The project names the master key's file on its servers, which other machines do not have. */
  private String ifItExists(String keyFile) {
    Path file = UserPaths.in(directory, keyFile);
    return Files.isRegularFile(file) ? file.toString() : "";
  }

  /** The file of a location that the application finds on its class path or in its directory. */
  private Optional<Path> inProject(
      String location, boolean isOfUser, ApplicationResources classPath) {
    boolean isResource = location.startsWith("classpath:");
    return Optional.of(location.replaceFirst("^(?:classpath:/?|file:)", ""))
        .filter(each -> !isOfUser || isResource)
        .filter(each -> each.matches("[^/\\\\:$\\n][^:$\\n]*"))
        .map(each -> isResource ? classPath.file(each) : directory.resolve(each))
        .filter(Files::isRegularFile);
  }

  /** The variables can contain secrets. */
  @Override
  public String toString() {
    return "Configuration in " + directory;
  }
}
