package dev.latchkey.fields;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.FieldProperties;
import dev.latchkey.fields.internal.value.PlaintextPolicy;
import dev.latchkey.key.live.internal.KeysetRegistry;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.data.mapping.context.MappingContext;

/**
 * Auto-configuration of {@code @RotatingKey("customers") FieldCipher} and
 * {@code @RotatingKey("customers-index") BlindIndex}.
 *
 * @since 0.1
 */
@AutoConfiguration(after = KeysetAutoConfiguration.class)
@ConditionalOnBean(KeysetRegistry.class)
@EnableConfigurationProperties(FieldProperties.class)
@Import(FieldCipherAutoConfiguration.Watch.class)
public final class FieldCipherAutoConfiguration {

  /** The property source that Spring Boot adds to the context of every test. */
  private static final String TEST = "Inlined Test Properties";

  @Bean
  ColumnCiphers latchkeyColumnCiphers(
      KeysetRegistry keysets,
      FieldProperties properties,
      ConfigurableEnvironment environment,
      ListableBeanFactory beans) {
    boolean isTest = environment.getPropertySources().contains(TEST);
    return new ColumnCiphers(
        keysets,
        new PlaintextPolicy(properties.acceptPlaintext(), !isTest, properties.plaintext()),
        new UncountedColumns(beans).uses());
  }

  @Bean
  ConfiguredModesCheck latchkeyConfiguredModesCheck(ColumnCiphers ciphers) {
    return new ConfiguredModesCheck(ciphers);
  }

  @Bean
  FieldCiphers latchkeyFieldCiphers(ColumnCiphers ciphers) {
    return new FieldCiphers(ciphers);
  }

  @Bean
  BlindIndexes latchkeyBlindIndexes(KeysetRegistry keysets) {
    return new BlindIndexes(keysets);
  }

  /** Imports the checks by name, since their package depends on this one. */
  static class Watch implements ImportSelector {

    @Override
    public String[] selectImports(AnnotationMetadata metadata) {
      return new String[] {"dev.latchkey.fields.internal.watch.WatchConfiguration"};
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MappingContext.class)
  static class SpringData {

    @Bean
    UnsupportedStores latchkeyUnsupportedStores(ListableBeanFactory beans) {
      return new UnsupportedStores(beans);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class Meters {

    @Bean
    MeterBinder latchkeyPlaintextReads(ColumnCiphers ciphers) {
      return registry ->
          ciphers
              .plaintext()
              .forEachColumn(
                  (column, reads) ->
                      FunctionCounter.builder("latchkey.plaintext.reads", reads, LongAdder::sum)
                          .description("How often this instance read a value that is not encrypted")
                          .tag("column", column)
                          .register(registry));
    }
  }
}
