package dev.latchkey.fields.internal.write;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.sql.internal.ddl.Script;
import dev.latchkey.sql.internal.dialect.Questions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Checks the writes to a column against the {@linkplain WriteFacts facts} of their database. An
 * {@link SQLException} means that the connection has failed.
 */
public final class ColumnGuard {

  private final AttributeColumn column;
  private final boolean readsBack;
  private final WriteFactsCache memory;
  private final AtomicLong longestRefused = new AtomicLong();
  private volatile Consumer<@Nullable String> onOverflow = tenant -> {};

  public ColumnGuard(AttributeColumn column, DataSource database, WriteChecks checks) {
    this.column = column;
    this.readsBack = checks.readsBack();
    this.memory = new WriteFactsCache(column, database, checks);
  }

  public AttributeColumn column() {
    return column;
  }

  /** The bytes of the longest plaintext that did not fit; 0 if all did. */
  public long longestRefused() {
    return longestRefused.get();
  }

  /**
   * Sets what receives the tenant when a value does not fit. It runs in the writer's transaction.
   */
  public void onOverflow(Consumer<@Nullable String> listener) {
    onOverflow = listener;
  }

  /** Learns the facts at startup, on a connection that is not in use by the application. */
  public void learn(Connection connection) throws SQLException {
    WriteFacts facts = memory.read(memory.survey(connection));
    if (facts.type() != null || !facts.isComplete()) { // a missing table may be created later
      memory.rememberOwn(facts, connection);
    }
  }

  /** Fails if the database would not store the ciphertext of a value as it is. */
  public void require(Object value, Writer writer) throws SQLException {
    require(facts -> facts.objectionTo(value, column.declared().cipher(), readsBack), writer);
  }

  /** Fits the padding into the column, for a value that is written without {@link #require}. */
  public void fitPadding(Writer writer) throws SQLException {
    if (isEncrypting() && column.declared().cipher().codec().longestConstant() > 0) {
      memory.facts(writer).fitPadding(column.declared().cipher());
    }
  }

  /** Fails if an insert that omits the column would store its default, which is not encrypted. */
  public void requireNoDefault(Writer writer) throws SQLException {
    require(WriteFacts::objectionToOmitting, writer);
  }

  private void require(Function<WriteFacts, @Nullable Objection> judge, Writer writer)
      throws SQLException {
    if (isEncrypting()) {
      WriteFacts known = memory.facts(writer);
      if (judge.apply(known) != null) {
        reconsider(known, judge, writer);
      }
    }
  }

  /** The column may have been altered, so a write is refused only for what is true now. */
  private void reconsider(
      WriteFacts known, Function<WriteFacts, @Nullable Objection> judge, Writer writer)
      throws SQLException {
    WriteFactsReader survey = memory.survey(writer.connection());
    WriteFacts facts = survey.disturbsTransaction() ? known.with(survey.glance()) : known;
    if (judge.apply(facts) != null) {
      facts = memory.read(survey);
    }
    memory.remember(facts, writer);
    Objection objection = judge.apply(facts);
    if (objection != null) {
      if (objection.unfitBytes() > 0) {
        longestRefused.accumulateAndGet(objection.unfitBytes(), Math::max);
        onOverflow.accept(writer.tenant());
      }
      Questions.Question<List<String>> fix = () -> objection.fix().statements(writer.connection());
      throw refused(
          ": " + objection.reason(),
          objection.action(),
          survey.questions().ask("the fix", fix).orElse(List.of()));
    }
  }

  /**
   * Whether written rows need a {@link ReadBack}.
   *
   * @param isDoubted whether the mapping alone is a reason
   */
  public boolean needsReadBack(Writer writer, boolean isDoubted) throws SQLException {
    if (!readsBack || !isEncrypting()) {
      return false;
    }
    WriteFacts facts = memory.facts(writer);
    return facts.isReadable() && (isDoubted || facts.needsReadBack());
  }

  /**
   * Fails if a bulk insert that omits the column would store its default. Such a statement is
   * translated once, without a connection, so it must suit every database that has been seen.
   */
  public void requireNoDefaultInBulk() {
    for (WriteFacts facts : inBulk()) {
      if (!facts.dropDefault().isEmpty()) {
        throw refused(
            ": the statement would store the default of %s as plaintext".formatted(column),
            "Insert null, or save entities. Or drop the default, and restart:",
            facts.dropDefault());
      }
    }
  }

  /**
   * Fails if the database would compute the column in a bulk update, whose rows cannot be read
   * back.
   */
  public void requireIntactInBulk() {
    for (WriteFacts facts : inBulk()) {
      List<Obstacle> obstacles = facts.computing();
      if (!obstacles.isEmpty()) {
        throw refused(
            " by a bulk statement: column %s has %s".formatted(column, obstacles.get(0).what()),
            "Load the entities and change them. Or run this, and restart:",
            obstacles.stream().map(Obstacle::drop).toList());
      }
    }
  }

  private List<WriteFacts> inBulk() {
    return isEncrypting() ? memory.everywhere() : List.of();
  }

  @Override
  public String toString() {
    return column.toString();
  }

  private boolean isEncrypting() {
    return !column.declared().cipher().writesPlaintext();
  }

  private LatchkeyException refused(String reason, String action, List<String> statements) {
    return new LatchkeyException(
        "%s cannot be saved%s".formatted(column.declared().attribute(), reason),
        "%s%n%n%s".formatted(action, Script.indented(statements)));
  }
}
