package dev.latchkey.jpa.rollout;

import static dev.latchkey.jpa.Application.run;
import static dev.latchkey.jpa.Application.version;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.latchkey.fields.EncryptedColumn;
import dev.latchkey.fields.FieldCiphers;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.rotation.KeyAction;
import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.cfg.MappingSettings;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.format.AbstractJsonFormatMapper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.PropertyNamingStrategy;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/** The plaintext of a JSON column is what Hibernate's mapper makes of it, as in a plain twin. */
@ExtendWith(OutputCaptureExtension.class)
class JsonMapperTwinIntegrationTests {

  private static final int SEEDS = 8;

  private static final JsonMapper SNAKE_CASE =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .build();

  record Card(String cardNumber, DayOfWeek billedOn) {}

  record Account(
      String accountNumber,
      int dailyLimit,
      Instant openedAt,
      List<Card> allCards,
      @JsonIgnore String pin) {}

  @Entity(name = "wallet")
  static class Wallet {
    @Id long id;
    int saves;

    @JdbcTypeCode(SqlTypes.JSON)
    @Encrypted(value = "customers", plaintext = Plaintext.ACCEPT)
    Account account;

    /** Has lost the annotation of its former type. */
    @Encrypted(value = "customers", plaintext = Plaintext.ACCEPT)
    List<Card> cards;

    @JdbcTypeCode(SqlTypes.JSON)
    Account twin;

    @JdbcTypeCode(SqlTypes.JSON)
    List<Card> twinCards;
  }

  /** Lets one application try many mappers. */
  static class Mapper extends AbstractJsonFormatMapper {
    volatile JsonMapper json = SNAKE_CASE;

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // as Hibernate declares it
    protected <T> T fromString(CharSequence text, Type type) {
      return json.readValue(text.toString(), json.constructType(type));
    }

    @Override
    protected <T> String toString(T value, Type type) {
      return json.writeValueAsString(value);
    }
  }

  @TempDir Path keys;

  private final Mapper mapper = new Mapper();
  private final Schema schema = Database.POSTGRESQL.create();

  @BeforeEach
  void createTable() {
    schema.execute(
        "create table wallet (id bigint primary key, saves int default 0, account text,"
            + " cards text, twin jsonb, twin_cards jsonb)");
  }

  @Test
  void goesThereAndBackLikeItsTwinWithGeneratedMappers() {
    with(
        Wallet.class,
        "write",
        writing -> {
          writing.jobs().stop(); // or it would take part in the runs of the other version
          with(
              Wallet.class,
              "accept",
              accepting -> {
                for (int seed = 0; seed < SEEDS; seed++) {
                  compare(seed, writing, accepting);
                }
              });
        });
    with(
        Wallet.class,
        "write",
        application -> {
          assertThat(application.complete("customers", KeyAction.DECRYPT, true).failed()).isZero();
          assertPlaintextLikeTwins(SEEDS - 1);
        });
  }

  private void compare(int seed, Application writing, Application accepting) {
    Random random = new Random(new Random(seed).nextLong());
    mapper.json = mapper(seed, random);
    schema.execute("delete from wallet");
    for (long id = 0; id < 4; id++) {
      writing.save(wallet(id, random));
    }
    assertPlaintextLikeTwins(seed);
    schema.execute("update wallet set account = twin::text, cards = twin_cards::text");
    assertReadLikeTwins(accepting, seed);

    accepting.inTransaction(session -> session.find(Wallet.class, 0L).saves++);
    assertThat(accepting.reencrypt("customers").failed()).as("seed %s", seed).isZero();
    assertThat(count("account like 'lk:%' and cards like 'lk:%'")).isEqualTo(4);
    assertReadLikeTwins(accepting, seed);
    assertThat(
            column(accepting, Account.class)
                .fromText(schema.text("select account from wallet where id = 1")))
        .as("a ciphertext does not depend on the mapper, with seed %s", seed)
        .isEqualTo(accepting.find(Wallet.class, 1L).twin);
  }

