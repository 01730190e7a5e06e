package dev.latchkey.fields.internal.watch;

import dev.latchkey.autoconfigure.internal.RefreshProperties;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.FieldProperties;
import dev.latchkey.fields.internal.write.WriteChecks;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.rotation.internal.RotationService;
import java.time.Clock;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** The beans that check tables, rows and writes, with or without a mapping framework. */
@Configuration(proxyBeanMethods = false)
class WatchConfiguration {

  @Bean
  TableProblems latchkeyTableProblems(ListableBeanFactory beans, Environment environment) {
    boolean hasList = beans.getBeanNamesForType(ProblemList.class, false, false).length > 0;
    return new TableProblems(
        new TableAdvice(List.of(environment.getActiveProfiles())),
        hasList ? problems -> {} : TableAdvice.ownLog()::update);
  }

  @Bean
  KnownRows latchkeyKnownRows(
      ColumnCiphers ciphers,
      Followers followers,
      ObjectProvider<RotationService> rotation,
      TableProblems tables,
      FieldProperties properties,
      RefreshProperties refresh) {
    return new KnownRows(
        ciphers,
        followers,
        SingletonSupplier.of(rotation::getObject),
        tables,
        properties.countInterval(),
        refresh.interval(),
        Clock.systemUTC());
  }

  @Bean
  WriteChecks latchkeyWriteChecks(FieldProperties properties) {
    return WriteChecks.of(properties.readBack());
  }
}
