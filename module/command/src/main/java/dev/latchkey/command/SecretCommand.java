package dev.latchkey.command;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.ImportedPaths;
import dev.latchkey.command.internal.InvalidArgumentException;
import dev.latchkey.command.internal.OperatorStore;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.SealedSecrets;
import dev.latchkey.command.internal.SecretStore;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.SecretFields;
import dev.latchkey.store.Backend;
import dev.latchkey.store.Connection;
import java.io.IOException;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Every write is a check-and-set: a value that another process writes meanwhile is never lost. */
@Command(
    name = "secret",
    description = "Reads and writes secrets in Vault, a sealed file or the embedded store.",
    synopsisSubcommandLabel = "COMMAND")
final class SecretCommand {

  private static final String PATH = "Mount and path, such as secret/orders-db.";
  private static final String STORE = "vault, sealed or file (the embedded store).";
  private static final String CONFIGURED = STORE + " Default: as configured.";
  private static final String REPLACE = "Replaces values that exist.";
  private static final String MISSING =
      "Prompts for each secret that the profiles lack, instead of PATH and FIELD.";
  private static final String KEY_FILE = "New file for the key, outside the project.";

  @Command(description = "Creates a master key, and an empty sealed file for it.")
  void keygen(
      @Mixin Console console,
      @Mixin Project project,
      @Option(names = "--key-file", required = true, paramLabel = "FILE", description = KEY_FILE)
          String keyFile)
      throws IOException {
    new NewMasterKey(project, console, keyFile).create();
  }

  @Command(
      description = "Creates a master key, and seals all values for it. Needs the current key.")
  void rekey(
      @Mixin Console console,
      @Mixin Project project,
      @Option(names = "--key-file", required = true, paramLabel = "FILE", description = KEY_FILE)
          String keyFile)
      throws IOException {
    new NewMasterKey(project, console, keyFile).replace();
  }

  @Command(description = "Writes fields of a secret, and prompts for their values.")
  int put(
      @Mixin Console console,
      @Mixin Project project,
      @Option(names = "--store", description = CONFIGURED) @Nullable SecretStore store,
      @Option(names = "--replace", description = REPLACE) boolean replace,
      @Option(names = "--missing", description = MISSING) boolean missing,
      @Parameters(index = "0", arity = "0..1", paramLabel = "PATH", description = PATH)
          @Nullable String path,
      @Parameters(index = "1..*", arity = "0..*", paramLabel = "FIELD")
          @Nullable List<String> fields) {
    if (missing) {
      if (path != null || replace) {
        throw new InvalidArgumentException(
            "--missing cannot be combined with a path or with --replace",
            "It finds the paths in the configuration, and replaces nothing. Remove one of the arguments.");
      }
      return new MissingSecrets(project, console, store).put();
    }
    if (path == null || fields == null) {
      throw new InvalidArgumentException(
          "secret put needs a PATH and a FIELD, or --missing",
          "Name both, as in `secret/orders-db password`. To type each secret that the application lacks, run `%s`."
              .formatted(project.advice().command("secret", "put", "--missing")));
    }
    SecretReference reference = SecretReference.parsePath(SecretReference.VAULT + "@" + path);
    SecretStore chosen = store != null ? store : project.secretStore(project.environment());
    for (String field : fields) {
      if (field.contains("=") && !isKnown(reference.at(field), project, chosen, console)) {
        throw valueAsArgument(field);
      }
    }
    Map<String, Object> values = new LinkedHashMap<>();
    Iterator<String> typed = console.prompt(fields).iterator();
    fields.forEach(field -> values.put(field, typed.next()));
    try (OperatorStore target = open(console, project, chosen, true)) {
      Optional<SecretValue> held = target.secrets().readNewest(reference.path());
      console.line(
          "%s: %s",
          reference.path(), add(project, target, reference.path(), held, values, replace));
    }
    for (String field : fields) {
      console.line("  ${%s}", reference.at(field));
    }
    return 0;
  }

