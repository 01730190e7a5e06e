package dev.latchkey.sql.internal.dialect;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads the update triggers of PostgreSQL, and spells how they can skip some columns. */
final class PostgresTriggers {

  /**
   * The columns in the {@code update of} of the triggers with a name, in the tables of {@code
   * tree}. There are none if one partition's trigger has no such list.
   */
  static final String FIRING_COLUMNS =
      """
      , named as (select tgrelid, tgattr from pg_trigger join tree on tgrelid = id
        where tgname = ?::name)
      select attname from named join pg_attribute on attrelid = tgrelid and attnum = any(tgattr)
      where not exists (select from named where cardinality(tgattr::int2[]) = 0)
      """;

  /**
   * The definitions of the triggers with a name that can be replaced with an {@code update of}, and
   * the columns whose updates fire them. The copies in partitions are left out, and a column that
   * older versions lack is read through JSON.
   */
  static final String REPLACEABLE =
      """
      select pg_get_triggerdef(t.oid, true), c.names, c.quoted
      from pg_trigger t join tree on t.tgrelid = id,
        lateral (select array_agg(attname::text order by attnum) as names,
            array_agg(quote_ident(attname) order by attnum) as quoted
          from pg_attribute a
          where attrelid = t.tgrelid and attnum > 0 and not attisdropped
            and coalesce(to_jsonb(a) ->> 'attgenerated', '') = ''
            and (cardinality(t.tgattr::int2[]) = 0 or attnum = any(t.tgattr))) c
      where t.tgname = ?::name and t.tgenabled = 'O' and t.tgconstraint = 0
        and t.tgoldtable is null and t.tgnewtable is null and t.tgtype & 64 = 0
        and c.names is not null
        and not exists (select from pg_depend d
          where d.classid = 'pg_trigger'::regclass and d.refclassid = d.classid and d.objid = t.oid)
      """;

  private static final String NAME = "(?:\"[^\"]*\"|[^\\s\",])++";

  private static final Pattern UPDATE =
      Pattern.compile(
          "create (trigger %1$s (?:\\w+ )+?update)(?: of %1$s(?:, %1$s)*+)? ".formatted(NAME));

  private static final Pattern PARTS = Pattern.compile("\"[^\"]*\"|'([^']*)'|([^\"']+)");

  private PostgresTriggers() {}

  /**
   * Returns the statement that replaces the trigger in a row of {@link #REPLACEABLE}. Returns null
   * if no column is left, or if the definition has other literals than columns: the arguments of a
   * trigger that calls a service can contain a token.
   */
  static @Nullable String skipping(ResultSet row, Predicate<String> isSkipped) throws SQLException {
    List<String> names = texts(row, 2);
    List<String> quoted = texts(row, 3);
    List<String> left =
        IntStream.range(0, names.size())
            .filter(i -> !isSkipped.test(names.get(i)))
            .mapToObj(quoted::get)
            .toList();
    String definition = PARTS.matcher(row.getString(1)).replaceAll(PostgresTriggers::inLowerCase);
    boolean hasLiterals =
        PARTS
            .matcher(definition)
            .results()
            .anyMatch(part -> part.group(1) != null && !names.contains(part.group(1)));
    Matcher update = UPDATE.matcher(definition);
    return left.isEmpty() || hasLiterals || !update.lookingAt()
        ? null
        : "create or replace %s of %s %s"
            .formatted(
                update.group(1), String.join(", ", left), definition.substring(update.end()));
  }

  private static String inLowerCase(MatchResult part) {
    return Matcher.quoteReplacement(
        part.group(2) == null ? part.group() : part.group().toLowerCase(Locale.ROOT));
  }

  private static List<String> texts(ResultSet row, int index) throws SQLException {
    return List.of((String[]) row.getArray(index).getArray());
  }
}
