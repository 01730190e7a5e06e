package dev.latchkey.command.init.internal;

import static dev.latchkey.command.init.internal.Profile.NAME;
import static dev.latchkey.command.init.internal.Profile.OWNER;
import static dev.latchkey.property.internal.InMemory.SAME_KEYS;
import static dev.latchkey.property.internal.StoreChoice.STORE;

import dev.latchkey.command.internal.ImportedProfiles;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.SecretStore;
import dev.latchkey.command.internal.Selection;
import dev.latchkey.command.internal.edit.NewProperties;
import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.ProjectFiles;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.yaml.snakeyaml.error.YAMLException;

/** Gives development and tests a store, unless they have one. */
record LocalStores(Project project, Profile deployed) {

  private static final String MEMORY = "memory";

  private static final Pattern NAMES_STORE =
      Pattern.compile(
          "latchkey\\.(?:store\\.(?!memory\\.)|vault\\.|sealed)|VaultContainer|openbao/|hashicorp/vault");

  /**
   * Returns warnings. Tests come first, since a repeated run would take the store of development
   * for theirs.
   */
  List<String> addTo(NewProperties properties) throws IOException {
    Optional<Profile> withoutStore = development().filter(each -> !each.namesStore());
    Optional<String> obstacle = withoutStore.flatMap(this::obstacle);
    Optional<Profile> development = withoutStore.filter(each -> obstacle.isEmpty());
    List<String> warnings =
        addForTests(
            properties,
            List.of(deployed.name(), development.map(Profile::name).orElse("")),
            withoutStore.map(Profile::name).orElse(""));
    if (development.isPresent()) {
      Profile profile = development.get();
      properties.add(profile.name(), STORE, "file");
      if (!profile.has(OWNER) && !profile.text(NAME).matches("[\\w-]*|.*\\$\\{.*")) {
        properties.add(profile.name(), OWNER, profile.application(project.directory()));
      }
    }
    if (obstacle.isPresent()) {
      String name = withoutStore.orElseThrow().name();
      NewProperties.Place place = properties.place(name);
      warnings.add(
          0,
          """
          the profile %s gets no store, since %s. If only developers start that profile,
          and the application asks them for a store, add this line to %s:

              %s
          """
              .formatted(name, obstacle.get(), place, place.line(STORE, "file")));
    }
    return warnings;
  }

  /**
   * Lists the profiles that stay without a store. Only the user knows which of them are servers.
   * The members of a group with a store are left out, since their lines would take precedence.
   */
  List<String> describeOthers(NewProperties properties) throws IOException {
    List<String> served =
        Stream.concat(Stream.of(deployed), development().stream()).map(Profile::name).toList();
    List<Profile> profiles =
        allProfiles().stream().flatMap(each -> Profile.ifReadable(project, each).stream()).toList();
    List<Profile> withStore =
        profiles.stream()
            .filter(each -> each.namesStore() || served.stream().anyMatch(each::activates))
            .toList();
    StringBuilder lines = new StringBuilder();
    for (Profile each : profiles) {
      if (withStore.stream().noneMatch(other -> other.activates(each.name()))) {
        NewProperties.Place place = properties.place(each.name());
        lines.append(
            "    %s: if it is a server's, run `%s`; if developers start it, add %s to %s\n"
                .formatted(
                    each.name(),
                    project
                        .advice()
                        .with(new Selection(List.of(each.name()), null))
                        .command("init"),
                    place.line(STORE, "file"),
                    place));
      }
    }
    return lines.isEmpty()
        ? List.of()
        : List.of(
            """
            These profiles have no store, which they need once the application has a keyset. Change nothing for
            a profile that only tests use, or that is only active together with a profile that has a store.

            """
                + lines);
  }

  private Set<String> allProfiles() {
    Set<String> names = new TreeSet<>(Profile.namesIn(project));
    names.removeIf(each -> !new ImportedProfiles(project).toActivate(each).contains(each));
    names.addAll(activeByDefault());
    names.addAll(groups());
    names.remove("default");
    return names;
  }

  private Set<String> groups() {
    return Binder.get(deployed.shared())
        .bind("spring.profiles.group", Bindable.mapOf(String.class, String[].class))
        .orElseGet(Map::of)
        .keySet();
  }

  /** Returns why a line in the development profile could change the store of a server. */
  private Optional<String> obstacle(Profile development) {
    if (mayHaveStore(development)) {
      return Optional.of("a variable may name one");
    }
    return Profile.namesIn(project).stream()
        .filter(each -> exists(development.name()) && !each.equals(deployed.name()))
        .flatMap(each -> Profile.ifReadable(project, each).stream())
        .filter(each -> each.namesServerStore() && !each.owns(STORE))
        .map(each -> "it would replace the store of %s if both are active".formatted(each.name()))
        .findFirst();
  }

  /** A line would take precedence over the Vault that a variable names, here or on a server. */
  private boolean mayHaveStore(Profile profile) {
    return SecretStore.vault.isNamedIn(
            project.environment(new Selection(List.of(profile.name()), null)))
        || (exists(profile.name())
            && EffectiveProperty.existsBelow("latchkey", profile.environment()));
  }

  private boolean exists(String profile) {
    return Profile.namesIn(project).contains(profile)
        || activeByDefault().contains(profile)
        || groups().contains(profile);
  }