  /** Adds typed values to those that the path holds, and returns what it has done. */
  static String add(
      Project project,
      OperatorStore target,
      String path,
      Optional<SecretValue> held,
      Map<String, Object> typed,
      boolean replace) {
    Map<String, Object> values = new LinkedHashMap<>(typed);
    held.ifPresent(it -> values.putAll(inOtherSpellings(typed, it, path, project)));
    return write(target.secrets(), path, held, values, replace);
  }

  /** Returns the new values for those stored fields that an import binds to the same property. */
  private static Map<String, Object> inOtherSpellings(
      Map<String, ?> values, SecretValue held, String path, Project project) {
    Map<String, Object> others = new TreeMap<>();
    Stream.concat(held.fields().stream(), held.texts().keySet().stream())
        .filter(name -> !values.containsKey(name))
        .forEach(
            name ->
                values.keySet().stream()
                    .filter(field -> property(field).equals(property(name)))
                    .forEach(field -> others.put(name, values.get(field))));
    return others.isEmpty() || ImportedPaths.of(project, List.of()).contains(path)
        ? others
        : Map.of();
  }

  /** Spring Boot ignores case, dashes and underscores, and takes brackets for dots. */
  private static String property(String field) {
    return field.toLowerCase(Locale.ROOT).replaceAll("[-_\\]]", "").replace('[', '.');
  }

  /** Returns whether a field exists, or the configuration refers to it. Creates no store. */
  private static boolean isKnown(
      SecretReference field, Project project, SecretStore store, Console console) {
    try (OperatorStore source = project.open(store.name(), false, console::note)) {
      if (source
          .secrets()
          .readNewest(field.path())
          .filter(it -> it.has(requireNonNull(field.field())))
          .isPresent()) {
        return true;
      }
    } catch (LatchkeyException ex) {
      console.note("Could not look for a field of that name: " + ex.getMessage());
    }
    return ConfiguredReferences.in(project.environment()).lookups().stream()
        .anyMatch(it -> it.withoutOptions().equals(field));
  }

  /** Before the padding of Base64, the whole argument may be a secret. */
  private static LatchkeyException valueAsArgument(String argument) {
    String name = argument.matches("[^=]*=+") ? "" : argument.substring(0, argument.indexOf('='));
    return new InvalidArgumentException(
        "The argument %s=... would become the name of a field, and names are not kept secret"
            .formatted(name.isEmpty() ? "..." : name),
        "Pass only the name, and type the value at the prompt, or pipe it to standard input. Nothing"
            + " was written, but the history of your shell may now have the value.");
  }

  @Command(description = "Shows the fields of a secret.")
  void get(
      @Mixin Console console,
      @Mixin Project project,
      @Option(names = "--store", description = CONFIGURED) @Nullable SecretStore store,
      @Option(names = "--reveal", description = "Shows the values.") boolean reveal,
      @Parameters(paramLabel = "PATH", description = PATH) String path) {
    try (OperatorStore source = open(console, project, store, false)) {
      SecretValue secret = source.call(backend -> read(backend, path, reveal, project));
      secret
          .values()
          .forEach(
              (field, value) ->
                  console.print("%s: %s%n".formatted(field, reveal ? value : "******")));
      if (!reveal) {
        secret.lease().ifPresent(source.secrets()::revoke);
      }
    }
  }

  @Command(description = "Lists the paths of secrets.")
  void list(
      @Mixin Console console,
      @Mixin Project project,
      @Option(names = "--store", description = CONFIGURED) @Nullable SecretStore store,
      @Parameters(arity = "0..1", paramLabel = "PATH", defaultValue = "", description = PATH)
          String path) {
    try (OperatorStore source = open(console, project, store, false)) {
      paths(source, path).forEach(each -> console.line("%s", each));
    }
  }

