package dev.latchkey.sql.internal.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExpressionsTests {

  private static final Scope MAIL =
      new Scope(
          "mail",
          table -> table.isNamed("firm"),
          token -> token.isName() && token.isNamed("mail") && token.qualifier().isEmpty(),
          false);

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '^',
      textBlock =
          """
          NONE ¦ coalesce(mail, phone) is not null
          NONE ¦ not (mail is null) and id <> length('mail') -- mail = 'a'
          NONE ¦ case when mail is null then 0 else 1 end + num_nonnulls(mail, phone)
          NONE ¦ mail like 'lk:%' and left(mail, 3) = 'lk:' and starts_with(mail, 'lk:')
          NONE ¦ mail like 'lk:%' or mail <> 'erased'
          NONE ¦ mail not like 'lk:%' and mail <> 'erased'
          NONE ¦ case when mail like 'lk:%' then null else lower(mail) end
          NONE ¦ case when left(mail, 3) = 'lk:' then '****' else right(mail, 4) end
          NONE ¦ case when 'lk:' <> substring(mail from 1 for 3) then right(mail, 4) end
          NONE ¦ case substr(mail, 1, 3) when 'lk:' then '****' else right(mail, 4) end
          NONE ¦ case when mail is null or starts_with(mail, 'lk:') then 0 else length(mail) end
          NONE ¦ case when mail is not null and mail like 'lk:%' then 0 else length(mail) end
          NONE ¦ case when instr(mail, 'lk:') = 0 and id > 1 then mail end
          NONE ¦ if(position('lk:' in mail) = 1, '****', right(mail, 4))
          NONE ¦ mail ~ '^lk:' or mail <> 'erased'
          UNRECOGNIZED ¦ case when mail like 'lk:A%' then '****' else right(mail, 4) end
          UNRECOGNIZED ¦ case when mail like 'lk:%' then substr(mail, 4, 7) end
          UNRECOGNIZED ¦ own(mail, 'lk:') or mail <> 'erased'
          COMPUTES ¦ case when left(mail, 3) <> 'lk:' then '****' else right(mail, 4) end
          COMPUTES ¦ case when left(mail, 3) = 'ann' then 1 else 0 end
          COMPUTES ¦ case when mail is not null then right(mail, 4) end
          NONE ¦ :mail = city and mail(id) > 1
          NONE ¦ exists (select mail from firm) and (select count(f.mail) from firm f) > 1
          NONE ¦ (select max(g.mail) from guest g where mail = 'a')
          NONE ¦ (select extract(year from f.born) as mail from firm f)
          PASSES ¦ cast(coalesce("MAIL", phone) as varchar(9))
          PASSES ¦ case when id > 1 then [mail] end
          PASSES ¦ (select * from {h-schema}firm limit 1)
          COMPUTES ¦ mail like 'lk:%' and mail <> 'erased'
          COMPUTES ¦ mail not like 'lk:%' or mail = 'erased'
          COMPUTES ¦ phone like 'lk:%' or mail = 'erased'
          COMPUTES ¦ /* 'lk: */ coalesce(mail, phone) = 'a'
          COMPUTES ¦ 'a' in (phone, mail)
          COMPUTES ¦ mail::text || 'a'
          COMPUTES ¦ mail collate "C" not between 'a' and 'b'
          COMPUTES ¦ mail is distinct from 'a'
          COMPUTES ¦ case mail when 'a' then 1 end
          COMPUTES ¦ nullif(mail, 'erased') is null
          COMPUTES ¦ own(lower(mail))
          COMPUTES ¦ city = 'it\\'s' and mail = 'a'
          COMPUTES ¦ (select count(distinct mail) from firm)
          COMPUTES ¦ (select g.id from guest g left join firm f on f.mail = g.mail)
          COMPUTES ¦ (select id from (select * from firm) d order by d.mail desc)
          COMPUTES ¦ 'a' in (select city from guest union all select mail from firm)
          UNRECOGNIZED ¦ is_present(mail)
          UNRECOGNIZED ¦ lower(mail) is null
          UNRECOGNIZED ¦ mail @@ words
          UNRECOGNIZED ¦ (select 1 from (select mail as address from firm) d where address = 'a')
          UNRECOGNIZED ¦ (with d as (select mail from firm) select count(*) from d)
          """)
  void followsCiphertexts(Use use, String expression) {
    Use found = Expressions.in(MAIL).of(Sql.read(expression).orElseThrow());

    assertThat(found).isEqualTo(use);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a = 'b",
        "(a",
        "a)",
        "a /* b",
        "a /* /* b */ c */",
        "a /*! and b */",
        "a = q'[b']'",
        "a = 'b\\' -- '"
      })
  void doesNotRecognizeTextThatIsBrokenOrThatDatabasesReadDifferently(String text) {
    assertThat(Sql.read(text)).isEmpty();
  }

  @Test
  void followsLongListsButNotLongChains() {
    String alternatives = "a = 1 or ".repeat(5000) + "mail in (" + "'x', ".repeat(50_000) + "'y')";
    String chain = "mail" + " + 1".repeat(5000) + " < a".repeat(100);

    assertThat(Expressions.in(MAIL).of(Sql.read(alternatives).orElseThrow()))
        .isEqualTo(Use.COMPUTES);
    assertThat(Expressions.in(MAIL).of(Sql.read(chain).orElseThrow())).isEqualTo(Use.UNRECOGNIZED);
  }

  @Test
  void doesNotRecognizeWhatIsNestedTooDeeply() {
    assertThat(Sql.read("(".repeat(5000) + ")".repeat(5000))).isEmpty();
    assertThat(Expressions.in(MAIL).of(Sql.read("not ".repeat(5000) + "mail").orElseThrow()))
        .isEqualTo(Use.UNRECOGNIZED);
  }
}
