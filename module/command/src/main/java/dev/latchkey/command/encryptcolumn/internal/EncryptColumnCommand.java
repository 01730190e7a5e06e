package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.ConfiguredPolicies;
import dev.latchkey.command.encryptcolumn.internal.ColumnReport.Weight;
import dev.latchkey.command.encryptcolumn.internal.EncryptedAttributes.Attribute;
import dev.latchkey.command.encryptcolumn.internal.RowCounter.Counts;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.OperatorStore;
import dev.latchkey.command.internal.Project;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.value.internal.ColumnCiphers;
import dev.latchkey.fields.value.internal.PlaintextPolicy;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StorePolicies.Keyset;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "encrypt-column",
    description =
        "Reports what the columns of attributes annotated with @Encrypted need, and encrypts or"
            + " decrypts their rows.")
public final class EncryptColumnCommand implements Callable<Integer> {

  private static final List<String> OF_GRADLE =
      List.of("build/classes/java/main", "build/classes/kotlin/main", "build/resources/main");

  @Mixin private final Console console = new Console();

  @Mixin private final Project project = new Project();

  @Option(names = "--apply", description = "Rewrites the rows. By default, nothing is changed.")
  private boolean apply;

  @Option(
      names = "--classes",
      paramLabel = "DIRECTORY",
      description = "Compiled classes of the application. Default: the build's output.")
  private @Nullable String classes;

  @Option(
      names = "--username",
      description = "Database user, whose password is prompted for. Default: the application's.")
  private @Nullable String username;

  @Option(names = "--decrypt", description = "Decrypts the columns that are in Plaintext.WRITE.")
  private boolean decrypt;

  @Option(
      names = "--migration",
      paramLabel = "FILE",
      description = "Saves the statements that can run now to a new file, for example for Flyway.")
  private @Nullable Path migration;

  private final Steps steps = new Steps();
  private boolean hasWork;

  @Override
  public Integer call() throws IOException {
    project.requireApplication();
    ConfigurableEnvironment environment = project.environment();
    List<Attribute> attributes = attributes(environment);
    OperatorStore backend = open(environment);
    boolean isDone = true;
    try (backend) {
      new PropertyLookups(
              environment,
              backend == null
                  ? project.otherSources(environment)
                  : project.sources(environment, backend))
          .answerIn(environment);
      DataSource database = new ApplicationDatabase(project, console).open(environment, username);
      Map<String, Optional<ColumnCiphers>> keysets = new HashMap<>();
      PlaintextPolicy modes = modes(environment);
      for (Attribute each : attributes) {
        RowCounter stored = new RowCounter(each, database);
        Plaintext mode =
            modes.mode(each.table() + "." + each.column(), each.declaration().plaintext());
        if (decrypt && mode != Plaintext.WRITE) {
          console.line("%s: is in Plaintext.%s, so it is not decrypted.", each, mode);
        } else if (each.doubt() != null) {
          isDone = false;
          reportInDoubt(stored);
        } else {
          ColumnRun run =
              keysets
                  .computeIfAbsent(each.keyset(), name -> load(name, environment, backend))
                  .map(
                      ciphers ->
                          ColumnRun.of(
                              stored,
                              decrypt ? Plaintext.WRITE : Plaintext.ACCEPT,
                              ciphers,
                              environment))
                  .orElse(null);
          isDone &= decrypt ? decrypt(stored, run) : encrypt(stored, run, mode);
        }
      }
      if (decrypt && keysets.isEmpty() && isDone) {
        throw new LatchkeyException(
            "No column is in Plaintext.WRITE",
            "Deploy the attribute with plaintext = Plaintext.WRITE, so that no instance encrypts"
                + " it. Then run the command again.");
      }
    } catch (SQLException ex) {
      throw new LatchkeyException(
          "The database failed: " + ex.getMessage(),
          "Correct the cause and run the command again. Rows that were already rewritten"
              + " are not rolled back.",
          ex);
    }
    conclude(isDone);
    return isDone ? 0 : 1;
  }