  private static JsonMapper mapper(int seed, Random random) {
    List<PropertyNamingStrategy> names =
        List.of(
            PropertyNamingStrategies.LOWER_CAMEL_CASE,
            PropertyNamingStrategies.UPPER_CAMEL_CASE,
            PropertyNamingStrategies.KEBAB_CASE,
            PropertyNamingStrategies.SNAKE_CASE);
    JsonInclude.Include inclusion =
        random.nextBoolean() ? JsonInclude.Include.NON_NULL : JsonInclude.Include.ALWAYS;
    return JsonMapper.builder()
        .propertyNamingStrategy(names.get(seed % names.size()))
        .changeDefaultPropertyInclusion(it -> it.withValueInclusion(inclusion))
        .configure(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS, random.nextBoolean())
        .disable(
            DateTimeFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS,
            DateTimeFeature.READ_DATE_TIMESTAMPS_AS_NANOSECONDS)
        .configure(EnumFeature.WRITE_ENUMS_USING_INDEX, random.nextBoolean())
        .configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, random.nextBoolean())
        .build();
  }

  private static Wallet wallet(long id, Random random) {
    List<Card> cards = List.of(new Card("4111" + id, DayOfWeek.of(1 + random.nextInt(7))));
    Wallet wallet = new Wallet();
    wallet.id = id;
    wallet.twin =
        new Account(
            random.nextInt(3) == 0 ? null : "DE0" + id,
            random.nextInt(3) * 500,
            Instant.ofEpochMilli(random.nextInt(Integer.MAX_VALUE)),
            cards,
            random.nextBoolean() ? null : "1234");
    wallet.account = wallet.twin;
    wallet.twinCards = new ArrayList<>(cards);
    wallet.cards = new ArrayList<>(cards);
    return wallet;
  }

  private void assertPlaintextLikeTwins(int seed) {
    assertThat(count("account::jsonb = twin and cards::jsonb = twin_cards"))
        .as("seed %s", seed)
        .isEqualTo(4);
  }

  private static void assertReadLikeTwins(Application application, int seed) {
    for (long id = 0; id < 4; id++) {
      Wallet read = application.find(Wallet.class, id);
      assertThat(read.account).as("seed %s", seed).isEqualTo(read.twin);
      assertThat(read.cards).as("seed %s", seed).isEqualTo(read.twinCards);
    }
  }

  @Test
  void neverPassesOtherNamesInSilence(CapturedOutput log) {
    schema.execute(
        """
        insert into wallet (id, account, cards) values
        (1, '{"iban":"secret","daily_limit":5}', null),
        (2, null, '[{"pan":"secret"}]'),
        (3, '{"accountNumber":"DE03","dailyLimit":5}', null),
        (4, '{"account_number":"DE04"}', null)""");

    with(
        Wallet.class,
        "accept",
        application -> {
          assertThat(application.find(Wallet.class, 1L).account.dailyLimit()).isEqualTo(5);
          assertThat(log.getAll())
              .containsOnlyOnce("A plaintext row of wallet.account is read in part");
          assertThatException()
              .isThrownBy(() -> application.find(Wallet.class, 2L))
              .withStackTraceContaining("@Formerly(converter = ...)");

          assertThat(application.reencrypt("customers").failed()).isEqualTo(2);

          assertThat(count("account like '%secret%' or cards like '%secret%'")).isEqualTo(2);
          assertThat(application.find(Wallet.class, 3L).account.accountNumber()).isEqualTo("DE03");
          assertThat(application.find(Wallet.class, 4L).account.accountNumber()).isEqualTo("DE04");
          assertThat(log.getAll()).doesNotContain("\"secret");
        });
  }

  record Repaired(@JsonAlias("account_number") String accountNumber) {}

  @Test
  void decryptsNoRowThatWouldLoseAField() {
    with(
        Wallet.class,
        "accept",
        application -> {
          EncryptedColumn<String> raw = column(application, String.class);
          String foreign = raw.toText("{\"account_number\":\"DE01\"}");
          schema.execute(
              "insert into wallet (id, account) values (1, '%s'), (2, '%s'), (3, '%s')"
                  .formatted(
                      foreign,
                      raw.toText("{\"accountNumber\":\"DE02\",\"pin\":\"1234\"}"),
                      raw.toText("{\"accountNumber\":\"DE03\",\"pin\":null}")));

          assertThat(column(application, Repaired.class).fromText(foreign))
              .as("a row that was encrypted with the mapper's names")
              .isEqualTo(new Repaired("DE01"));
        });
    with(
        Wallet.class,
        "write",
        application -> {
          assertThat(application.complete("customers", KeyAction.DECRYPT, true).failed())
              .isEqualTo(2);

          assertThat(count("account like 'lk:%' and id < 3")).isEqualTo(2);
          assertThat(schema.text("select account from wallet where id = 3"))
              .contains("\"account_number\":\"DE03\"");
        });
  }

  static class KebabCase implements AttributeConverter<Card, String> {
    private final JsonMapper json =
        JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE).build();

    @Override
    public String convertToDatabaseColumn(Card card) {
      return card == null ? null : json.writeValueAsString(card);
    }

    @Override
    public Card convertToEntityAttribute(String text) {
      return text == null ? null : json.readValue(text.getBytes(UTF_8), Card.class);
    }
  }

  @Entity(name = "wallet")
  static class Converted {
    @Id long id;

    @Encrypted(
        value = "customers",
        plaintext = Plaintext.ACCEPT,
        formerly = @Formerly(converter = KebabCase.class))
    Card account;

    @Encrypted("customers")
    String cards;
  }

  @Test
  void movesOtherNamesWithTheConverterThatItAdvises() {
    schema.execute(
        """
        insert into wallet (id, account)
        select n, '{"card-number":"4111' || n || '","billed-on":"MONDAY"}'
        from generate_series(1, 20) n""");

    with(
        Converted.class,
        "accept",
        application -> {
          assertThat(application.reencrypt("customers").problem()).isNull();

          assertThat(count("account like 'lk:%'")).isEqualTo(20);
          assertThat(application.find(Converted.class, 7L).account)
              .isEqualTo(new Card("41117", DayOfWeek.MONDAY));
        });
  }

  private int count(String condition) {
    return Integer.parseInt(schema.text("select count(*) from wallet where " + condition));
  }

  private static <T> EncryptedColumn<T> column(Application application, Class<T> type) {
    return application
        .context()
        .getBean(FieldCiphers.class)
        .of("customers")
        .column("wallet", "account", type);
  }

  private void with(Class<?> entity, String mode, Consumer<Application> test) {
    run(
        version(schema, keys, entity)
            .withBean(
                HibernatePropertiesCustomizer.class,
                () -> all -> all.put(MappingSettings.JSON_FORMAT_MAPPER, mapper))
            .withPropertyValues(
                "latchkey.fields.plaintext.wallet.account=" + mode,
                "latchkey.fields.plaintext.wallet.cards=" + mode),
        test);
  }
}
