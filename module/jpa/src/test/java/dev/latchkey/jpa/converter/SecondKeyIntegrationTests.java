package dev.latchkey.jpa.converter;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.converter.Converters.RIGHT;
import static dev.latchkey.jpa.converter.Converters.WRONG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.jpa.converter.Converters.Ctr;
import dev.latchkey.jpa.converter.Converters.OldKey;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionSource;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** With AES-CTR and three characters, about one row in seven of another key seems to decrypt. */
class SecondKeyIntegrationTests {

  /** Is also a bean, and notes the instances that runs use. */
  public static class Watched extends Ctr {
    private final Calls calls;

    public Watched(OldKey key, Calls calls) {
      super(key);
      this.calls = calls;
    }

    @Override
    String decrypt(String stored) {
      (Thread.currentThread().getName().startsWith("latchkey-reencrypt")
              ? calls.ofRuns
              : calls.ofOthers)
          .add(this);
      return super.decrypt(stored);
    }
  }

  public static final class Calls {
    final Set<Watched> ofRuns = ConcurrentHashMap.newKeySet();
    final Set<Watched> ofOthers = ConcurrentHashMap.newKeySet();
  }

  @Entity(name = "card")
  static class Card {
    @Id Long id;

    /** Leads the pass that also writes the later columns. */
    @Encrypted(value = "customers", plaintext = Plaintext.ACCEPT)
    String alias;

    @Encrypted(
        value = "customers",
        plaintext = Plaintext.ACCEPT,
        index = @BlindIndex(keyset = "index"),
        formerly = @Formerly(converter = Watched.class))
    String pin;
  }

  @TempDir Path keys;

  private final Calls calls = new Calls();
  private final Schema schema =
      Database.POSTGRESQL
          .create()
          .execute(
              "create table card (id bigint primary key, alias text, pin text, pin_index bytea)");

  private static String pin(long id) {
    return Long.toString(36 * 36 + id, 36);
  }

  private void seed(long from, long to, OldKey key) {
    schema.execute(
        LongStream.rangeClosed(from, to)
            .mapToObj(id -> "(%s, 'alias', '%s')".formatted(id, new Ctr(key).encrypt(pin(id))))
            .collect(Collectors.joining(", ", "insert into card (id, alias, pin) values ", "")));
  }

  private ApplicationContextRunner with(OldKey key) {
    return Application.version(schema, keys, Card.class)
        .withBean(OldKey.class, () -> key)
        .withBean(Calls.class, () -> calls)
        .withBean(Watched.class);
  }

  private long count(String condition) {
    return Long.parseLong(schema.text("select count(*) from card where " + condition));
  }

  private void assertUntouched(String rows) {
    assertThat(count(rows + " and (pin like 'lk:%' or pin_index is not null)")).isZero();
  }

  @Test
  void leavesTheRowsOfAnotherKeyUntilARunHasThatKey() {
    seed(1, 600, RIGHT);
    seed(601, 1_200, WRONG);
    seed(1_201, 1_800, RIGHT);
    Wire wire = new Wire();
    wire.updatesLeft.set(5);

    run(
        with(RIGHT).withInitializer(context -> context.getBeanFactory().addBeanPostProcessor(wire)),
        it -> {
          assertThat(it.reencrypt("customers").problem()).isNotNull();
          assertThat(count("pin like 'lk:%'")).isBetween(500L, 1_000L);
          wire.updatesLeft.set(Integer.MAX_VALUE);
          it.awaitReencryption("customers");
          assertThat(it.keyset("customers").status().reencryption().failures())
              .anyMatch(row -> row.reason().contains("may be garbage from another key"));
          assertThat(count("pin like 'lk:%'")).isBetween(1_150L, 1_200L);
          assertThat(it.reencrypt("customers").problem()).contains("Nothing was written");
        });
    assertUntouched("id between 601 and 1200");

    run(
        with(WRONG),
        it -> {
          it.awaitReencryption("customers");
          assertThat(count("pin not like 'lk:%'")).isLessThanOrEqualTo(100);
          it.inTransaction(
              session -> {
                for (long id :
                    session
                        .createNativeQuery(
                            "select id from card where pin not like 'lk:%'", Long.class)
                        .list()) {
                  session
                      .createMutationQuery("update card set pin = ?1 where id = ?2")
                      .setParameter(1, pin(id))
                      .setParameter(2, id)
                      .executeUpdate();
                }
                assertThat(session.createQuery("from card", Card.class).list())
                    .hasSize(1_800)
                    .allMatch(card -> card.pin.equals(pin(card.id)));
              });
          assertThat(it.reencrypt("customers").failed()).isZero();
        });
  }

  @Test
  void judgesRowsThatArriveDuringTheRun() {
    seed(1, 300, RIGHT);

    run(
        with(RIGHT),
        it -> {
          Reencryption<?> indexes =
              it.context().getBean(ReencryptionSource.class).reencryptions().stream()
                  .filter(each -> each.what().endsWith("pin_index"))
                  .findFirst()
                  .orElseThrow();
          var end =
              indexes
                  .withBatch(100)
                  .onProgress(
                      progress -> {
                        if (progress.read() == 100) {
                          seed(301, 600, WRONG);
                        }
                      })
                  .run();
          assertThat(end.failed()).isEqualTo(300);
        });

    assertUntouched("id > 300");
  }

  @Test
  void sharesNoInstanceWithTheApplication() {
    seed(1, 5, RIGHT);

    run(
        with(RIGHT),
        it -> {
          calls.ofOthers.clear();
          assertThat(it.find(Card.class, 1L).pin).isEqualTo(pin(1));
          Set<Watched> ofRequests = Set.copyOf(calls.ofOthers);

          assertThat(it.reencrypt("customers").failed()).isZero();

          assertThat(calls.ofRuns)
              .isNotEmpty()
              .doesNotContainAnyElementsOf(ofRequests)
              .doesNotContain(it.context().getBean(Watched.class));
        });
  }
}
