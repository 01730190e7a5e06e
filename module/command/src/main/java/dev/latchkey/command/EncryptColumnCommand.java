package dev.latchkey.command;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.ConfiguredPolicies;
import dev.latchkey.command.EncryptedAttributes.Attribute;
import dev.latchkey.command.EncryptedAttributes.Row;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Project;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.table.internal.ColumnChecks;
import dev.latchkey.fields.table.internal.DeclaredColumn;
import dev.latchkey.fields.table.internal.TableColumn;
import dev.latchkey.fields.value.internal.ColumnCiphers;
import dev.latchkey.fields.value.internal.Conventions;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.reencryption.Progress;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.Reencryption.KeyCounts;
import dev.latchkey.store.Backend;
import dev.latchkey.store.StorePolicies.Keyset;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "encrypt-column",
    description =
        "Counts the rows that attributes annotated with @Encrypted store in plaintext, and encrypts"
            + " them.")
final class EncryptColumnCommand implements Callable<Integer> {

  @Mixin private final Console console = new Console();

  @Mixin private final Project project = new Project();

  @Option(names = "--apply", description = "Encrypts the rows. By default, nothing is changed.")
  private boolean apply;

  @Option(
      names = "--classes",
      paramLabel = "DIRECTORY",
      defaultValue = "target/classes",
      description = "Compiled classes of the application. Default: target/classes.")
  private String classes = "";

  @Option(
      names = "--username",
      description = "Database user, whose password is prompted for. Default: the application's.")
  private @Nullable String username;

  @Override
  public Integer call() {
    List<Attribute> attributes = EncryptedAttributes.in(project.directory().resolve(classes));
    if (attributes.isEmpty()) {
      throw new LatchkeyException(
          "No attribute in %s is annotated with @Encrypted".formatted(classes),
          "Annotate the attribute, and compile the project. With Gradle, add --classes"
              + " build/classes/java/main.");
    }
    ConfigurableEnvironment environment = project.environment();
    boolean isDone = true;
    try (Backend backend = project.open(environment)) {
      List<Keyset> keysets = ConfiguredPolicies.accessIn(environment, backend.shared()).keysets();
      new PropertyLookups(environment, project.sources(environment, backend)).answerIn(environment);
      DataSource database = database(environment);
      for (Attribute each : attributes) {
        isDone &= encrypt(each, ciphers(each.keyset(), keysets, backend), database, environment);
      }
    } catch (SQLException ex) {
      throw new LatchkeyException(
          "The database failed: " + ex.getMessage(),
          "Correct the cause and run the command again. Rows that are encrypted remain so.",
          ex);
    }
    return isDone ? 0 : 1;
  }

  /**
   * The driver is found here because a data source would quote the URL, and so a password in it.
   */
  private DataSource database(ConfigurableEnvironment environment) throws SQLException {
    String url = environment.getProperty("spring.datasource.url");
    String user =
        username != null ? username : environment.getProperty("spring.datasource.username");
    if (url == null || user == null) {
      throw new LatchkeyException(
          "spring.datasource.url or spring.datasource.username is not set",
          "Set them, or pass --username for a user that may change the tables.");
    }
    String password =
        username != null
            ? console.prompt("password of " + username)
            : environment.getProperty("spring.datasource.password", "");
    return new SimpleDriverDataSource(DriverManager.getDriver(url), url, user, password);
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

  /** False if rows remain that cannot be encrypted. */
  private boolean encrypt(
      Attribute attribute,
      ColumnCiphers ciphers,
      DataSource database,
      ConfigurableEnvironment environment)
      throws SQLException {
    String id = attribute.id();
    if (id == null) {
      console.line(
          "%s: only the application knows its rows or its type. Request reencrypt for keyset %s at"
              + " its rotation endpoint.",
          attribute, attribute.keyset());
      return false;
    }
    TableColumn column = column(attribute, id, ciphers, conventions(environment));
    List<String> preparations = StoredColumn.preparations(column, database);
    if (attribute.isLarge() && !preparations.isEmpty()) { // its rows cannot be counted yet
      console.line("%s: may contain large objects. Alter it first:", attribute);
      preparations.forEach(each -> console.line("  %s;", each));
      return false;
    }
    ColumnChecks.checkRows(List.of(column), database); // else its names are not the application's
    Reencryption<?> rows = column.reencryptions(database, List.of()).findFirst().orElseThrow();
    KeyCounts counts = rows.countByKey();
    long encrypted = counts.counts().values().stream().mapToLong(Long::longValue).sum();
    console.line("%s: %s plain, %s encrypted", attribute, counts.unknown(), encrypted);
    if (counts.unknown() == 0) {
      return true;
    }
    if (!preparations.isEmpty()) {
      console.line("  The column has no room for ciphertexts. Alter it first:");
      preparations.forEach(each -> console.line("  %s;", each));
      return false;
    }
    if (!apply) {
      console.line("  Nothing was changed. To encrypt, add --apply.");
      return true;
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

  /** The time zone of this process says nothing about that of the application. */
  private static Conventions conventions(ConfigurableEnvironment environment) {
    String zone = environment.getProperty("spring.jpa.properties.hibernate.jdbc.time_zone");
    return new Conventions(
        false, zone == null ? null : ZoneId.of(zone), null, null, false, true, false, true);
  }

  private static TableColumn column(
      Attribute attribute, String id, ColumnCiphers ciphers, Conventions conventions) {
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
        List.of(id),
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
