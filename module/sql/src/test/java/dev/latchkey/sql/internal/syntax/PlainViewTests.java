package dev.latchkey.sql.internal.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** If a view is taken for all rows of its table, a key is destroyed that the others need. */
class PlainViewTests {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          select id, name from person                                       | person | name |
          select concat(a, ', from '), p.iban as name from person p;        | person | iban |
          select name from person where (id > 1) and a = ' limit '          | person | name | (id > 1) and a = ' limit '
          select top (10) id, name from person                              | person | name | unknown
          select name, count(*) over (), (select max(id) from a) from person | person | name |
          select name /* from guest */ from person -- where id > 1          | person | name |
          select name from person order by id                               | person | name |
          select name from only person                                      | person | name | unknown
          select name from person tablesample system (1)                    | person | name | unknown
          select p.name from guest g, person p                              | person | name | unknown
          select p.name from (guest g join person p on((g.id = p.id)))      | person | name | unknown
          select distinct name from person                                  | person | name | unknown
          select name from person where id > 1 limit 1                      | person | name | unknown
          select p.name from guest g join person p on g.id = p.id           | person | name | unknown
          select guest.name from guest join person on guest.id = person.id  | guest  | name | unknown
          """)
  void findsTheColumnAndWhatSelectsItsRows(
      String query, String table, String column, String condition) {
    assertThat(PlainView.of(query, "name").orElseThrow())
        .extracting(PlainView::table, PlainView::column, PlainView::condition)
        .containsExactly(table, column, condition);
  }

  @Test
  void listsTheFunctionsThatMayLeaveOutRows() {
    String query =
        "select name, lower(shop.tags_of(id)), max(id) filter (where id > 0), min(id) over (),"
            + " (select count(*) from guest) from person order by unnest(tags)";

    assertThat(PlainView.of(query, "name").orElseThrow().functions())
        .containsExactly("lower", "tags_of", "max", "unnest");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "values (1)",
        "select name from person where id = 'not closed",
        "with person as (select * from guest) select name from person",
        "select p.name from person p (name, id)",
        "select name from people()",
        "select lower(name) as name from person",
        "select name as other from person",
        "select name from person union all select name from guest",
        "select p.name from (select * from person) p",
        "select name from person join guest on true"
      })
  void findsNothingWhenTheColumnIsComputedOrItsTableIsUncertain(String query) {
    assertThat(PlainView.of(query, "name")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          tenant = current_setting('app.tenant')                | true
          ((tenant = @tenant) and (owner = current_user))       | true
          tenant = tenant_of(1)                                 | true
          tenant = other_tenant_of(1)                           | false
          ((tenant = @tenant) and (not deleted))                | false
          not deleted and tenant = @tenant                      | false
          email <> 'root@example.com'                           | false
          kind = 'tenant_of'                                    | false
          shared or tenant = @tenant                            | true
          shared or not deleted                                 | false
          (tenant = @tenant and not deleted) or @admin          | false
          created < now()                                       | false
          """)
  void knowsWhetherTheSessionsOfAllTenantsShowAllRows(String condition, boolean showAll) {
    assertThat(new SessionCondition(List.of("tenant_of")).selectsByTenant(condition))
        .isEqualTo(showAll);
  }
}
