package dev.latchkey.fields.internal.rollout;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.rows.KeylessCounter;
import dev.latchkey.fields.internal.schema.Finding;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.PlaintextPolicy;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.reencryption.internal.AllowedTriggers;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Leads tables from plaintext to ciphertext and back, from outside of their application. It reports
 * what each column needs, prints the steps with their statements, and rewrites rows on request. An
 * instance serves one call.
 */
public final class Rollout {

  /**
   * What the user has asked for.
   *
   * @param apply whether to rewrite the rows
   * @param concurrently whether the statements build indexes without blocking writes
   * @param withPause whether the application stops, so that one migration and one deployment do
   * @param saves whether a file gets the statements, so that the report omits what they correct
   */
  public record Options(boolean apply, boolean concurrently, boolean withPause, boolean saves) {}

  /**
   * The result of a call.
   *
   * @param isDone false if anything remains to be done by other means than rewriting the rows
   * @param hasWork whether it found rows to rewrite
   * @param next the statements that can run now; null if there are none
   * @param properties those that the configuration lacks for a pause, in order
   * @param steps the lines of all steps, with their statements
   * @param besideFile the lines that replace {@code steps} if {@code next} is left to a file
   * @param isAllPlain whether every column that is to be encrypted is known to have no ciphertext
   */
  public record Outcome(
      boolean isDone,
      boolean hasWork,
      @Nullable MigrationFile next,
      Map<String, String> properties,
      List<String> steps,
      List<String> besideFile,
      boolean isAllPlain) {}

  private final List<AttributeDescription> attributes;
  private final DataSource database;
  private final @Nullable KeysetLoader keysets;
  private final Environment environment;
  private final Options options;
  private final Lines out;
  private final RolloutPlan plan;
  private boolean lacksKeyset;

  /**
   * Reads nothing yet.
   *
   * @param keysets null without a store, which only rewriting needs
   * @param environment the application's properties, which can set the mode of a column
   * @param lines receives the report
   */
  public Rollout(
      List<AttributeDescription> attributes,
      DataSource database,
      @Nullable KeysetLoader keysets,
      Environment environment,
      Options options,
      Consumer<String> lines) {
    this.attributes = attributes;
    this.database = database;
    this.keysets = keysets;
    this.environment = environment;
    this.options = options;
    this.plan =
        new RolloutPlan(
            options.concurrently, options.withPause, List.of(environment.getActiveProfiles()));
    this.out = new Lines(lines);
  }

  /**
   * Gives the quoted names of attributes the quotes of their database, as Hibernate does, and asks
   * the database for the columns of each ID that the mapping does not show.
   */
  public static List<AttributeDescription> locatedIn(
      DataSource database, List<AttributeDescription> attributes) throws SQLException {
    if (attributes.stream().noneMatch(each -> each.place().needsDatabase())) {
      return attributes;
    }
    try (Connection connection = database.getConnection()) {
      Ddl ddl = Dialects.ddl(connection);
      List<AttributeDescription> located = new ArrayList<>();
      for (AttributeDescription each : attributes) {
        AttributeDescription quoted = each.at(each.place().quotedBy(ddl::quoted));
        if (each.place().isCertain() && each.place().id().isEmpty()) {
          List<String> id = Dialects.of(connection).primaryKey(SqlName.of(quoted.qualifiedTable()));
          quoted = quoted.at(quoted.place().withId(id));
        }
        located.add(quoted);
      }
      return located;
    }
  }

  /**
   * Takes the way to ciphertext.
   *
   * @param ofStore the statements that the store of the keysets needs in the migration of a pause
   */
  public Outcome encrypt(List<String> ofStore) throws SQLException {
    Map<AttributeDescription, RowRewriter> runs = runs(attributes, Plaintext.ACCEPT);
    List<Position> positions = new ArrayList<>();
    for (AttributeDescription each : attributes) {
      if (each.place().isCertain()) {
        positions.add(Position.of(new KeylessCounter(each, database), runs.get(each), mode(each)));
      }
    }
    Position.settled(positions, runs.keySet(), database)
        .forEach(each -> plan.table(each.attribute().qualifiedTable()).put(each));
    boolean isDone =
        new WayForward(database, runs, reports(attributes, runs), related(), options.apply, out)
            .process(attributes, plan);
    Pause pause =
        options.withPause ? Pause.of(plan.all().toList(), ofStore, database, environment) : null;
    Instructions steps = plan.encrypting(pause);
    return new Outcome(
        isDone && ofStore.isEmpty(),
        positions.stream().anyMatch(each -> each.counts().plain() > 0),
        steps.next(),
        pause == null ? Map.of() : pause.properties(attributes, this::hasModeProperty),
        withPolicy(steps.lines()),
        withPolicy(
            pause != null && pause.migration().equals(steps.next())
                ? new PauseSummary(plan, pause).lines(this::hasModeProperty).toList()
                : steps.besideFile()),
        positions.size() == attributes.size()
            && positions.stream().allMatch(it -> it.counts().plain() == it.counts().total()));
  }

  /** Takes the way back, for the columns that are in {@link Plaintext#WRITE}. */
  public Outcome decrypt() throws SQLException {
    List<AttributeDescription> chosen = writingPlaintext();
    Map<AttributeDescription, RowRewriter> runs = runs(chosen, Plaintext.WRITE);
    boolean isDone = true;
    boolean hasWork = false;
    for (AttributeDescription each : chosen) {
      if (each.doubt() != null) {
        isDone = false;
        out.line("%s: only the application knows %s.", each, each.doubt());
        out.line("  Let it decrypt the rows: %s", plan.request(each.keyset(), true));
        continue;
      }
      KeylessCounter stored = new KeylessCounter(each, database);
      RowRewriter run = runs.get(each);
      KeylessCounter.Counts counts = run == null ? stored.count() : run.count(stored.count());
      out.counts(each, counts);
      hasWork |= counts.encrypted() > 0;
      if (run != null && options.apply && counts.encrypted() > 0) {
        isDone &= run.decrypt(counts, out);
      }
      isDone &= counts.foreign() == 0;
      isDone &= related().reportHistory(stored, /* decrypts= */ true) || !options.apply;
    }
    isDone &= report(reports(chosen, runs).wayBack());
    return conclude(isDone, hasWork, plan.decrypting());
  }

