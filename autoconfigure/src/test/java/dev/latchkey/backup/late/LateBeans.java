package dev.latchkey.backup.late;

import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Profile;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;

/** An application that resolves none of its references at startup. */
@Configuration(proxyBeanMethods = false)
@AutoConfigurationPackage
public class LateBeans {

  @Bean
  @Lazy
  Hasher hasher(@Value("${vault@secret/parameter#value}") String unused) {
    return new Hasher();
  }

  @Bean
  @Scope("prototype")
  Object behindItsType() {
    return new Hidden();
  }

  List<String> lookUp(Environment environment, String name) {
    return List.of(
        environment.getRequiredProperty("vault@secret/literal#value"),
        environment.getRequiredProperty("vault@secret/fields#" + name),
        environment.getRequiredProperty("vault@secret/tenants/" + name + "#value"));
  }

  static class Base {
    @Value("${vault@secret/inherited#value}")
    String inherited = "";
  }

  static class Hasher extends Base {
    @Value("${vault@secret/field?generate=32#value}")
    String generated = "";

    @Value("${vault@secret/new?generate=32#value}")
    String notGenerated = "";

    @Value("${vault@secret/${spring.application.name}#value}")
    String nested = "";

    @Value("${vault@secret/absent#value:${vault@secret/fallback#value}}")
    String fallback = "";

    @Value("${vault@secret/denied#value} ${vault@database/creds/late#password}")
    String unreadable = "";
  }

  static class Hidden {
    @Value("${vault@secret/hidden#value}")
    String value = "";
  }

  @Profile("other")
  static class Inactive {
    @Value("${vault@secret/inactive#value}")
    String value = "";
  }
}
