package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.ConfiguredPolicies;
import dev.latchkey.command.encryptcolumn.internal.EncryptedAttributes.Attribute;
import dev.latchkey.command.encryptcolumn.internal.EncryptedAttributes.Row;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Project;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.table.internal.ColumnChecks;
import dev.latchkey.fields.table.internal.DeclaredColumn;
import dev.latchkey.fields.table.internal.Finding;
import dev.latchkey.fields.table.internal.TableColumn;
import dev.latchkey.fields.value.internal.ColumnCiphers;
import dev.latchkey.fields.value.internal.Conventions;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.reencryption.Progress;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.Reencryption.KeyCounts;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StorePolicies.Keyset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.ConfigurableEnvironment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "encrypt-column",
    description =
        "Counts the rows that attributes annotated with @Encrypted store in plaintext, and encrypts"
            + " them.")
public final class EncryptColumnCommand implements Callable<Integer> {

  private static final List<String> OF_GRADLE =
      List.of("build/classes/java/main", "build/classes/kotlin/main", "build/resources/main");

  @Mixin private final Console console = new Console();

  @Mixin private final Project project = new Project();

  @Option(names = "--apply", description = "Encrypts the rows. By default, nothing is changed.")
  private boolean apply;

  @Option(
      names = "--classes",
      paramLabel = "DIRECTORY",
      description = "Compiled classes of the application. Default: those of Maven or Gradle.")
  private @Nullable String classes;

  @Option(
      names = "--username",
      description = "Database user, whose password is prompted for. Default: the application's.")
  private @Nullable String username;

  private boolean hasPlaintext;

