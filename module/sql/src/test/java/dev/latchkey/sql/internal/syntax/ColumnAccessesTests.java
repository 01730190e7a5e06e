package dev.latchkey.sql.internal.syntax;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ColumnAccessesTests {

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '´',
      textBlock =
          """
    select * from customer where email = :a                                          => COMPARED :a
    SELECT * FROM "Customer" c WHERE c.id > 1 AND NOT :a <> c.`EMAIL` ORDER BY 1     => COMPARED :a
    select * from customer where (:a is null or lower(email) = lower(trim(:a)))      => COMPARED :a
    select * from customer where email not in (:a, 'b') limit 1                      => COMPARED :a, COMPARED 'b'
    select * from customer where email in :a for update                              => COMPARED :a
    select * from customer where email = any(cast(:a as text[]))                     => COMPARED :a
    select * from customer where :a in (email, name)                                 => COMPARED :a
    select * from customer where email is not distinct from :a::text                 => COMPARED :a
    select * from customer where coalesce(email, '') = :a                            => COMPARED :a
    select * from customer where email between 1 and 2                               => COMPARED 1
    select * from customer where email like %:a% escape '!'                          => MATCHED :a
    select * from customer where email ilike '%' || :a                               => MATCHED '%' :a
    select * from customer where upper(email) like upper(concat(?1, '%'))            => MATCHED ?1 '%'
    select * from customer where email like '%' + :a + '%'                           => MATCHED '%' :a '%'
    select * from customer where email like concat('%', coalesce(:a, ''), '%')       => MATCHED '%' :a '%'
    select * from customer where email = any(array[:a])                              => COMPARED :a
    update customer set email = coalesce(nullif(:a, ''), email)                      => ASSIGNED :a
    update customer set email = concat('erased-', id, :a)                            => ASSIGNED 'erased-' :a
    update customer set email = email || '.old'                                      => ASSIGNED '.old'
    select * from orders o join customer c on c.id = o.c and c.email = ?             => COMPARED ?
    select * from orders o, customer where email = ?                                 => COMPARED ?
    select exists(select 1 from customer where email = ?1)                           => COMPARED ?1
    select sum(case when email = 'a' then 1 else 0 end) from customer                => COMPARED 'a'
    select 1 from customer c where exists (select 1 from lead where c.email = :a)    => COMPARED :a
    select 1 from (select id from customer where email = :a) found                   => COMPARED :a
    select id from lead union all select id from customer where email = :a           => COMPARED :a
    with gone as (delete from customer where email = :a returning id) select 1       => COMPARED :a
    with customer as (select * from customer where email = :a) select 1              => COMPARED :a
    delete from customer where email = :a returning *                                => COMPARED :a
    delete from orders o using customer c where o.c = c.id and c.email = :a          => COMPARED :a
    delete o from orders o join customer c using (id) where c.email = :a limit 1     => COMPARED :a
    delete from orders where c in (select id from customer where email = :a);        => COMPARED :a
    update customer set name = :n, email = :a where email = :b                       => ASSIGNED :a, COMPARED :b
    update customer c set c.email = coalesce(:a, c.email)                            => ASSIGNED :a
    update customer set email = case when id = 1 then :a else email end              => ASSIGNED :a
    update customer set (name, email) = (:n, 'erased')                               => ASSIGNED 'erased'
    update orders o join customer c on o.c = c.id set c.email = :a                   => ASSIGNED :a
    update lead set email = :b from customer c where c.email = :a                    => COMPARED :a
    update lead set c = (select id from customer where email = :a)                   => COMPARED :a
    insert into customer (id, email) values (1, :a), (2, lower(:b)) returning id     => INSERTED :a, INSERTED :b
    insert ignore into customer set email = :a                                       => ASSIGNED :a
    insert into customer (id, email) select 1, :a from lead where email = :b         => INSERTED :a
    insert into customer (id) values (1) on conflict (id) do update set email = :a   => ASSIGNED :a
    insert into customer (id) values (1) on duplicate key update email = :a          => ASSIGNED :a
    insert into lead (email) select :b from customer where email = :a                => COMPARED :a
    merge into customer (id, email) key (id) values (1, :a)                          => INSERTED :a
    merge into customer c using lead l on c.email = :a when matched then delete      => COMPARED :a
    merge into customer using lead on 1 = 1 when matched then update set email = :a when not matched then insert (email) values (:b) => ASSIGNED :a, INSERTED :b
    insert into customer values (1, :a, :b), (2, 'b', :c)                            => INSERTED :a, INSERTED 'b'
    insert into customer (select 1, :a from lead)                                    => INSERTED :a
    merge into customer key (id) values (1, :a)                                      => INSERTED :a
    update low_priority ignore customer set email = :a                               => ASSIGNED :a
    """)
  void findsWhatIsCertainlyComparedOrAssigned(String sql, String values) {
    assertThat(found(sql)).isEqualTo(values);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select email from customer where name = :a order by email",
        "select * from customer where email is null or email is not null and name = :a",
        "select * from customer where length(email) > 9 and left(email, 3) = :a",
        "select * from customer where name = 'email = 1' -- and email = :a",
        "select * from customer c join lead l on l.email = c.email where l.email = :a",
        "select * from customer where id in (select c from lead where email = :a)",
        "select * from customer where email in (select email from lead where id = :a)",
        "select * from customer where email = (select :a, :b)",
        "select * from customer where email = encrypted(:a)",
        "select * from lead customer where customer.email = :a",
        "select * from (select name as email from customer) c where email = :a",
        "with customer as (select * from lead) select * from customer where email = :a",
        "insert into customer (id, email) select id, email from archive where email = :a",
        "insert into archive (id, email) select id, email from customer where id = :a",
        "insert into lead (email) values (:a) on conflict (email) do update set email = :a",
        "insert into customer values (:a)",
        "insert into customer default values",
        "insert into customer select l.*, :a from lead l",
        "insert into lead values (1, :a)",
        "update customer set email = null, name = :a where id = :b",
        "update customer set email = (select email from archive where id = :a)",
        "update lead set email = :a from customer c where c.id = lead.c",
        "update lead l join customer c on c.id = l.c set l.email = :a",
        "delete from lead where email = :a and c in (select id from customer)",
        "select substring(email from 4), trim(' ' from email) from customer",
        "update customer set email = concat('', :a, email)",
        "call erase(:a)",
        "with",
        "update",
        "delete",
        "insert into",
        ""
      })
  void findsNothingThatMayBeRight(String sql) {
    assertThat(found(sql)).isEmpty();
  }

  private static String found(String sql) {
    return ColumnAccesses.of(
            Sql.read(sql).orElseThrow(), it -> it.isNamed("customer"), "email", () -> 1)
        .given()
        .stream()
        .map(
            it ->
                it.purpose() + it.parts().stream().map(Token::text).collect(joining(" ", " ", "")))
        .collect(joining(", "));
  }
}