  private void conclude(boolean isDone) throws IOException {
    if (!steps.isEmpty()) {
      console.line("%nThe steps, with their statements:%n");
      steps.lines().forEach(each -> console.line("  %s", each));
    }
    if (migration != null) {
      save(migration);
    }
    if (isDone && !apply && hasWork) {
      console.line(
          "%nNothing was changed. Once every instance %s plaintext, run:%n%n    %s",
          decrypt ? "writes" : "accepts", project.advice().with("--apply").again());
    }
  }

  private void save(Path file) throws IOException {
    List<String> lines = steps.due();
    if (lines.isEmpty()) {
      console.line("%nNo statement can run now, so %s was not created.", file);
      return;
    }
    Path target = project.directory().resolve(file).toAbsolutePath();
    try {
      Files.createDirectories(Objects.requireNonNull(target.getParent()));
      Files.write(target, lines, StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException ex) {
      throw new LatchkeyException(
          "%s already exists".formatted(ex.getFile()),
          "Name a new file. A migration that has run must not change.",
          ex);
    }
    console.line("%nSaved the statements that can run now to %s.", file);
  }

  /** A property can set the mode of a column. */
  private static PlaintextPolicy modes(ConfigurableEnvironment environment) {
    return new PlaintextPolicy(
        false,
        false,
        Binder.get(environment)
            .bind(PlaintextPolicy.MODES, Bindable.mapOf(String.class, Plaintext.class))
            .orElseGet(Map::of));
  }

  private List<Attribute> attributes(ConfigurableEnvironment environment) throws IOException {
    List<Path> directories = existing(List.of(classes == null ? "target/classes" : classes));
    if (directories.isEmpty() && classes == null) {
      directories = existing(OF_GRADLE);
    }
    List<Attribute> attributes = EncryptedAttributes.in(directories, environment);
    if (attributes.isEmpty()) {
      throw new LatchkeyException(
          "No attribute in %s is annotated with @Encrypted"
              .formatted(classes == null ? "target/classes or build/classes" : classes),
          "Annotate the attribute, and compile the project. If the entities are in another module,"
              + " name its classes with --classes.");
    }
    return attributes;
  }

  private List<Path> existing(List<String> directories) {
    return directories.stream().map(project.directory()::resolve).filter(Files::exists).toList();
  }

  /** Null if there is no store, and none is needed to count the rows. */
  private @Nullable OperatorStore open(ConfigurableEnvironment environment) {
    try {
      OperatorStore backend = project.openAsOperator(console::note);
      console.line("Store: %s", project.describeOpen(backend, environment));
      return backend;
    } catch (LatchkeyException ex) {
      if (apply
          || ConfiguredReferences.in(environment).lookups().stream()
              .anyMatch(each -> each.prefix().equals(SecretReference.VAULT))) {
        throw ex;
      }
      console.line(
          "Counting without keysets, which only --apply needs: %s",
          String.valueOf(ex.getMessage()));
      return null;
    }
  }

  /** The columns are altered before the application starts with its keyset, and creates it. */
  private Optional<ColumnCiphers> load(
      String keyset, ConfigurableEnvironment environment, @Nullable OperatorStore backend) {
    try {
      return Optional.ofNullable(backend)
          .map(
              logins ->
                  logins.call(
                      store ->
                          ciphers(
                              keyset,
                              ConfiguredPolicies.accessIn(environment, store.shared()).keysets(),
                              store)));
    } catch (LatchkeyException ex) {
      if (apply) {
        throw ex;
      }
      console.line(
          "Counting without keyset %s, which only --apply needs: %s",
          keyset, String.valueOf(ex.getMessage()));
      if (backend != null && backend.call(Backend::type).equals("vault")) {
        console.line(
            "  If the keyset is new, write the application's policy again before you deploy.");
      }
      return Optional.empty();
    }
  }

  private static ColumnCiphers ciphers(String name, List<Keyset> configured, Backend backend) {
    KeysetId id =
        configured.stream()
            .map(Keyset::id)
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(
                () ->
                    new LatchkeyException(
                        "There is no keyset '%s'".formatted(name),
                        "Add latchkey.keysets.%s.template=AES256_GCM.".formatted(name)));
    KeysetReading keys =
        new KeysetRepository(backend.keysets(), backend.keyEncryptionKeys())
            .load(id, null)
            .orElseThrow(
                () ->
                    new LatchkeyException(
                        "Keyset %s does not exist yet".formatted(id),
                        "Start the application once, which creates it."));
    KeysetRegistry registry = new KeysetRegistry(Map.of(name, PrimitiveFamily.AEAD));
    registry.publish(name, keys.snapshot());
    return ColumnCiphers.of(registry);
  }

  /** Reports what is certain about an attribute whose rows the command does not rewrite. */
  private void reportInDoubt(RowCounter stored) throws SQLException {
    Attribute attribute = stored.attribute();
    console.line(
        "%s: only the application knows %s.", attribute, String.valueOf(attribute.doubt()));
    if (!decrypt) {
      print(
          attribute.declaration().isLocated()
              ? ColumnReport.of(stored, StoredForm.MOST_OVERHEAD, steps)
              : ColumnReport.ofMethods(attribute));
    }
    console.line(
        "  Let it %s the rows: POST /actuator/rotation/%s {\"action\": %s}",
        decrypt ? "decrypt" : "encrypt",
        attribute.keyset(),
        decrypt ? "\"decrypt\", \"force\": true" : "\"reencrypt\"");
  }

  /**
   * False if something needs attention, or rows remain that cannot be encrypted.
   *
   * @param run null to only count and check
   */
  private boolean encrypt(RowCounter stored, @Nullable ColumnRun run, Plaintext mode)
      throws SQLException {
    ColumnReport report =
        ColumnReport.of(stored, run == null ? StoredForm.MOST_OVERHEAD : run.overhead(), steps);
    if (!report.isCountable()) {
      console.line("%s: contains large objects.", stored.attribute());
      print(report);
      return false;
    }
    Counts counts = count(stored, run);
    print(report);
    hasWork |= counts.plain() > 0;
    if (run == null || !apply) {
      return report.weight() == Weight.NOTE && counts.foreign() == 0;
    }
    if (report.weight() == Weight.BLOCKS || counts.plain() == 0) {
      return report.weight() != Weight.BLOCKS && counts.foreign() == 0;
    }
    if (mode == Plaintext.WRITE) {
      console.line(
          "  Nothing is encrypted in Plaintext.WRITE. Deploy with Plaintext.ACCEPT first.");
      return false;
    }
    return run.encrypt(counts, console);
  }

  /** False if rows remain that cannot be decrypted. */
  private boolean decrypt(RowCounter stored, @Nullable ColumnRun run) throws SQLException {
    Counts counts = count(stored, run);
    hasWork |= counts.encrypted() > 0;
    boolean isDecrypted =
        run == null || !apply || counts.encrypted() == 0 || run.decrypt(counts, console);
    return isDecrypted && counts.foreign() == 0;
  }

  private Counts count(RowCounter stored, @Nullable ColumnRun run) throws SQLException {
    Attribute attribute = stored.attribute();
    Counts counts = run == null ? stored.count() : run.count();
    console.line("%s: %s plain, %s encrypted", attribute, counts.plain(), counts.encrypted());
    if (counts.foreign() > 0) {
      console.line(
          "  %s more look encrypted, but with no key of keyset %s. Check that this store is the"
              + " application's.",
          counts.foreign(), attribute.keyset());
    }
    return counts;
  }

  private void print(ColumnReport report) {
    report.lines().forEach(each -> console.line("  %s", each));
  }
}
