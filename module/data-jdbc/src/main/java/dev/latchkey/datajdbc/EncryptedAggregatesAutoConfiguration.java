package dev.latchkey.datajdbc;

import dev.latchkey.autoconfigure.internal.ChecksAbsentKeysets;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.watch.KnownColumns;
import dev.latchkey.fields.internal.watch.TableProblems;
import dev.latchkey.fields.internal.write.WriteChecks;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.reencryption.ReencryptionRegistry;
import dev.latchkey.reencryption.ReencryptionSource;
import dev.latchkey.reencryption.internal.TenantRoutes;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.relational.core.mapping.RelationalMappingContext;

/**
 * Auto-configuration of {@code @Encrypted} attributes of Spring Data JDBC aggregates.
 *
 * @since 0.1
 */
@AutoConfiguration(
    after = {FieldCipherAutoConfiguration.class, DataJdbcRepositoriesAutoConfiguration.class})
@ConditionalOnBean(RelationalMappingContext.class)
@Import(TableProblems.class)
public final class EncryptedAggregatesAutoConfiguration {

  @Bean
  static EncryptingConverter latchkeyEncryptingConverter(
      ObjectProvider<ColumnCiphers> ciphers,
      ObjectProvider<ReencryptionRegistry> registry,
      ObjectProvider<WriteChecks> checks,
      ObjectProvider<TableProblems> problems,
      ListableBeanFactory beans) {
    EncryptedProperties properties = new EncryptedProperties(ciphers::getIfAvailable);
    KnownColumns known =
        new KnownColumns(
            late -> registry.ifAvailable(it -> it.register(late)),
            checks::getObject,
            problems::getObject);
    return new EncryptingConverter(properties, new EncryptedDatabases(beans, properties, known));
  }

  @Bean
  static SortGuard latchkeySortGuard(EncryptingConverter converter) {
    return new SortGuard(converter.names());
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
  SmartInitializingSingleton latchkeyEncryptedAggregateColumns(
      EncryptingConverter converter, ObjectProvider<TenantRoutes> tenants) {
    return () -> converter.databases().check(tenants.getIfAvailable(() -> database -> List.of()));
  }
}
