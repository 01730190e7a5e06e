package dev.latchkey.proof.advice.schema;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;

/** The statements that create and fill the plain tables of a blueprint. */
public record Tables(Blueprint blueprint) {

  /** Only so many customers have a phone number and a history. */
  private static final int REGULARS = 20;

  public List<String> create() {
    Engine engine = blueprint.engine();
    List<String> all = new ArrayList<>();
    if (engine == Engine.POSTGRESQL && blueprint.has(Trait.LENIENT_COLLATION)) {
      all.add(
          "create collation ignoring_case (provider = icu, deterministic = false, locale = '@colStrength=secondary')");
    }
    all.add(
        "create table {table} (id bigint primary key, %s)".formatted(String.join(", ", columns())));
    all.add(blueprint.key().statement());
    all.add(
        "create table purchase (id bigint primary key, customer_id bigint, foreign key (customer_id) references {table} (id))");
    blueprint.traits().forEach(trait -> all.addAll(statementsFor(trait)));
    return all.stream().map(blueprint::sql).toList();
  }

  private List<String> columns() {
    List<String> columns =
        new ArrayList<>(
            List.of(
                "city varchar(50)",
                "{group} varchar(20)",
                "deleted boolean not null",
                "{unmapped} int default 1"));
    if (blueprint.key() == KeyForm.GENERATED_PART) {
      columns.add("alive boolean generated always as (nullif(deleted, true)) stored");
    }
    for (Attribute each : blueprint.attributes()) {
      String column = typed(each) + (each.isRequired() ? " not null" : "");
      if (each.name().equals("note") && blueprint.has(Trait.DEFAULT)) {
        column += " default " + literal("");
      }
      if (blueprint.engine() == Engine.MYSQL && blueprint.has(Trait.COMMENT)) {
        column += " comment " + literal("personal");
      }
      columns.add(column);
    }
    return columns;
  }

  private String typed(Attribute attribute) {
    String collation =
        attribute.equals(blueprint.email())
            ? " collate " + blueprint.engine().quote(blueprint.collation())
            : "";
    return "%s varchar(%s)%s"
        .formatted(blueprint.engine().quote(attribute.column()), attribute.length(), collation);
  }

  private String literal(String ordinary) {
    return "'%s'"
        .formatted(blueprint.has(Trait.PUNCTUATION) ? "it''s ${name}; -- né /*" : ordinary);
  }

  /** The statements for a trait, with the placeholders of {@link Blueprint#sql}. */
  public List<String> statementsFor(Trait trait) {
    Engine engine = blueprint.engine();
    return switch (trait) {
      case UNIQUE_PHONE -> List.of("alter table {table} add constraint one_phone unique (phone)");
      case COMMENT ->
          engine.either(
              List.of("comment on column {table}.{email} is " + literal("personal")), List.of());
      case CHECK ->
          List.of(
              "alter table {table} add constraint %s check ({email}%s like '%%@%%')"
                  .formatted(Blueprint.CHECK, engine.either(" collate \"C\"", "")));
      case VIEW ->
          List.of("create view %s as select id, {email} from {table}".formatted(Blueprint.VIEW));
      case FOREIGN_KEY ->
          List.of(
              "create table subscription (id bigint primary key, %s, constraint %s foreign key ({email}) references {table} ({email}))"
                  .formatted(typed(blueprint.email()), Blueprint.FOREIGN_KEY));
      case ENVERS ->
          List.of(
              "create table revision (id %s primary key, made bigint)"
                  .formatted(engine.either("serial", "int auto_increment")),
              "create table {history} (id bigint, rev int, revtype smallint, city varchar(50), {group} varchar(20), deleted boolean, %s, primary key (rev, id))"
                  .formatted(
                      blueprint.attributes().stream().map(this::typed).collect(joining(", "))));
      default -> List.of();
    };
  }

  List<String> fill(int rows) {
    String numbers =
        blueprint
            .engine()
            .either(
                "generate_series(1, %s) n",
                "json_table(concat('[0', repeat(',0', %s - 1), ']'), '$[*]' columns (n for ordinality)) numbers")
            .formatted(rows);
    String columns = "id, city, {group}, deleted, {email}, phone, note";
    List<String> all = new ArrayList<>();
    all.add(
        "insert into {table} (%s) select n, 'Bonn', 'retail', false, concat('Anne', n, '@example.org'), case when n <= %s then concat('+49', n) end, %s from %s"
            .formatted(columns, REGULARS, blueprint.has(Trait.DEFAULT) ? "''" : "null", numbers));
    if (blueprint.has(Trait.FOREIGN_KEY)) {
      all.add("insert into subscription select id, {email} from {table} where id = " + REGULARS);
    }
    if (blueprint.has(Trait.ENVERS)) {
      all.add("insert into revision (made) values (0)");
      all.add(
          "insert into {history} (rev, revtype, %1$s) select 1, 0, %1$s from {table} where id <= %2$s"
              .formatted(columns, REGULARS));
    }
    return all.stream().map(blueprint::sql).toList();
  }
}