  @Command(description = "Copies secrets from one store to another.")
  int copy(
      @Mixin Console console,
      @Mixin Project project,
      @Option(names = "--from", required = true, description = STORE) SecretStore from,
      @Option(names = "--to", required = true, description = STORE) SecretStore to,
      @Option(names = "--replace", description = REPLACE) boolean replace,
      @Parameters(arity = "0..*", paramLabel = "PATH", description = "Default: all secrets.")
          @Nullable List<String> paths) {
    if (from == SecretStore.sealed) { // before the other store is created
      project.sealed(project.environment()).open(project.advice()).requireKey();
    }
    int failed = 0;
    try (OperatorStore source = open(console, project, from, false);
        OperatorStore target = open(console, project, to, true)) {
      for (String path : paths == null ? paths(source, "") : paths) {
        try {
          SecretValue secret = source.call(backend -> read(backend, path, true, project));
          Map<String, ? extends @Nullable Object> fields =
              to == SecretStore.sealed ? secret.texts() : secret.values();
          Optional<SecretValue> held = target.secrets().readNewest(path);
          console.line("%s: %s", path, write(target.secrets(), path, held, fields, replace));
          held.ifPresent(it -> warnOfSpellings(console, project, to, path, secret, it));
        } catch (LatchkeyException ex) {
          failed = 1;
          console.line("%s: not copied: %s", path, ex.getMessage() + ". " + ex.action());
        }
      }
    }
    return failed;
  }

  /** A copy skips no field, since a reference finds a field only in its own spelling. */
  private static void warnOfSpellings(
      Console console,
      Project project,
      SecretStore to,
      String path,
      SecretValue copied,
      SecretValue held) {
    SecretFields stored = new SecretFields(held.values());
    inOtherSpellings(copied.texts(), held, path, project)
        .forEach(
            (field, value) -> {
              if (stored.differs(field, value)) {
                console.note(
                    "Warning: the application imports %s, where a copied field can hide %s, which has another value. To give both spellings one value, run `%s`."
                        .formatted(
                            path,
                            field,
                            project
                                .advice()
                                .command(
                                    "secret",
                                    "put",
                                    path,
                                    field,
                                    "--replace",
                                    "--store",
                                    to.name())));
              }
            });
  }

  private static OperatorStore open(
      Console console, Project project, @Nullable SecretStore store, boolean create) {
    String type = store == null ? null : store.name();
    OperatorStore opened = project.open(type, create, console::note);
    console.note("Store: " + project.describe(type, project.environment()));
    return opened;
  }

  private static List<String> paths(OperatorStore store, String below) {
    return store.call(
        backend ->
            backend.connections().all().stream()
                .map((Connection each) -> each.list(below))
                .flatMap(List::stream)
                .toList());
  }

  private static SecretValue read(Backend backend, String path, boolean reveal, Project project) {
    SecretSource source = backend.secrets();
    String type = source instanceof SealedSecrets ? SecretStore.sealed.name() : backend.type();
    String mount = path.replaceFirst("/.*", "");
    Optional<SecretValue> found =
        !reveal && source instanceof SealedSecrets file
            ? file.readMasked(path, null)
            : source.read(path, null);
    return found.orElseThrow(
        () ->
            new LatchkeyException(
                "%s has no secret at %s".formatted(source.description(), path),
                "`%s` lists the paths."
                    .formatted(
                        project.advice().command("secret", "list", mount, "--store", type))));
  }

  /** Adds fields to those that the path has. */
  private static String write(
      SecretSource target,
      String path,
      Optional<SecretValue> held,
      Map<String, ? extends @Nullable Object> fields,
      boolean replace) {
    Map<String, @Nullable Object> stored = held.map(SecretValue::values).orElse(Map.of());
    SecretFields all = new SecretFields(stored);
    List<String> different =
        fields.keySet().stream().filter(each -> all.differs(each, fields.get(each))).toList();
    if (!different.isEmpty() && !replace) {
      boolean isUnreadable = stored.get(different.get(0)) instanceof LatchkeyException;
      throw new LatchkeyException(
          "%s already has %s value of %s"
              .formatted(path, isUnreadable ? "a" : "another", String.join(", ", different)),
          "To replace it, add --replace.");
    }
    fields.forEach(all::replace);
    if (!all.hasChanged()) {
      return "unchanged";
    }
    target.write(path, new TreeMap<>(all.values()), held.map(SecretValue::version).orElse(0L));
    return "wrote " + String.join(", ", fields.keySet());
  }
}
