package dev.latchkey.jpa.twin;

import static dev.latchkey.jpa.twin.Model.any;

import dev.latchkey.fields.BlindIndexes;
import java.util.List;
import java.util.Random;

/**
 * The queries and bulk statements of an application.
 *
 * @param serial the row that a bulk statement changes
 */
record Statements(Side side, Random random, String entity, long serial) {

  void select() {
    Attribute attribute = side.anyAttribute(random);
    String query =
        any(
                random,
                "select e.%s from %s e order by serial",
                "select serial, e.%s from %s e order by serial",
                "select new list(e.%s, city) from %s e order by serial",
                "select serial from %2$s e where e.%1$s is null order by serial")
            .formatted(attribute.path(), entity);
    side.mayBeRefused = !attribute.bindTo().isEmpty() && !query.contains("is null");
    side.observe(query);
    side.factory.inSession(
        session -> side.observe(session.createSelectionQuery(query, Object.class).list()));
  }

  /** Selects each entity together with the record that it embeds. */
  void selectObjects() {
    side.observe("select objects");
    side.factory.inSession(
        session ->
            session
                .createSelectionQuery(
                    "select e, e.facts from %s e order by serial".formatted(entity), Object[].class)
                .list()
                .forEach(row -> side.observe(side.show(row[0]), side.showFacts(row[1]))));
  }

  /** The index must find the rows in which the plain twin has the value. */
  void search() {
    Attribute attribute = side.anyAttribute(random);
    Object value = side.value(attribute, random);
    String query = "from %s e %%s order by serial".formatted(entity);
    side.factory.inSession(
        session -> {
          List<?> found =
              side.isEncrypted && attribute.hasIndexAttribute()
                  ? session
                      .createSelectionQuery(
                          query.formatted(
                              "where e." + attribute.path(attribute.index()) + " in ?1"),
                          side.type)
                      .setParameterList(
                          1, side.context.getBean(BlindIndexes.class).of("index").of(value))
                      .list()
                  : session.createSelectionQuery(query.formatted(""), side.type).list().stream()
                      .filter(
                          each ->
                              Kind.show(side.read(each, attribute.name())).equals(Kind.show(value)))
                      .toList();
          side.observe("search", attribute.name(), value, found.stream().map(side::show).toList());
        });
  }

  void executeBulk() {
    Attribute attribute = side.anyAttribute(random);
    String statement =
        any(
            random,
            "update %1$s e set city = 'Oslo' where serial = %3$s",
            "update %1$s e set city = 'Bern' where e.%2$s is null",
            "update %1$s e set e.%2$s = null where serial = %3$s",
            "update %1$s e set e.%2$s = ?1 where serial = %3$s",
            "update %1$s e set e.%2$s = 'secret literal' where serial = %3$s",
            "update %1$s e set city = 'Lima' where e.%2$s = ?1",
            "update %1$s e set city = e.%2$s",
            "update %1$s e set serial = serial + 10000000 where serial = %3$s",
            "delete from %1$s e where e.%2$s <> ?1",
            "insert into %1$s (id, serial, %2$s) values (%4$s, %4$s, ?1)",
            "insert into %1$s (id, serial, city) select %4$s, %4$s, e.%2$s from %1$s e where"
                + " serial = %3$s");
    boolean needsText =
        statement.contains("literal") || statement.matches(".*city( =|\\).*) e\\..*");
    if ((needsText && attribute.kind() != Kind.TEXT)
        || (statement.contains("?1") && attribute.kind().compareTo(Kind.DATE) >= 0)
        || (statement.startsWith("insert") && side.model.shape().id() != Model.Id.NUMBER)) {
      return; // not valid for the plain twin
    }
    boolean assigns = statement.contains("set e.%2$s");
    boolean searches = statement.contains("where e.%2$s") && statement.contains("?1");
    side.mayBeRefused =
        !statement.contains("'Oslo'")
            && !statement.contains("'Bern'")
            && !(assigns && attribute.bindTo().isEmpty())
            && !(searches && Searches.supports(attribute));
    String query =
        statement.formatted(entity, attribute.path(), serial, 1000 + random.nextInt(1 << 20));
    Object value = side.value(attribute, random);
    side.observe(query, value);
    side.factory.inTransaction(
        session -> {
          var mutation = session.createMutationQuery(query);
          side.observe(
              (query.contains("?1") ? mutation.setParameter(1, value) : mutation).executeUpdate());
        });
    side.forgetMissingRows();
  }
}
