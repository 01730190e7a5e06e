package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.encryptcolumn.internal.EncryptedAttributes.Attribute;
import dev.latchkey.command.encryptcolumn.internal.Leftovers.Indexes;
import dev.latchkey.command.encryptcolumn.internal.RowCounter.Counts;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.OperatorStore;
import dev.latchkey.command.internal.Project;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.PlaintextPolicy;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.store.Backend;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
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
      description = "Saves the statements of the next step to a new file, for Flyway or Liquibase.")
  private @Nullable Path migration;

  @Option(
      names = "--concurrently",
      description = "Builds indexes on PostgreSQL without blocking writes.")
  private boolean concurrently;

  @Option(
      names = "--remove-next-column",
      paramLabel = "TABLE.COLUMN",
      description = "Prints the statements that remove the next column of a blind index.")
  private @Nullable String removed;

  private boolean hasWork;

  @Override
  public Integer call() throws IOException {
    Steps steps = new Steps(guide(), concurrently);
    project.requireApplication();
    ConfigurableEnvironment environment = project.environment();
    List<Attribute> attributes = attributes(environment);
    OperatorStore backend = open(environment);

    boolean isDone;
    try (backend) {
      new PropertyLookups(
              environment,
              backend == null
                  ? project.otherSources(environment)
                  : project.sources(environment, backend))
          .answerIn(environment);
      DataSource database = new ApplicationDatabase(project, console).open(environment, username);
      if (removed != null) {
        return remove(removed, attributes, database, steps);
      }
      PlaintextPolicy policy = modes(environment);
      Function<Attribute, Plaintext> modes =
          each -> policy.mode(each.table() + "." + each.column(), each.declaration().plaintext());
      List<Attribute> chosen =
          attributes.stream()
              .filter(each -> !decrypt || modes.apply(each) == Plaintext.WRITE)
              .toList();
      attributes.stream()
          .filter(each -> !chosen.contains(each))
          .forEach(
              each ->
                  console.line(
                      "%s: is in Plaintext.%s, so it is not decrypted.", each, modes.apply(each)));
      if (chosen.isEmpty()) {
        throw new LatchkeyException(
            "No column is in Plaintext.WRITE",
            "Deploy the attribute with plaintext = Plaintext.WRITE, so that no instance encrypts"
                + " it. Then run the command again.");
      }
      Leftovers leftovers =
          new Leftovers(
              attributes,
              backend == null ? null : new StoredKeysets(environment, backend),
              steps,
              console);
      isDone =
          process(
              chosen,
              runs(chosen, database, environment, backend),
              modes,
              database,
              steps,
              leftovers);
    } catch (SQLException ex) {
      throw new LatchkeyException(
          "The database failed: " + ex.getMessage(),
          "Correct the cause and run the command again. Rows that were already rewritten"
              + " are not rolled back.",
          ex);
    }
    conclude(isDone, steps);
    return isDone ? 0 : 1;
  }

  private Guide guide() {
    if (removed == null) {
      return decrypt ? Guide.DECRYPT : Guide.ENCRYPT;
    }
    if (apply || decrypt) {
      throw new LatchkeyException(
          "--remove-next-column cannot be combined with --apply or --decrypt",
          "It changes no rows. To save its statements, add --migration FILE.");
    }
    return Guide.REMOVE_NEXT_COLUMN;
  }

  private int remove(String column, List<Attribute> attributes, DataSource database, Steps steps)
      throws SQLException, IOException {
    boolean isDone =
        report(
            new TableReports(attributes, database, each -> StoredForm.MOST_OVERHEAD, steps)
                .withoutNextColumn(column));
    conclude(isDone, steps);
    return isDone ? 0 : 1;
  }

  /** The runs of the attributes whose mapping is certain, and whose keyset is available. */
  private Map<Attribute, ColumnRun> runs(
      List<Attribute> attributes,
      DataSource database,
      ConfigurableEnvironment environment,
      @Nullable OperatorStore backend) {
    Map<String, Optional<ColumnCiphers>> keysets = new HashMap<>();
    Map<Attribute, ColumnRun> runs = new HashMap<>();
    Plaintext mode = decrypt ? Plaintext.WRITE : Plaintext.ACCEPT;
    for (Attribute each : attributes) {
      if (each.doubt() == null) {
        keysets
            .computeIfAbsent(each.keyset(), name -> load(name, environment, backend))
            .ifPresent(
                ciphers ->
                    runs.put(
                        each,
                        ColumnRun.of(new RowCounter(each, database), mode, ciphers, environment)));
      }
    }
    return runs;
  }

  /**
   * Processes all attributes, and returns false if anything remains to be done by other means than
   * --apply.
   */
  private boolean process(
      List<Attribute> attributes,
      Map<Attribute, ColumnRun> runs,
      Function<Attribute, Plaintext> modes,
      DataSource database,
      Steps steps,
      Leftovers leftovers)
      throws SQLException {
    TableReports reports =
        new TableReports(
            attributes,
            database,
            each -> runs.containsKey(each) ? runs.get(each).overhead() : StoredForm.MOST_OVERHEAD,
            steps);
    boolean isDone = true;
    for (Attribute each : attributes) {
      RowCounter stored = new RowCounter(each, database);
      if (modes.apply(each) == Plaintext.WRITE) {
        steps.notePlaintext(each);
      }
      if (each.doubt() != null) {
        isDone = false;
        reportInDoubt(each, reports);
      } else {
        isDone &=
            decrypt
                ? decrypt(stored, runs.get(each))
                : encrypt(stored, runs.get(each), modes.apply(each), reports.of(each), leftovers);
        isDone &= leftovers.reportHistory(stored, decrypt) || !apply;
      }
    }
    return (!decrypt || report(reports.wayBack())) && isDone;
  }

  /** Prints findings, and returns false if a finding is a problem. */
  private boolean report(List<Finding> findings) {
    boolean isDone = true;
    for (Finding each : findings) {
      console.line("%s: %s.", each.column(), Steps.inOneLine(each.text()));
      isDone &= !each.weight().isAtLeast(Finding.Weight.PROBLEM);
    }
    return isDone;
  }

  private void conclude(boolean isDone, Steps steps) throws IOException {
    if (!steps.lines().isEmpty()) {
      console.line("%nThe steps, with their statements:%n");
      steps.lines().forEach(each -> console.line("  %s", each));
    }
    if (migration != null) {
      save(steps, migration);
    }
    if (isDone && !apply && hasWork) {
      console.line(
          "%nNothing was changed. Once every instance %s plaintext, run:%n%n    %s",
          decrypt ? "writes" : "accepts", project.advice().with("--apply").again());
    }
  }

  private void save(Steps steps, Path file) throws IOException {
    Steps.Migration next = steps.next().orElse(null);
    if (next == null) {
      console.line("%nNo statement can run now, so %s was not created.", file);
      return;
    }
    MigrationFile.save(next, project.directory().resolve(file).toAbsolutePath());
    console.line("%nSaved to %s: %s", file, next.heading());
  }

  /** A property can set the mode of a column. */
  private static PlaintextPolicy modes(ConfigurableEnvironment environment) {
    return PlaintextPolicy.ofTool(
        Binder.get(environment)
            .bind(PlaintextPolicy.MODES, Bindable.mapOf(String.class, Plaintext.class))
            .orElseGet(Map::of));
  }

  private List<Attribute> attributes(ConfigurableEnvironment environment) throws IOException {
    List<Path> directories =
        classes == null
            ? EncryptedAttributes.buildOutput(project.directory())
            : Stream.of(project.directory().resolve(classes)).filter(Files::exists).toList();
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

  /** Opens the store; null if there is no store, and none is needed to count the rows. */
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

  /**
   * Loads the ciphers of a keyset, which may not exist yet. The columns are altered before the
   * application starts with its keyset, and creates it.
   */
  private Optional<ColumnCiphers> load(
      String keyset, ConfigurableEnvironment environment, @Nullable OperatorStore backend) {
    try {
      return Optional.ofNullable(backend)
          .map(store -> new StoredKeysets(environment, store).load(keyset, PrimitiveFamily.AEAD))
          .map(ColumnCiphers::of);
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

  /** Reports what is certain about an attribute whose rows the command does not rewrite. */
  private void reportInDoubt(Attribute attribute, TableReports reports) throws SQLException {
    console.line(
        "%s: only the application knows %s.", attribute, String.valueOf(attribute.doubt()));
    if (!decrypt) {
      print(reports.of(attribute));
    }
    console.line(
        "  Let it %s the rows: %s",
        decrypt ? "decrypt" : "encrypt", Leftovers.request(attribute.keyset(), decrypt));
  }

  /**
   * Counts or encrypts a column, and returns false if something needs attention, or rows remain
   * that cannot be encrypted.
   *
   * @param run null to only count and check
   */
  private boolean encrypt(
      RowCounter stored,
      @Nullable ColumnRun run,
      Plaintext mode,
      ColumnReport report,
      Leftovers leftovers)
      throws SQLException {
    if (!report.isCountable()) {
      console.line("%s: contains large objects.", stored.attribute());
      print(report);
      return false;
    }
    Counts counts = count(stored, run);
    print(report);
    hasWork |= counts.plain() > 0;
    if (counts.plain() > 0) {
      leftovers.steps().notePlaintext(stored.attribute());
    }
    Indexes indexes = leftovers.reportIndexes(stored, run);
    if (indexes == Indexes.STALE) {
      return false;
    }
    if (run == null || !apply) {
      return !report.hasProblems() && counts.foreign() == 0;
    }
    if (report.blocks() || counts.plain() == 0) {
      return !report.blocks() && indexes == Indexes.CURRENT && counts.foreign() == 0;
    }
    if (mode == Plaintext.WRITE) {
      console.line(
          "  Nothing is encrypted in Plaintext.WRITE. Deploy with Plaintext.ACCEPT first.");
      return false;
    }
    return run.encrypt(counts, console) && indexes == Indexes.CURRENT;
  }

  /** Counts or decrypts a column, and returns false if rows remain that cannot be decrypted. */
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
