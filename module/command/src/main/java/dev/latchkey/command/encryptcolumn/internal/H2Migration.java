package dev.latchkey.command.encryptcolumn.internal;

import static dev.latchkey.command.encryptcolumn.internal.LocationsSetting.PROPERTY;
import static dev.latchkey.command.encryptcolumn.internal.NewMigration.VERSIONED;
import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.encryptcolumn.internal.FlywayLocations.Layout;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.fields.internal.rollout.MigrationFile;
import dev.latchkey.fields.internal.rollout.MigrationFile.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Saves a migration together with its counterpart for H2, so that each database runs only its own.
 * Flyway needs two directories for that, and Liquibase two changesets.
 *
 * @param writesProperties whether to give Flyway the new location, instead of printing it
 */
record H2Migration(
    Project project,
    ConfigurableEnvironment environment,
    Console console,
    boolean writesProperties,
    Changes changes) {

  /** Saves the files, and says where they are. */
  void save(MigrationFile migration, Path file) throws IOException {
    Build libraries = project.build();
    Tool tool = NewMigration.toolFor(file, libraries);
    if (tool == Tool.FLYWAY || (tool == Tool.ANY && isAmongMigrations(file))) {
      saveForFlyway(migration, file, vendor(libraries));
    } else if (libraries.hasInAnyScope("liquibase") || shown(file).contains("changelog")) {
      NewMigration.save(migration.filesForBoth(file, tool), changes);
      console.line("%nSaved to %s: %s", shown(file), migration.purpose());
      console.line(
          "The file has a second changeset for H2. Liquibase runs only the one for its database.");
    } else {
      Path ofH2 =
          file.resolveSibling(
              String.valueOf(file.getFileName()).replaceFirst("(\\.sql)?$", "-h2.sql"));
      saveBoth(migration, tool, file, ofH2);
      console.line(
          "Run the second file after H2's schema, for example at the end of its schema.sql.");
    }
  }

  /** Returns whether a file has a name for Flyway, in a directory that exists. */
  private static boolean isAmongMigrations(Path file) {
    return String.valueOf(file.getFileName()).matches(VERSIONED)
        && Files.isDirectory(requireNonNull(file.getParent()));
  }

  private void saveBoth(MigrationFile migration, Tool tool, Path file, Path ofH2)
      throws IOException {
    requireNew(Stream.of(file, ofH2).filter(Files::exists).findFirst());
    NewMigration.save(migration.files(file, tool), changes);
    NewMigration.save(migration.filesForH2(ofH2, tool), changes);
    console.line("%nSaved to %s: %s", shown(file), migration.purpose());
    console.line("Saved to %s: the same migration for H2.", shown(ofH2));
  }

  private void saveForFlyway(MigrationFile migration, Path file, String vendor) throws IOException {
    List<LocationsSetting> settings = LocationsSetting.in(project.directory());
    List<String> own =
        Binder.get(environment)
            .bind(PROPERTY, Bindable.listOf(String.class))
            .orElseGet(() -> List.of(FlywayLocations.DEFAULT));
    List<String> all =
        Stream.concat(own.stream(), settings.stream().flatMap(it -> it.locations().stream()))
            .toList();
    FlywayLocations locations = new FlywayLocations(project.directory(), file, own, all);
    Layout layout = locations.layout(vendor);
    Stream<Path> chosen = Stream.of(file, layout.file(), layout.ofH2()).map(Path::getParent);
    for (Path directory : Stream.concat(locations.scanned(vendor), chosen).toList()) {
      requireNew(withVersionOf(file, directory));
    }
    saveBoth(migration, Tool.FLYWAY, layout.file(), layout.ofH2());

    String location = layout.location();
    if (location != null) {
      addLocation(location, settings, locations);
      console.line("%nUnless Spring Boot configures Flyway, add its database's location:%n");
      for (String each : List.of(vendor, "h2")) {
        console.line("    filesystem:%s", shown(locations.path(location, each)).replace('\\', '/'));
      }
    }
  }

  /** The name that Spring Boot gives the application's database, which follows from its driver. */
  private String vendor(Build libraries) throws IOException {
    String vendor =
        PoolSetting.URL.in(environment).orElse("").replaceFirst("(?s)^jdbc:(\\w+):.*", "$1");
    if (vendor.equals("h2")) {
      throw new LatchkeyException(
          "--with-h2 needs the database of a server, but spring.datasource.url names H2",
          "Nothing was saved. Name the profile of that server with --profiles.");
    }
    // the command may have been given another URL, since it lacks MySQL's driver
    return vendor.equals("mariadb")
            && libraries.hasInAnyScope("mysql-connector")
            && !libraries.hasInAnyScope("mariadb-java-client")
        ? "mysql"
        : vendor;
  }

  /** In another directory, a file of the same version would be saved, and then stop Flyway. */
  private static Optional<Path> withVersionOf(Path file, Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return Optional.empty();
    }
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(each -> version(each).equals(version(file))).findFirst();
    }
  }

  private static String version(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.matches(VERSIONED) ? name.substring(0, name.indexOf("__")) : name;
  }

  private void requireNew(Optional<Path> existing) {
    if (existing.isPresent()) {
      throw new LatchkeyException(
          "%s already exists".formatted(shown(existing.get())),
          "Nothing was saved. Name a new file, with the next version. A migration that has run must not change.");
    }
  }

  /** Each list replaces the others, so all of them need the location. */
  private void addLocation(String location, List<LocationsSetting> settings, FlywayLocations known)
      throws IOException {
    List<LocationsSetting> lacking = new ArrayList<>(settings);
    lacking.removeIf(each -> known.contains(each.locations(), location));
    Collections.reverse(lacking);
    for (LocationsSetting each : lacking) {
      if (writesProperties && each.append(location, changes)) {
        console.line("Added %s to %s in %s.", location, PROPERTY, each.file());
      } else {
        console.line(
            "%nFlyway needs the new directories. Change %s to:%n%n    %s=%s,%s",
            each, PROPERTY, String.join(",", each.locations()), location);
      }
    }
    PropertySource<?> variables =
        environment
            .getPropertySources()
            .get(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
    if (variables != null
        && variables.containsProperty(PROPERTY)
        && !known.contains(known.own(), location)) {
      console.line("Add %s to the variable SPRING_FLYWAY_LOCATIONS of each deployment.", location);
    }
    MissingProperties missing =
        new MissingProperties(
            Map.of(PROPERTY, FlywayLocations.DEFAULT + "," + location), console, changes);
    if (settings.stream().noneMatch(this::isForAllProfiles)) {
      missing.handle(project, writesProperties);
    } else {
      missing.handleForTests(project, writesProperties);
    }
  }

  private boolean isForAllProfiles(LocationsSetting setting) {
    return !setting.isConditional()
        && project
            .configurationNames()
            .contains(
                setting
                    .file()
                    .name()
                    .replaceAll("^(?:src/main/resources/)?(?:config/)?|\\.\\w+$", ""));
  }

  private String shown(Path file) {
    return (file.startsWith(project.directory()) ? project.directory().relativize(file) : file)
        .toString();
  }
}
