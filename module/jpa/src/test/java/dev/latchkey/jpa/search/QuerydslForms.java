package dev.latchkey.jpa.search;

import static org.assertj.core.api.Assertions.assertThat;

import com.querydsl.core.types.Predicate;
import com.querydsl.core.types.dsl.NumberPath;
import com.querydsl.core.types.dsl.PathBuilder;
import com.querydsl.core.types.dsl.StringPath;
import com.querydsl.jpa.JPAExpressions;
import com.querydsl.jpa.impl.JPAQueryFactory;
import dev.latchkey.jpa.search.SearchForms.Form;
import dev.latchkey.jpa.search.SearchModel.Member;
import java.time.DayOfWeek;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.hibernate.Session;

/** The searches and bulk statements that Querydsl builds for {@link SearchModel}. */
final class QuerydslForms {

  private static final PathBuilder<Member> MEMBER = new PathBuilder<>(Member.class, "m");
  private static final PathBuilder<Member> OTHER = new PathBuilder<>(Member.class, "o");
  private static final NumberPath<Long> ID = MEMBER.getNumber("id", Long.class);

  final Map<String, Form> all = new LinkedHashMap<>();

  QuerydslForms() {
    where("eq", twin -> email(twin).eq("a@x"));
    where("ne", twin -> email(twin).ne("a@x"));
    where("in", twin -> email(twin).in("a@x", "b@x"));
    where("notIn", twin -> email(twin).notIn("a@x", "b@x"));
    where("isNull", twin -> email(twin).isNull());
    where("equalsIgnoreCase", twin -> email(twin).equalsIgnoreCase("CAPITAL@x"));
    where("shared constant", twin -> MEMBER.getString("name").eq("a@x").or(email(twin).eq("a@x")));
    where("number", twin -> MEMBER.getNumber("serial" + twin, Long.class).eq(1L));
    where("boolean", twin -> MEMBER.getBoolean("donor" + twin).isTrue());
    where("enum", twin -> MEMBER.getEnum("shift" + twin, DayOfWeek.class).eq(DayOfWeek.MONDAY));
    where("embedded", twin -> MEMBER.get("home" + twin).getString("street").eq("b"));
    where(
        "subquery",
        twin ->
            MEMBER
                .get("sponsor", Member.class)
                .in(
                    JPAExpressions.selectFrom(OTHER)
                        .where(OTHER.getString("token" + twin).eq("b"))));
    all.put(
        "Querydsl: join",
        (session, twin) ->
            new JPAQueryFactory(session)
                .select(email(twin))
                .from(MEMBER)
                .join(MEMBER.get("sponsor", Member.class), OTHER)
                .where(OTHER.getString("token" + twin).eq("a"))
                .orderBy(ID.asc())
                .fetch());
    all.put(
        "Querydsl: update",
        (session, twin) ->
            List.of(
                new JPAQueryFactory(session)
                    .update(MEMBER)
                    .set(email(twin), "z@x")
                    .where(email(twin).eq("a@x"))
                    .execute(),
                ids(session, email(twin).eq("z@x"))));
  }

  private void where(String name, Function<String, Predicate> condition) {
    all.put("Querydsl: " + name, (session, twin) -> ids(session, condition.apply(twin)));
  }

  private static List<Long> ids(Session session, Predicate condition) {
    List<Long> ids =
        new JPAQueryFactory(session)
            .select(ID)
            .from(MEMBER)
            .where(condition)
            .orderBy(ID.asc())
            .fetch();
    assertThat(ids).isNotEmpty();
    return ids;
  }

  private static StringPath email(String twin) {
    return MEMBER.getString("email" + twin);
  }
}