  private Optional<Profile> development() {
    return Stream.concat(
            ProcessKind.DEVELOPER_PROFILES.stream().filter(this::exists), Stream.of("dev", "local"))
        .filter(each -> !deployed.activates(each))
        .findFirst()
        .flatMap(each -> Profile.ifReadable(project, each));
  }

  private List<String> activeByDefault() {
    return Stream.of("spring.profiles.active", "spring.profiles.default")
        .map(
            each ->
                Binder.get(deployed.shared())
                    .bind(each, Bindable.listOf(String.class))
                    .orElseGet(List::of))
        .flatMap(List::stream)
        .filter(each -> each.matches("[\\w.-]+"))
        .distinct()
        .toList();
  }

  /**
   * Returns warnings with the lines that only the user can decide to add.
   *
   * @param changed the profiles that get a store, which would take precedence in tests that have
   *     them active
   * @param development the profile that gets a store now, or perhaps from the user
   */
  private List<String> addForTests(
      NewProperties properties, List<String> changed, String development) throws IOException {
    List<TextFile> tests = testFiles();
    List<String> warnings = new ArrayList<>();
    if (tests.stream().anyMatch(LocalStores::namesOtherStore)) {
      return warnings;
    }
    if (!hasMemory(tests, "")) {
      if (testsInheritStore()) {
        if (testsUseEmbeddedStore()) {
          warnings.add(offerMemory(properties, List.of(deployed.name(), development)));
        }
        return warnings;
      }
      properties.addForTests(null, STORE, MEMORY);
      if (tests.stream()
          .flatMap(LocalStores::settings)
          .noneMatch(it -> it.name().equals(SAME_KEYS))) {
        properties.addForTests(null, SAME_KEYS, "true");
      }
    }
    for (String each : activeByDefault()) {
      boolean getsType = each.equals(deployed.name()) && !deployed.owns(STORE);
      if ((namesStore(each) && !getsType) || hasMemory(tests, "-" + each)) {
        continue;
      }
      if (changed.contains(each)) {
        properties.addForTests(each, STORE, MEMORY);
      } else if (each.equals(development)) {
        warnings.add(
            "tests have the profile %s active too. If you give that profile a store, also add to %s"
                .formatted(each, linesForTests(properties.placeForTests(each))));
      }
    }
    return warnings;
  }

  /** The file of a profile outranks the main file of the tests, so it needs a counterpart there. */
  private String offerMemory(NewProperties properties, List<String> changed) throws IOException {
    NewProperties.Place place = properties.placeForTests(null);
    StringBuilder text =
        new StringBuilder(
            """
            tests keep using the embedded store, since they may need its secrets, such as the password of a
            local database. Other clones and CI do not have that store. To give tests keys in memory, and a random text
            for each missing secret, add to %s    %s
            """
                .formatted(linesForTests(place), place.line(SAME_KEYS, "true")));
    for (Profile each : profilesOfTests()) {
      if (each.owns(STORE) || changed.contains(each.name())) {
        text.append(
            "\nFor tests with the profile %s, also add to %s"
                .formatted(each.name(), linesForTests(properties.placeForTests(each.name()))));
      }
    }
    return text.toString();
  }

  private static String linesForTests(NewProperties.Place place) {
    return "%s:\n\n    %s\n".formatted(place, place.line(STORE, MEMORY));
  }

  /** Without any property, tests use the embedded store of the project. */
  private boolean testsInheritStore() {
    return Files.exists(project.embeddedStore(deployed.shared()))
        || profilesOfTests().stream().anyMatch(Profile::namesStore);
  }

  private boolean testsUseEmbeddedStore() {
    return profilesOfTests().stream()
        .noneMatch(it -> it.has(StoreChoice.VAULT) || !it.text(STORE).matches("(?i)|file"));
  }

  private List<Profile> profilesOfTests() {
    return Stream.concat(activeByDefault().stream(), Stream.of("default", "test"))
        .distinct()
        .flatMap(each -> Profile.ifReadable(project, each).stream())
        .toList();
  }

  private boolean namesStore(String profile) {
    return Profile.ifReadable(project, profile).filter(Profile::namesStore).isPresent();
  }

  private boolean hasMemory(List<TextFile> tests, String suffix) {
    return tests.stream()
        .filter(
            file ->
                project.configurationNames().stream()
                    .anyMatch(it -> file.name().contains("/" + it + suffix + ".")))
        .flatMap(LocalStores::settings)
        .anyMatch(each -> each.name().equals(STORE));
  }

  private static boolean namesOtherStore(TextFile file) {
    return file.kind() == FileKind.SOURCE
        ? NAMES_STORE.matcher(file.text()).find()
        : settings(file)
            .anyMatch(
                each -> NAMES_STORE.matcher(each.name()).find() && !each.value().equals(MEMORY));
  }

  private List<TextFile> testFiles() {
    Path tests = project.directory().resolve("src/test");
    List<TextFile> files = new ArrayList<>();
    if (Files.isDirectory(tests)) {
      ProjectFiles.below(tests, path -> false)
          .read(name -> name.matches(".*\\.(?:java|kt|groovy|properties|ya?ml)"), files::add);
    }
    return files;
  }

  private static Stream<Setting> settings(TextFile file) {
    try {
      return file.settings().stream();
    } catch (YAMLException ex) {
      return Stream.empty(); // test data, which Spring Boot cannot load either
    }
  }
}
