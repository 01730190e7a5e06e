package dev.latchkey.sql.internal.dialect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.sql.internal.catalog.Relation;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MySqlGrantsTests {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | GRANT ALL PRIVILEGES ON *.* TO `a`@`%` WITH GRANT OPTION
          true  | GRANT USAGE ON *.* TO `a`@`%`;GRANT SELECT, TRIGGER, EVENT ON `my\\_shop`.* TO `a`@`%`
          true  | GRANT TRIGGER ON `my%`.* TO `a`@`%`
          true  | GRANT TRIGGER ON `my_shop`.`firm` TO `a`@`%`
          false | GRANT TRIGGER ON `my_shop`.`other` TO `a`@`%`
          false | GRANT ALL PRIVILEGES ON `my`.* TO `a`@`%`
          false | GRANT SELECT, UPDATE ON *.* TO `TRIGGER`@`%`
          false | GRANT TRIGGER ON *.* TO `a`@`%`;REVOKE TRIGGER ON `my_shop`.* FROM `a`@`%`
          """)
  void findsThePrivilegeForATable(boolean shown, String grants) {
    Relation table = Relation.table("my_shop", "my_shop", "firm");

    assertThat(MySqlGrants.showTriggers(List.of(grants.split(";", -1)), table)).isEqualTo(shown);
  }
}