  /**
   * Prints the steps that remove the next column of a blind index.
   *
   * @param name such as {@code customer.email_index_next}
   */
  public Outcome removeNextColumn(String name) throws SQLException {
    boolean isDone = report(reports(attributes, Map.of()).withoutNextColumn(name));
    return conclude(
        isDone,
        /* hasWork= */ false,
        plan.removingNextColumn(name.substring(name.lastIndexOf('.') + 1)));
  }

  private IndexAndHistory related() {
    return new IndexAndHistory(attributes, keysets, plan, out);
  }

  private List<AttributeDescription> writingPlaintext() {
    List<AttributeDescription> chosen = new ArrayList<>();
    for (AttributeDescription each : attributes) {
      if (mode(each) == Plaintext.WRITE) {
        chosen.add(each);
      } else {
        out.line("%s: is in Plaintext.%s, so it is not decrypted.", each, mode(each));
      }
    }
    if (chosen.isEmpty()) {
      throw new LatchkeyException(
          "No column is in Plaintext.WRITE",
          "Deploy the attribute with plaintext = Plaintext.WRITE, so that no instance encrypts"
              + " it. Then run the command again.");
    }
    return chosen;
  }

  private boolean hasModeProperty(AttributeDescription attribute) {
    return mode(attribute, Plaintext.ACCEPT) == mode(attribute, Plaintext.REFUSE);
  }

  private Plaintext mode(AttributeDescription attribute) {
    return mode(attribute, attribute.encryption().plaintext());
  }

  /** Binds only the modes, since the placeholders of other properties may be unresolved. */
  private Plaintext mode(AttributeDescription attribute, Plaintext declared) {
    return PlaintextPolicy.ofTool(
            Binder.get(environment)
                .bind(PlaintextPolicy.MODES, Bindable.mapOf(String.class, Plaintext.class))
                .orElseGet(Map::of))
        .mode(attribute.place().table() + "." + attribute.column(), declared);
  }

  private TableReports reports(
      List<AttributeDescription> chosen, Map<AttributeDescription, RowRewriter> runs) {
    return new TableReports(
        chosen,
        database,
        each -> runs.containsKey(each) ? runs.get(each).overhead() : StoredForm.MOST_OVERHEAD,
        AllowedTriggers.in(environment),
        plan,
        this::wording);
  }

  /** Leaves out what the saved statements correct. Only a pause also settles a mere note. */
  private String wording(Finding finding) {
    boolean isNote = finding.weight() == Finding.Weight.NOTE && finding.remainder().isEmpty();
    boolean isOpen = finding.isObstacle() || (isNote && !options.withPause);
    return options.saves && !options.apply && !isOpen ? finding.remainder() : finding.text();
  }

  /** The runs of the attributes whose mapping is certain, and whose keyset is available. */
  private Map<AttributeDescription, RowRewriter> runs(
      List<AttributeDescription> chosen, Plaintext mode) {
    Map<String, Optional<ColumnCiphers>> loaded = new HashMap<>();
    Map<AttributeDescription, RowRewriter> runs = new HashMap<>();
    for (AttributeDescription each : chosen) {
      if (each.doubt() == null) {
        loaded
            .computeIfAbsent(each.keyset(), this::load)
            .map(
                ciphers ->
                    RowRewriter.of(new KeylessCounter(each, database), mode, ciphers, environment))
            .ifPresent(run -> runs.put(each, run));
      }
    }
    return runs;
  }

  /**
   * Loads the ciphers of a keyset, which may not exist yet. The columns are altered before the
   * application starts with its keyset, and creates it.
   */
  private Optional<ColumnCiphers> load(String keyset) {
    if (keysets == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(ColumnCiphers.of(keysets.load(keyset, PrimitiveFamily.AEAD)));
    } catch (LatchkeyException ex) {
      if (options.apply) {
        throw ex;
      }
      lacksKeyset = true;
      if (!keysets.isNew(keyset)) {
        out.line(
            "Keyset %s could not be read (%s). Only --apply needs the keys.",
            keyset, String.valueOf(ex.getMessage()));
      }
      return Optional.empty();
    }
  }

  /** Vault's policy names each keyset, so it does not permit a new one. */
  private List<String> withPolicy(List<String> steps) {
    Stream<String> policy =
        Stream.ofNullable(lacksKeyset ? keysets : null)
            .flatMap(it -> it.commandToWritePolicy().stream())
            .flatMap(
                it ->
                    Stream.of(
                        "", "With new keysets declared, write Vault's policy again:", "    " + it));
    return Stream.concat(policy, steps.stream()).toList();
  }

  private Outcome conclude(boolean isDone, boolean hasWork, Instructions steps) {
    return new Outcome(
        isDone, hasWork, steps.next(), Map.of(), steps.lines(), steps.besideFile(), false);
  }

  /** Prints findings, and returns false if a finding is a problem. */
  private boolean report(List<Finding> findings) {
    boolean isDone = true;
    for (Finding each : findings) {
      out.line("%s: %s.", each.column(), Lines.inOneLine(each.text()));
      isDone &= !each.weight().isAtLeast(Finding.Weight.PROBLEM);
    }
    return isDone;
  }
}