  @Override
  public Integer call() throws IOException {
    project.requireApplication();
    ConfigurableEnvironment environment = project.environment();
    List<Attribute> attributes = attributes(environment);
    Backend backend = open(environment);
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
      for (Attribute each : attributes) {
        if (each.doubt() != null) {
          console.line("%s: only the application knows %s.", each, each.doubt());
          console.line(
              "  Let it encrypt the rows: POST /actuator/rotation/%s {\"action\": \"reencrypt\"}",
              each.keyset());
          isDone = false;
        } else {
          Optional<ColumnCiphers> ciphers =
              keysets.computeIfAbsent(each.keyset(), name -> load(name, environment, backend));
          isDone &= encrypt(each, ciphers.orElse(null), database, environment);
        }
      }
    } catch (SQLException ex) {
      throw new LatchkeyException(
          "The database failed: " + ex.getMessage(),
          "Correct the cause and run the command again. Rows that are encrypted remain so.",
          ex);
    }
    if (isDone && !apply && hasPlaintext) {
      console.line(
          "%nNothing was changed. Once the application accepts plaintext, run:%n%n    %s",
          project.advice().with("--apply").again());
    }
    return isDone ? 0 : 1;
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
  private @Nullable Backend open(ConfigurableEnvironment environment) {
    try {
      Backend backend = project.open(environment);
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
      String keyset, ConfigurableEnvironment environment, @Nullable Backend backend) {
    try {
      return Optional.ofNullable(backend)
          .map(
              store ->
                  ciphers(
                      keyset,
                      ConfiguredPolicies.accessIn(environment, store.shared()).keysets(),
                      store));
    } catch (LatchkeyException ex) {
      if (apply) {
        throw ex;
      }
      console.line(
          "Counting without keyset %s, which only --apply needs: %s",
          keyset, String.valueOf(ex.getMessage()));
      if (backend != null && backend.type().equals("vault")) {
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

  /**
   * False if rows remain that cannot be encrypted.
   *
   * @param ciphers null to only count and check
   */
  private boolean encrypt(
      Attribute attribute,
      @Nullable ColumnCiphers ciphers,
      DataSource database,
      ConfigurableEnvironment environment)
      throws SQLException {
    TableColumn column =
        ciphers == null ? null : column(attribute, ciphers, conventions(environment));
    StoredColumn stored = new StoredColumn(attribute, database);
    List<Finding> obstacles = stored.obstacles();
    if (!obstacles.isEmpty()) {
      for (Finding each : obstacles) {
        console.line("%s. Drop that first:", each.text());
        each.statements().forEach(drop -> console.line("  %s;", drop));
      }
      return false;
    }
    List<String> preparations =
        stored.preparations(
            column == null ? StoredForm.MOST_OVERHEAD : column.declared().cipher().overhead());
    if (attribute.isLarge() && !preparations.isEmpty()) { // its rows cannot be counted yet
      console.line("%s: may contain large objects. Alter it first:", attribute);
      preparations.forEach(each -> console.line("  %s;", each));
      return false;
    }
    if (column == null) {
      StoredColumn.Counts counts = stored.count();
      return report(attribute, counts.plain(), counts.encrypted(), preparations);
    }
    ColumnChecks.checkRows(List.of(column), database); // else its names are not the application's
    Reencryption<?> rows = column.reencryptions(database, List.of()).findFirst().orElseThrow();
    StoredColumn.Counts byLook = stored.count();
    KeyCounts counts = rows.countByKey();
    long encrypted = counts.counts().values().stream().mapToLong(Long::longValue).sum();
    // a write between the two counts changes only one of these differences
    long foreign =
        Math.max(0, Math.min(byLook.encrypted() - encrypted, counts.unknown() - byLook.plain()));
    long plain = counts.unknown() - foreign;
    boolean isReady = report(attribute, plain, encrypted, preparations);
    if (foreign > 0) {
      console.line(
          "  %s more look encrypted, but with no key of keyset %s. Check that this store is the"
              + " application's.",
          foreign, attribute.keyset());
    }
    if (!isReady || !apply || plain == 0) {
      return isReady && foreign == 0;
    }
    Progress<?> done =
        rows.onProgress(
                progress ->
                    console.line("  %s of %s", progress.read(), counts.unknown() + encrypted))
            .run(failure -> console.line("  %s", failure));
    console.line("  Encrypted %s, failed %s", done.reencrypted(), done.failed());
    if (attribute.isIndexed()) {
      console.line("  Fill its index: request reencrypt for the keyset of the index.");
    }
    return done.failed() == 0;
  }

  /** False if the column has to be altered. */
  private boolean report(Attribute attribute, long plain, long encrypted, List<String> statements) {
    console.line("%s: %s plain, %s encrypted", attribute, plain, encrypted);
    hasPlaintext |= plain > 0;
    if (plain == 0 && encrypted > 0) {
      return true;
    }
    if (!statements.isEmpty()) {
      console.line("  The column has no room for ciphertexts. Alter it first:");
      statements.forEach(each -> console.line("  %s;", each));
    }
    return statements.isEmpty();
  }

  /** The time zone of this process says nothing about that of the application. */
  private static Conventions conventions(ConfigurableEnvironment environment) {
    String zone = environment.getProperty("spring.jpa.properties.hibernate.jdbc.time_zone");
    return new Conventions(
        false, zone == null ? null : ZoneId.of(zone), null, null, false, true, false, true);
  }

  private static TableColumn column(
      Attribute attribute, ColumnCiphers ciphers, Conventions conventions) {
    Row row = attribute.row();
    Map<String, Object> values =
        Map.of(
            "value",
            attribute.keyset(),
            "context",
            attribute.context(),
            "bindTo",
            row == null ? "" : row.attribute(),
            "plaintext",
            Plaintext.ACCEPT);
    DeclaredColumn.Attribute declared =
        new DeclaredColumn.Attribute(
            attribute.toString(),
            MergedAnnotation.of(Encrypted.class, values).synthesize(),
            attribute.type(),
            attribute.form(),
            conventions);
    return new TableColumn(
        DeclaredColumn.of(declared, attribute.table(), attribute.column(), ciphers),
        attribute.qualifiedTable(),
        attribute.column(),
        List.of(attribute.id()),
        row == null
            ? Map.of()
            : Map.of(
                row.attribute(),
                new TableColumn.Row(
                    row.column(), (result, position) -> result.getObject(position, row.type()))),
        null,
        new TableColumn.Mapping(true, 0, attribute.isLarge()));
  }
}
