package dev.latchkey.sql.internal.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.KeyMeaning;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyMeaningTests {

  private static TableIndex key(String... parts) {
    return TableIndex.of("k", SqlName.of("t"), TableIndex.Kind.UNIQUE_INDEX, List.of(parts));
  }

  @Test
  void distinguishesGroupingsAndCasts() {
    assertThat(KeyMeaning.of(key("x").where("a and (b or c)")))
        .isNotEqualTo(KeyMeaning.of(key("x").where("(a and b) or c")));
    assertThat(KeyMeaning.of(key("(x::date)"))).isNotEqualTo(KeyMeaning.of(key("x")));
  }

  @Test
  void leavesOutOnlyTheRowsWithoutAnIndexOnSqlServer() {
    TableIndex key = key("email_index", "deleted_at").where("(shop > 0)");
    TableIndex created =
        new SqlServerDdl(null).allowingNulls(key, List.of(SqlName.of("email_index")));

    assertThat(created.filter()).isEqualTo("(shop > 0) and email_index is not null");
    assertThat(KeyMeaning.of(created)).isEqualTo(KeyMeaning.of(key));
  }
}
