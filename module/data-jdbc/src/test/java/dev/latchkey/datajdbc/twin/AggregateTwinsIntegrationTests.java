package dev.latchkey.datajdbc.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.datajdbc.EncryptedAggregatesAutoConfiguration;
import dev.latchkey.datajdbc.twin.Shape.Kind;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.jdbc.core.convert.JdbcCustomConversions;
import org.springframework.data.jdbc.core.dialect.JdbcDialect;
import org.springframework.data.jdbc.core.mapping.JdbcMappingContext;
import org.springframework.data.jdbc.repository.support.JdbcRepositoryFactoryBean;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * An application gets the same results with {@code @Encrypted} as without it, or a refusal before
 * anything is lost. To repeat one seed, pass {@code -Dtwins.seed=N}.
 */
class AggregateTwinsIntegrationTests {

  @TempDir Path directory;

  @TestFactory
  Stream<DynamicTest> behaveAlikeOnPostgreSql() throws IOException {
    return twins(Database.POSTGRESQL, IntStream.of(1, 2, 3, 117), 1);
  }

  @TestFactory
  @Tag("thorough")
  Stream<DynamicTest> behaveAlikeWithFurtherSeeds() throws IOException {
    return twins(Database.POSTGRESQL, IntStream.rangeClosed(4, 8), 1);
  }

  @TestFactory
  @Tag("thorough")
  Stream<DynamicTest> behaveAlikeWithManySeeds() throws IOException {
    return twins(Database.POSTGRESQL, IntStream.range(100, 160), 2);
  }

  @TestFactory
  @Tag("thorough")
  Stream<DynamicTest> behaveAlikeOnMariaDb() throws IOException {
    return twins(Database.MARIADB, IntStream.range(200, 230), 2);
  }

  @TestFactory
  @Tag("mysql")
  Stream<DynamicTest> behaveAlikeOnMySql() throws IOException {
    return twins(Database.MYSQL, IntStream.range(300, 320), 2);
  }

  private Stream<DynamicTest> twins(Database database, IntStream seeds, int rounds)
      throws IOException {
    Integer only = Integer.getInteger("twins.seed");
    List<Model> models = (only == null ? seeds : IntStream.of(only)).mapToObj(Model::of).toList();
    ClassLoader classes = Sources.compile(models, directory);
    HikariDataSource pool = database.pool();
    return models.stream()
        .map(
            model -> {
              Twin plain = twin(new Sources(model, false), database, classes);
              Twin encrypted = twin(new Sources(model, true), database, classes);
              return dynamicTest(model.toString(), () -> compare(plain, encrypted, pool, rounds));
            })
        .onClose(pool::close);
  }

  private static Twin twin(Sources sources, Database database, ClassLoader classes) {
    return new Twin(sources, new Schema(sources, database), classes);
  }

  private static void compare(Twin plain, Twin encrypted, DataSource database, int rounds) {
    List<Twin> both = List.of(plain, encrypted);
    both.forEach(twin -> twin.schema().statements().forEach(new JdbcTemplate(database)::execute));
    Model model = plain.sources().model();
    new ApplicationContextRunner()
        .withClassLoader(plain.classes())
        .withInitializer(context -> register(model, both, (GenericApplicationContext) context))
        .withBean(DataSource.class, () -> database, bean -> bean.setDestroyMethodName(""))
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class,
                FieldCipherAutoConfiguration.class,
                ReencryptionAutoConfiguration.class,
                EncryptedAggregatesAutoConfiguration.class,
                DataSourceTransactionManagerAutoConfiguration.class,
                JdbcTemplateAutoConfiguration.class,
                DataJdbcRepositoriesAutoConfiguration.class))
        .withPropertyValues(
            "latchkey.store.type=memory",
            "latchkey.rotation.recent-use=0s",
            "latchkey.keysets.twins.template=AES256_GCM")
        .run(
            context -> {
              Throwable refusal = context.getStartupFailure();
              if (refusal == null) {
                new Operations(plain, encrypted, context).perform(rounds);
              } else if (model.root().has(Kind.CONVERTED)) {
                assertThat(refusal).hasStackTraceContaining("Tag.text cannot be encrypted");
              } else {
                throw new AssertionError(model + ": " + refusal.getMessage(), refusal);
              }
            });
  }

  private static void register(Model model, List<Twin> both, GenericApplicationContext context) {
    AutoConfigurationPackages.register(context, "dev.latchkey.datajdbc.none");
    for (Twin twin : both) {
      context.registerBeanDefinition(
          twin.sources().name(),
          BeanDefinitionBuilder.rootBeanDefinition(JdbcRepositoryFactoryBean.class)
              .addConstructorArgValue(twin.type("Roots"))
              .getBeanDefinition());
    }
    List<?> converters =
        both.stream()
            .flatMap(twin -> Stream.of(twin.type("ToText"), twin.type("FromText")))
            .map(type -> type.getEnumConstants()[0])
            .toList();
    context.registerBean(
        JdbcCustomConversions.class,
        () -> JdbcCustomConversions.of(context.getBean(JdbcDialect.class), converters));
    context
        .getBeanFactory()
        .addBeanPostProcessor(
            new BeanPostProcessor() {
              @Override
              public Object postProcessBeforeInitialization(Object bean, String name) {
                if (bean instanceof JdbcMappingContext mapping) {
                  mapping.setSingleQueryLoadingEnabled(model.loadsWithOneQuery());
                }
                return bean;
              }
            });
  }
}
