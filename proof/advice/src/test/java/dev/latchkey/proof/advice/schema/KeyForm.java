package dev.latchkey.proof.advice.schema;

import static dev.latchkey.proof.advice.schema.Engine.MYSQL;
import static dev.latchkey.proof.advice.schema.Engine.POSTGRESQL;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The forms of a key that contains the email address. */
public enum KeyForm {
  COLUMN("alter table {table} add constraint {key} unique ({email})"),
  TWO_ENCRYPTED("alter table {table} add constraint {key} unique ({email}, phone)"),
  WITHIN_GROUP("alter table {table} add constraint {key} unique ({group}, {email})"),
  UNMAPPED_PART("create unique index {key} on {table} ({email}, {unmapped})"),
  LOWER_CASE("create unique index {key} on {table} ((lower({email})))"),
  OTHER_EXPRESSION("create unique index {key} on {table} ({email}, (nullif(deleted, true)))"),
  GENERATED_PART("create unique index {key} on {table} ({email}, alive)"),
  DESCENDING("create unique index {key} on {table} ({email} desc, {group})"),
  NOT_UNIQUE("create index {key} on {table} ({email})"),
  PARTIAL("create unique index {key} on {table} ({email}) where not deleted", POSTGRESQL),
  PARTIAL_BY_ITSELF(
      "create unique index {key} on {table} ({email}) where {email} is not null", POSTGRESQL),
  NULLS_NOT_DISTINCT(
      "alter table {table} add constraint {key} unique nulls not distinct ({email}, {group})",
      POSTGRESQL),
  DEFERRED(
      "alter table {table} add constraint {key} unique ({email}) initially deferred", POSTGRESQL),
  COVERING("create unique index {key} on {table} ({email}) include (city)", POSTGRESQL),
  OPERATOR_CLASS("create unique index {key} on {table} ({email} text_pattern_ops)", POSTGRESQL),
  EXCLUSION("alter table {table} add constraint {key} exclude ({email} with =)", POSTGRESQL),
  PREFIX("create unique index {key} on {table} ({email}(16))", MYSQL),
  OTHER_PREFIX("create unique index {key} on {table} ({email}, {group}(3))", MYSQL),
  INVISIBLE("create unique index {key} on {table} ({email}) invisible", MYSQL);

  private final String statement;
  private final @Nullable Engine onlyOn;

  KeyForm(String statement) {
    this(statement, null);
  }

  KeyForm(String statement, @Nullable Engine onlyOn) {
    this.statement = statement;
    this.onlyOn = onlyOn;
  }

  public static List<KeyForm> of(Engine engine) {
    return Stream.of(values())
        .filter(each -> each.onlyOn == null || each.onlyOn == engine)
        .toList();
  }

  String statement() {
    return statement;
  }
}
