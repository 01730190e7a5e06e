package dev.latchkey.datajdbc;

import dev.latchkey.autoconfigure.internal.ChecksAbsentKeysets;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.internal.mapping.GeneratedRepositories;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.reencryption.ReencryptionSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.data.relational.RelationalManagedTypes;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;

/**
 * Auto-configuration of {@code @Encrypted} attributes of Spring Data JDBC aggregates.
 *
 * @since 0.1
 */
@AutoConfiguration(
    after = {FieldCipherAutoConfiguration.class, DataJdbcRepositoriesAutoConfiguration.class})
@ConditionalOnBean(RelationalMappingContext.class)
public final class EncryptedAggregatesAutoConfiguration {

  @Bean
  static EncryptingConverter latchkeyEncryptingConverter(
      ObjectProvider<ColumnCiphers> ciphers, ListableBeanFactory beans) {

    EncryptedProperties properties = new EncryptedProperties(ciphers::getIfAvailable);
    return new EncryptingConverter(properties, new EncryptedDatabases(beans, properties));
  }

  @Bean
  static SortGuard latchkeySortGuard(EncryptingConverter converter) {
    return new SortGuard(converter.names());
  }

  @Bean
  static SqlMethods latchkeySqlMethods(EncryptingConverter converter) {
    return new SqlMethods(converter.names());
  }

  @Bean
  static GeneratedRepositories latchkeyGeneratedJdbcRepositories(
      ObjectProvider<RelationalManagedTypes> entities) {
    return new GeneratedRepositories(
        "jdbc", () -> entities.stream().flatMap(each -> each.toList().stream()));
  }

  @Bean
  static CriteriaGuard latchkeyCriteriaGuard(EncryptingConverter converter) {
    return new CriteriaGuard(converter.names());
  }

  @Bean
  static PlainTemplates latchkeyPlainTemplates() {
    return new PlainTemplates();
  }

  @Bean
  static ChecksAbsentKeysets latchkeyAggregateRowsCheck() {
    return new ChecksAbsentKeysets();
  }

  @Bean
  static PostponedKeysets latchkeyPostponedKeysets(ObjectProvider<RotationService> rotation) {
    return new PostponedKeysets(rotation);
  }

  /** Every encrypted attribute can be re-encrypted, and keeps keys in use. */
  @Bean
  ReencryptionSource latchkeyEncryptedAggregates(EncryptingConverter converter) {
    return converter.databases()::reencryptions;
  }

  @Bean
  static WrittenRows latchkeyWrittenRows(EncryptingConverter converter) {
    return new WrittenRows(converter.databases());
  }

  /** When the tables exist. */
  @Bean
  SmartInitializingSingleton latchkeyEncryptedAggregateColumns(EncryptingConverter converter) {
    return converter.databases()::check;
  }
}
