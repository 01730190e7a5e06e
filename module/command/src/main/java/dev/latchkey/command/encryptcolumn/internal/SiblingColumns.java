package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Environments;
import dev.latchkey.command.internal.KeysetPlace;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.SecretStore;
import dev.latchkey.command.internal.Sibling;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.ProjectFiles;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.internal.Printable;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.sealed.internal.SealedFile;
import dev.latchkey.sealed.internal.SealedSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Finds the other applications of a build that map an encrypted column with other keys. Only their
 * deployments show whether they use the same database, so the results are warnings.
 */
public record SiblingColumns(Project project, ConfigurableEnvironment own, Sibling sibling) {

  private static final String KEYSETS = "latchkey.keysets.";

  /** One warning for each such application. */
  public static List<String> warnings(Project project) {
    List<Sibling> siblings = Sibling.of(project);
    if (siblings.isEmpty()) {
      return List.of();
    }
    ConfigurableEnvironment own = project.environment();
    Stream<SiblingColumns> pairs =
        siblings.stream().map(it -> new SiblingColumns(project, own, it));
    Function<SiblingColumns, Optional<String>> warning;
    try {
      Map<String, List<String>> columns = keysetsOfColumns(project.build(), own);
      boolean lacksClasses = lacksEntities(project.build());
      if (columns.isEmpty() && !lacksClasses) {
        return List.of();
      }
      warning = it -> it.warning(new TreeMap<>(columns), lacksClasses);
    } catch (IOException | UncheckedIOException | LatchkeyException ex) {
      warning = it -> it.notCompared(String.valueOf(ex.getMessage()));
    }
    return pairs.map(warning).flatMap(Optional::stream).map(Printable::text).toList();
  }

  private Optional<String> warning(Map<String, List<String>> columns, boolean lacksClasses) {
    try {
      Map<String, List<String>> others = keysetsOfColumns(sibling.build(), own);
      columns.keySet().retainAll(others.keySet());
      if (columns.isEmpty()) {
        return (lacksClasses && !others.isEmpty()) || lacksEntities(sibling.build())
            ? notCompared("a module with @Encrypted has no classes. Compile the whole build")
            : Optional.empty();
      }
      return sibling
          .ask(other -> describe(columns, others, other))
          .orElseGet(() -> notCompared("the configuration cannot be read. Run `check` there"));
    } catch (IOException | UncheckedIOException | LatchkeyException ex) {
      return notCompared(String.valueOf(ex.getMessage()));
    }
  }

  private static Stream<Path> modules(Build application) {
    return Stream.concat(Stream.of(application.directory()), application.runtimeModules().stream());
  }

  /** Whether an application has encrypted attributes in a module that is not compiled. */
  private static boolean lacksEntities(Build application) {
    List<TextFile> sources = new ArrayList<>();
    modules(application)
        .filter(each -> EncryptedAttributes.buildOutput(each).isEmpty())
        .map(each -> each.resolve("src/main"))
        .filter(Files::isDirectory)
        .forEach(
            each ->
                ProjectFiles.below(each, path -> false)
                    .read(name -> FileKind.of(name) == FileKind.SOURCE, sources::add));
    return sources.stream().anyMatch(each -> each.text().contains("latchkey.fields.annotation"));
  }

  private Optional<String> notCompared(String reason) {
    return Optional.of("the keys of %s were not compared: %s.".formatted(sibling, reason));
  }

  private Optional<String> describe(
      Map<String, List<String>> columns,
      Map<String, List<String>> others,
      ConfigurableEnvironment other) {
    Map<String, String> reasons = new TreeMap<>();
    columns.forEach(
        (column, keysets) ->
            (keysets.equals(others.get(column))
                    ? keysets.stream().flatMap(each -> difference(each, other).stream()).findFirst()
                    : Optional.of("another keyset"))
                .ifPresent(reason -> reasons.put(column, reason)));
    return reasons.values().stream()
        .distinct()
        .reduce((first, second) -> first + "; " + second)
        .map(
            reason ->
                "%s maps %s without the same keys (%s). If both use one database, share the keys before you deploy: see %s."
                    .formatted(
                        sibling, String.join(", ", reasons.keySet()), reason, Sibling.MANUAL));
  }

  /** Leaves out the values, since an address can contain a password. */
  private Optional<String> difference(String keyset, ConfigurableEnvironment other) {
    if (!owner(keyset, own).equals(owner(keyset, other))) {
      return Optional.of("another owner");
    }
    Map<String, String> place = KeysetPlace.of(own);
    Map<String, String> otherPlace = KeysetPlace.of(other);
    if (!place.equals(otherPlace)) {
      return place.keySet().stream()
          .filter(each -> !Objects.equals(place.get(each), otherPlace.get(each)))
          .findFirst()
          .map("another "::concat);
    }
    if ("file".equals(place.get(StoreChoice.STORE))) {
      return Optional.of("an embedded store serves one application");
    }
    if (text(keyset, "template", own).isEmpty() != text(keyset, "template", other).isEmpty()) {
      return Optional.of("only one declares " + KEYSETS + keyset);
    }
    // a reader keeps its own master key, and gets the owner's in addition
    boolean hasReader =
        Stream.of(own, other).anyMatch(it -> text(keyset, "access", it).equalsIgnoreCase("read"));
    return hasReader
            || !place.containsValue(SealedSettings.KMS)
            || !SecretStore.sealed.isNamedIn(own)
        ? Optional.empty()
        : sibling
            .sealedFile()
            .filter(it -> !it.keyId().equals(SealedFile.read(project.sealed(own).file()).keyId()))
            .map(it -> "another master key");
  }

  private static String owner(String keyset, ConfigurableEnvironment environment) {
    String owner = text(keyset, "owner", Environments.onlyFiles(environment));
    return owner.isEmpty() ? Sibling.ownerIn(environment) : owner;
  }

  private static String text(String keyset, String property, ConfigurableEnvironment environment) {
    return Environments.text(KEYSETS + keyset + "." + property, environment);
  }

  /**
   * The keysets of each column and of its index. One entity gives both applications the same names.
   */
  private static Map<String, List<String>> keysetsOfColumns(
      Build application, ConfigurableEnvironment own) throws IOException {
    List<Path> classes =
        modules(application)
            .flatMap(each -> EncryptedAttributes.buildOutput(each).stream())
            .toList();
    Map<String, List<String>> columns = new TreeMap<>();
    for (AttributeDescription each : EncryptedAttributes.in(classes, own, Reach.EMBEDDED)) {
      AttributeDescription.Index index = each.index();
      columns.put(
          each.toString(),
          index == null ? List.of(each.keyset()) : List.of(each.keyset(), index.keyset()));
    }
    return columns;
  }
}
