package dev.latchkey.sql.internal.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.sql.internal.catalog.Trigger.Effect;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TriggerTests {

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      textBlock =
          """
          COMPUTES ~ begin new.mail = lower(new.mail); return new; end
          COMPUTES ~ BEGIN NEW.changed := now(); NEW."mail" := 'x;y'; RETURN NEW; END
          COMPUTES ~ begin if new.mail is not null then new.mail := md5(new.mail); end if; return new; end
          COMPUTES ~ begin select lower(new.mail) into new.mail; return new; end
          COMPUTES ~ set new.city = 'a', new.`mail` = left(new.mail, 20)
          COMPUTES ~ begin :new.mail := upper(:new.mail); end;
          COMPUTES ~ begin update shop.firm set mail = lower(mail) where id = new.id; return null; end
          ASSIGNS  ~ begin new.mail := coalesce(nullif(trim(new.mail), ''), old.mail); return new; end
          MAY_COMPUTE ~ begin if new.closed then new.mail := 'gone'; else new.mail := old.mail; end if; return new; end
          ASSIGNS  ~ begin new.mail := null; return new; end
          ASSIGNS  ~ begin if new.mail not like 'lk:%' then new.mail = lower(new.mail); end if; return new; end
          ASSIGNS  ~ begin if tg_table_name = 'other' then return new; end if; new.mail = lower(new.mail); return new; end
          UNKNOWN  ~ begin if new.mail = old.mail then return null; end if; return new; end
          UNKNOWN  ~ begin new.same := new.mail = old.mail; return new; end
          UNKNOWN  ~ begin update history set mail = lower(new.mail) where id = new.id; return new; end
          NONE     ~ begin /* new.mail = lower(new.mail); */ return new; end
          UNKNOWN  ~ begin new.city := 'not closed; return new; end
          MAY_COMPUTE ~ begin new.mail := tidy(new.mail); return new; end
          MAY_COMPUTE ~ begin /* 'lk: */ if new.closed then new.mail := 'gone'; end if; return new; end
          COMPUTES ~ begin raise notice $a$it's$a$; new.mail := lower(new.mail); return new; end
          COMPUTES ~ set new.city = 'it\\'s', new.mail = lower(new.mail)
          UNKNOWN  ~ begin new := normalized(new); return new; end
          UNKNOWN  ~ begin return normalized(new); end
          UNKNOWN  ~ begin perform tidy_up(new.id); return null; end
          UNKNOWN  ~
          NONE     ~ begin new.updated_at = now(); return new; end
          NONE     ~ set new.email = lower(new.email), new.mail_count = 1
          """)
  void readsWhatIsEvident(Effect effect, String body) {
    Location mail = new Location(Relation.table(null, "shop", "firm"), "mail");

    assertThat(new Trigger("t", true, body, "").effectOn(mail)).isEqualTo(effect);
  }
}
