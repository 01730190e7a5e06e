package dev.latchkey.jpa.twin;

import static dev.latchkey.jpa.twin.Model.any;

import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.hibernate.Session;
import org.hibernate.query.SelectionQuery;

/** The ordinary searches of an application. Each runs twice, the second time from a cached plan. */
record Searches(Side side, Random random) {

  /** The kinds that the reference lists as searchable without a normalization. */
  private static final Set<Kind> SEARCHABLE =
      EnumSet.of(
          Kind.TEXT,
          Kind.BYTES,
          Kind.INTEGER,
          Kind.LONG,
          Kind.BOOLEAN,
          Kind.ENUM,
          Kind.UUID,
          Kind.DAY,
          Kind.PRIMITIVE,
          Kind.CHARACTER,
          Kind.BYTE,
          Kind.SHORT,
          Kind.BIG_INTEGER);

  static boolean supports(Attribute attribute) {
    return attribute.isIndexed() && SEARCHABLE.contains(attribute.kind());
  }

  void perform() {
    List<Attribute> searchable =
        side.model.attributes().stream().filter(Searches::supports).toList();
    if (searchable.isEmpty()) {
      return;
    }
    Attribute attribute = searchable.get(random.nextInt(searchable.size()));
    String condition =
        any(
            random,
            "e.%1$s = :value",
            "e.%1$s <> :value",
            "not (:value = e.%1$s) or e.%1$s is null",
            "e.%1$s in :values",
            "e.%1$s not in :values",
            "e.%1$s in (:value, :other)",
            "e.serial in (select o.serial from %2$s o where o.%1$s = :value)",
            "exists (select 1 from %2$s o where o.serial <> e.serial and e.%1$s <> :value)",
            attribute.kind() == Kind.TEXT
                ? "e.%1$s = :value or concat('secret of ', e.city) = :value"
                : "e.%1$s = :value or e.city = 'Oslo'");
    String query =
        ("select e.serial from %2$s e where " + condition + " order by e.serial")
            .formatted(attribute.path(), side.model.entity());
    for (int run = 0; run < 2; run++) {
      Object value = side.value(attribute, random);
      Object other = side.value(attribute, random);
      side.factory.inSession(
          session -> side.observe(query, value, other, serials(session, query, value, other)));
    }
  }

  private static List<Long> serials(Session session, String text, Object value, Object other) {
    SelectionQuery<Long> query = session.createSelectionQuery(text, Long.class);
    if (text.contains(":values")) {
      return query.setParameterList("values", List.of(value, other)).list();
    }
    query.setParameter("value", value);
    return (text.contains(":other") ? query.setParameter("other", other) : query).list();
  }
}
