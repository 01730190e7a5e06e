package dev.latchkey.datajdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.reencryption.ReencryptionSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.convert.converter.Converter;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Transient;
import org.springframework.data.convert.WritingConverter;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.jdbc.core.convert.DataAccessStrategyFactory;
import org.springframework.data.jdbc.core.convert.JdbcConverter;
import org.springframework.data.jdbc.core.convert.JdbcCustomConversions;
import org.springframework.data.jdbc.core.convert.MappingJdbcConverter;
import org.springframework.data.jdbc.core.convert.QueryMappingConfiguration;
import org.springframework.data.jdbc.core.dialect.JdbcH2Dialect;
import org.springframework.data.jdbc.core.mapping.AggregateReference;
import org.springframework.data.jdbc.core.mapping.JdbcMappingContext;
import org.springframework.data.relational.RelationalManagedTypes;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;

/** Wherever the annotation cannot work, the application is told before it stores plaintext. */
class IgnoredAnnotationTests {

  private final ApplicationContextRunner withoutLatchkey =
      new ApplicationContextRunner()
          .withInitializer(
              context ->
                  AutoConfigurationPackages.register(
                      (GenericApplicationContext) context, "dev.latchkey.datajdbc.none"))
          .withBean(
              JdbcCustomConversions.class,
              () -> JdbcCustomConversions.of(JdbcH2Dialect.INSTANCE, List.of(new ToJson())))
          .withConfiguration(
              AutoConfigurations.of(
                  DataSourceAutoConfiguration.class,
                  DataSourceTransactionManagerAutoConfiguration.class,
                  JdbcTemplateAutoConfiguration.class,
                  DataJdbcRepositoriesAutoConfiguration.class))
          .withPropertyValues(
              "latchkey.store.type=memory",
              "latchkey.keysets.customers.template=AES256_GCM",
              "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID());

  private final AutoConfigurations keysets =
      AutoConfigurations.of(KeysetAutoConfiguration.class, FieldCipherAutoConfiguration.class);
  private final AutoConfigurations module =
      AutoConfigurations.of(EncryptedAggregatesAutoConfiguration.class);
  private final ApplicationContextRunner application =
      withoutLatchkey.withConfiguration(keysets).withConfiguration(module);

  record Memo(@Id Long id, @Encrypted("customers") String body) {}

  record Account(@Encrypted("customers") String iban) {}

  record Json<T>(T content) {}

  @WritingConverter
  static class ToJson implements Converter<Json<?>, String> {
    @Override
    public String convert(Json<?> json) {
      return json.toString();
    }
  }

  record Converted(@Id Long id, Json<Map<String, List<Account>>> accounts) {}

  record Parent(@Id Long id, List<Child> children) {}

  record Child(List<Json<Account>> accounts) {}

  record Person(@Id @Encrypted("customers") String mail) {}

  record Composite(@Id Account id) {}

  static class Renamed {
    @Id Long id;
    String stored;

    @Encrypted("customers")
    public String getIban() {
      return stored;
    }
  }

  static Stream<Arguments> refusals() {
    return Stream.of(
        Arguments.of(Converted.class, "Account.iban cannot be encrypted: a converter writes it"),
        Arguments.of(Parent.class, "into the column of Child.accounts"),
        Arguments.of(Person.class, "Person.mail cannot be encrypted: it is an ID"),
        Arguments.of(Composite.class, "Account.iban cannot be encrypted: it is an ID"),
        Arguments.of(Renamed.class, "Renamed.getIban cannot be encrypted"));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void failsStartup(Class<?> aggregate, String message) {
    failsWith(message, knowing(application, aggregate));
  }

  @Test
  void failsStartupWithoutTheModule() {
    failsWith(
        "Memo.body cannot be encrypted: JdbcMappingContext would store it as plaintext",
        knowing(withoutLatchkey.withConfiguration(keysets), Memo.class));
  }

  @Test
  void failsStartupWithoutKeysets() {
    failsWith(
        "Memo.body cannot be encrypted: the application has no keysets",
        knowing(withoutLatchkey.withConfiguration(module), Memo.class));
  }

  static class Node {
    @Id Long id;
    List<Node> children;
    AggregateReference<Memo, Long> memo;
    String iban;

    @Transient
    @Encrypted("customers")
    String draft;

    @Encrypted("customers")
    public String getIban() {
      return iban;
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void acceptsGettersReferencesRecursionAndTransientAttributes(CapturedOutput output) {
    knowing(application, Node.class)
        .run(
            context -> {
              assertThat(context.getBean(ReencryptionSource.class).reencryptions())
                  .anyMatch(it -> it.what().equalsIgnoreCase("rows of \"node\".\"iban\""));
              assertThat(output).containsOnlyOnce("@Encrypted has no effect on Node.draft");
            });
  }

  record Indexed(
      @Id Long id,
      @Encrypted(value = "customers", index = @BlindIndex(keyset = "index")) String mail) {}

  @Test
  void failsStartupWhenAnAttributeHasAnIndex() {
    failsWith("which Spring Data JDBC does not support", knowing(application, Indexed.class));
  }

  record Plain(@Id Long id, String body) {}

  @Test
  void refusesEncryptedAggregatesInATemplateWhoseConverterIsNotABean() {
    withSecondTemplate(context -> context.getBean(JdbcMappingContext.class))
        .run(
            context -> {
              JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
              jdbc.execute("create table plain (id bigint primary key, body varchar(255))");
              JdbcAggregateTemplate second = context.getBean("second", JdbcAggregateTemplate.class);

              second.insert(new Plain(1L, "text"));

              assertThat(jdbc.queryForList("select body from plain", String.class))
                  .containsExactly("text");
              assertThatExceptionOfType(LatchkeyException.class)
                  .isThrownBy(() -> second.insertAll(List.of(new Memo(1L, "text"))))
                  .withMessageEndingWith("the JdbcConverter of 'second' is not a bean");
            });
  }

  @Test
  void failsStartupWhenOnlySuchATemplateKnowsAnEncryptedAggregate() {
    JdbcMappingContext own = new JdbcMappingContext();
    own.getRequiredPersistentEntity(Memo.class);

    failsWith("the JdbcConverter of 'second' is not a bean", withSecondTemplate(context -> own));
  }

  private ApplicationContextRunner withSecondTemplate(
      Function<ApplicationContext, JdbcMappingContext> mapping) {
    return application.withInitializer(
        context ->
            ((GenericApplicationContext) context)
                .registerBean(
                    "second",
                    JdbcAggregateTemplate.class,
                    () -> template(mapping.apply(context), context)));
  }

  private static JdbcAggregateTemplate template(
      JdbcMappingContext mapping, ApplicationContext context) {
    JdbcConverter converter = new MappingJdbcConverter(mapping, (id, path) -> List.of());
    return new JdbcAggregateTemplate(
        converter,
        new DataAccessStrategyFactory(
                converter,
                context.getBean(NamedParameterJdbcOperations.class),
                JdbcH2Dialect.INSTANCE,
                QueryMappingConfiguration.EMPTY)
            .create());
  }

  private static ApplicationContextRunner knowing(
      ApplicationContextRunner runner, Class<?> aggregate) {
    return runner.withBean(
        RelationalManagedTypes.class, () -> RelationalManagedTypes.from(aggregate));
  }

  private static void failsWith(String message, ApplicationContextRunner runner) {
    runner.run(context -> assertThat(context).getFailure().hasMessageContaining(message));
  }
}
