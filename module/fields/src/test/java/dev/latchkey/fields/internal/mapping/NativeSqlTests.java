package dev.latchkey.fields.internal.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.internal.mapping.Searchable.Use;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeSqlTests {

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '^',
      textBlock =
          """
          SQL_SELECT ¦ select email from account where id = ?1
          SQL_SELECT ¦ select A."EMAIL" as login from shop.account a join visit v on v.id = a.id
          SQL_SELECT ¦ select * from account
          SQL_SELECT ¦ select name from guest union all select email from account
          SQL_SELECT ¦ select email from account where email_index in :indexes
          SQL_COMPARE ¦ select count(*) from account where lower(email) = :#{#user.email}
          SQL ¦ select id from account order by email
          SQL ¦ with a as (select email from account) select * from a
          SQL_COMPARE ¦ delete from account a where a.email = ?
          SQL_COMPARE ¦ select id from account where email not in ('', 'n/a')
          SQL ¦ select count(*) from account where email <> ''
          SQL ¦ select count(*) from account where coalesce(trim(email), '') = ''
          SQL ¦ delete from account where email = ''
          SQL ¦ insert into account (id) values (?) returning email
          SQL_ASSIGN ¦ update account set email = ''
          SQL_WRITE ¦ update account set email = 'lk:AQ'
          SQL ¦ update account set name = ? where id = ? returning email
          SQL ¦ insert into archive (email) select email from account
          SQL_ASSIGN ¦ update account set email = :email where id = :id
          SQL_ASSIGN ¦ update account a set a.name = ?, a.email = 'erased'
          SQL_ASSIGN ¦ insert into account (id, email) values (?, ?) on conflict do nothing
          SQL_WRITE ¦ insert into account(id, email) select id, name from guest
          SQL_WRITE ¦ insert ignore into account values (?, ?)
          SQL_ASSIGN ¦ merge into account using guest g on 1 = 1 when matched then update set email = ?
          SQL_ASSIGN ¦ update account set email = ?, email_index = null where email_index = ?
          SQL_ASSIGN ¦ update visit v join account a on a.id = v.id set a.email = ? where v.id = ?
          SQL_ASSIGN ¦ update low_priority ignore account set email = ?
          ¦ update account set email = ?, email_index = ? where id = ?
          SQL_CLEAR ¦ update account set email = null where id = ?
          ¦ update account set email = null, email_index = null where id = ?
          ¦ update account set name = :email where email is not null
          ¦ update guest set email = ? where id in (select id from account)
          ¦ insert into account (id, email) values (?, null)
          ¦ insert into account (id, name) values (?, 'email')
          ¦ select g.email from guest g join account a on a.id = g.id
          ¦ select count(email) from account where email like 'lk:%'
          ¦ select /* ciphertext */ email from account
          """)
  void findsWhatSqlDoesWithAColumn(Use use, String sql) {
    assertThat(NativeSql.of(sql).use("account", "email", "email_index", _ -> true))
        .isEqualTo(Optional.ofNullable(use));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      textBlock =
          """
          true ¦ update account set email = ?, i = ? where id = ?
          true ¦ update /* ciphertext */ account a set a.email = null, a.i = null where n = ?
          true ¦ insert into account (id, email, i) values (?, ?, ?)
          true ¦ insert into account (id, email, i) select id, email, i from archive
          true ¦ insert into account (i, n) values (?, ?) on conflict (id) do update set i = ?
          false ¦ update account set email = ?, i = ?, n = ? where id = ?
          false ¦ insert into account (id, i, n) select id, i, n from archive
          false ¦ update account set name = ? where i in (:indexes)
          false ¦ update guest set i = ? where id in (select id from account)
          false ¦ select i from account where i = ? for update
          false ¦ delete from account where i = ?
          """)
  void findsSqlThatWritesAnIndexWithoutItsNextColumn(boolean omits, String sql) {
    assertThat(NativeSql.of(sql).omitsNextColumn("account", "i", "n")).isEqualTo(omits);
  }
}
