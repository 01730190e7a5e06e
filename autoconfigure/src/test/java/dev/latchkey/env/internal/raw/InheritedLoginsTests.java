package dev.latchkey.env.internal.raw;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.env.internal.ConfiguredReferences;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The columns are the variables, the file of the profile, and the shared file. */
class InheritedLoginsTests {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      emptyValue = "",
      textBlock =
          """
          '' | POOL | spring.datasource.password=REF
          '' | POOL | spring.datasource.hikari.password=REF
          '' | POOL | spring.datasource.password=${DB_PASSWORD:REF}
          '' | POOL | spring.datasource.password=x;spring.datasource.username=REF
          '' | POOL | spring.datasource.password=REF;latchkey.lookups.not-empty=spring.datasource.password
          '' | POOL;spring.datasource.password= | spring.datasource.password=REF;latchkey.lookups.not-empty=spring.datasource.password
          '' | POOL;DB_PASSWORD=REF | spring.datasource.password=${DB_PASSWORD};latchkey.lookups.not-empty=DB_PASSWORD
          '' | POOL | spring.datasource.password=REF;spring.flyway.password=${spring.datasource.password};spring.flyway.url=${spring.datasource.url}
          '' | POOL | spring.datasource.password=REF;spring.datasource.url=jdbc:a;a.old.url=jdbc:b;a.old.password=x
          '' | latchkey.datasources.dataSource.secret=s | spring.datasource.password=REF
          '' | POOL | spring.datasource.password=REF;a.payments.url=${URL}
          '' | latchkey.r2dbc.secret=s | spring.r2dbc.password=REF;spring.liquibase.password=${spring.r2dbc.password};spring.liquibase.url=jdbc:a
          '' | POOL;latchkey.datasources.second.secret=s | spring.datasource.password=REF;a.reports.url=jdbc:b
          '' | POOL | spring.datasource.password=REF;a.text=\\${spring.datasource.password}
          '' | latchkey.datasources[dataSource].secret=s | spring.datasource.password=REF
          '' | latchkey.oauth2.clients[My.Idp].secret=s | spring.security.oauth2.client.registration[My.Idp].client-secret=REF
          '' | latchkey.mongodb.secret=s | spring.mongodb.password=REF
          '' | latchkey.redis.secret=s | spring.data.redis.password=REF
          '' | latchkey.rabbitmq.secret=s | spring.rabbitmq.password=REF
          '' | latchkey.kafka.secret=s | spring.kafka.properties[sasl.jaas.config]=REF;spring.kafka.consumer.properties.sasl.jaas.config=REF
          '' | latchkey.mail.secret=s | spring.mail.password=REF
          '' | latchkey.oauth2.clients.my-idp.secret=s | spring.security.oauth2.client.registration.myIdp.clientSecret=REF
          LATCHKEY_DATASOURCE_SECRET=s | spring.datasource.password=REF | ''
          DB_SECRET=s | '' | spring.datasource.password=REF;latchkey.datasource.secret=${DB_SECRET:}
          """)
  void needsNoSecretForALoginThatIsReplaced(String variables, String profile, String shared) {
    assertThat(ConfiguredReferences.in(environment(variables, profile, shared)).lookups())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      emptyValue = "",
      textBlock =
          """
          '' | POOL;spring.datasource.password=REF | ''
          '' | spring.datasource.password=REF | POOL
          SPRING_DATASOURCE_PASSWORD=REF | POOL | spring.datasource.password=x
          '' | latchkey.datasource.secret= | POOL;spring.datasource.password=REF
          '' | latchkey.datasource.secret=${DB_SECRET:} | spring.datasource.password=REF
          LATCHKEY_DATASOURCE_SECRET=false | POOL | spring.datasource.password=REF
          '' | POOL;latchkey.datasources.dataSource.secret= | spring.datasource.password=REF
          '' | POOL;latchkey.enabled=false | spring.datasource.password=REF
          '' | POOL | spring.mail.password=REF
          '' | POOL | spring.datasource.username=REF
          '' | POOL;latchkey.datasource.username-field= | spring.datasource.password=x;spring.datasource.username=REF
          '' | POOL;spring.datasource.username=REF | spring.datasource.password=x
          '' | POOL | spring.datasource.password=x;spring.flyway.password=REF
          '' | POOL | spring.datasource.password=REF;spring.flyway.password=${spring.datasource.password};spring.flyway.user=other
          '' | POOL | spring.datasource.password=REF;spring.flyway.password=${spring.datasource.password};spring.flyway.url=jdbc:other
          '' | POOL | spring.datasource.password=REF;a.copy=REF
          '' | POOL | spring.datasource.password=REF;a.copy=${spring.datasource.password}
          '' | POOL | spring.datasource.password=${a.key};a.key=REF
          '' | POOL | spring.datasource.password=${PW};PW=REF;a.copy=${PW}
          '' | POOL | spring.datasource.url=jdbc:a;a.old.url=jdbc:b;a.old.password=REF
          '' | POOL | spring.datasource.url=jdbc:a;spring.datasource.password=REF;a.primary.url=jdbc:b
          '' | latchkey.datasources.reports.secret=s | spring.datasource.url=jdbc:a;spring.datasource.password=REF
          '' | latchkey.datasources.reports.secret=s | a.reports.url=https://a;a.reports.password=REF
          '' | latchkey.datasources.reports.secret=s | a.reports.url=jdbc:a;api.reports.url=${URL};api.reports.password=REF
          '' | latchkey.datasources.reports.secret=s | a.reports.url=jdbc:a;old.reports.url=jdbc:b;old.reports.password=REF
          '' | POOL | a.orders.url=${URL};a.old.url=jdbc:b;a.old.password=REF
          A_ORDERS_JDBCURL=jdbc:a | POOL | a.old.url=jdbc:b;a.old.password=REF
          URL=jdbc:b | POOL | spring.datasource.url=jdbc:a;spring.datasource.password=REF;a.primary.url=${URL}
          '' | POOL;a.primary.password= | spring.datasource.url=jdbc:a;spring.datasource.password=REF;a.primary.url=jdbc:b;a.primary.password=x
          '' | latchkey.mail.senders.newsMailSender.secret=s | a.news.mail.host=x;sftp.news.host=y;sftp.news.password=REF
          '' | POOL | a.orders.password=REF;a.orders.jdbc-url=x
          '' | POOL;latchkey.datasources.reports.secret=s | a.orders.password=REF;a.orders.jdbc-url=x;a.reports.password=REF;a.reports.jdbc-url=y
          '' | latchkey.datasources.emailDataSource.secret=s | a.email.password=REF;a.email.url=${URL}
          '' | latchkey.datasources.readOnlyPool.secret=s | spring.datasource.read-only.hikari.password=REF;spring.datasource.read-only.url=jdbc:a
          DB_URL=jdbc:a | POOL | a.myOrders.password=REF;a.myOrders.url=${DB_URL};a.web.url=https://a
          REPORTS_URL=jdbc:a | latchkey.datasources.reports.secret=s | a.reports.password=REF;a.reports.url=${REPORTS_URL}
          '' | latchkey.datasources.reports.secret=s | a.reports.password=REF;a.reports.url=jdbc:a;api.reports.url=${URL}
          '' | latchkey.mail.senders.newsMailSender.secret=s | a.news.mail.password=REF;a.news.mail.host=x
          '' | latchkey.datasources.billingDataSource.secret=s | app.billing.password=REF;app.billing.url=${URL}
          '' | latchkey.redis.secret=s | spring.redis.password=REF
          '' | POOL | spring.data.source.password=REF
          '' | POOL | spring.datasource-hikari.password=REF
          '' | latchkey.redis.secret=s | spring.data.redis.sentinel.password=REF
          '' | latchkey.rabbitmq.secret=s | spring.rabbitmq.password=REF;spring.rabbitmq.stream.host=a
          '' | latchkey.kafka.secret=s | spring.kafka.streams.properties.sasl.jaas.config=REF
          '' | latchkey.oauth2.clients.a.secret=s | spring.security.oauth2.client.registration.b.client-secret=REF
          """)
  void needsEveryOtherSecret(String variables, String profile, String shared) {
    assertThat(ConfiguredReferences.in(environment(variables, profile, shared)).lookups())
        .singleElement()
        .hasToString("vault@secret/dev#key");
  }

  @Test
  void comparesNoVariableWithTheReferenceOfAReplacedPassword() {
    String shared = "latchkey.store.type=vault;spring.datasource.password=${PW:REF}";

    assertThat(hidden(environment("PW=old", "", shared))).hasSize(1);
    assertThat(hidden(environment("PW=old", "POOL", shared))).isEmpty();
  }

  @Test
  void judgesAgainOnlyWhenTheSourcesChange() {
    ConfigurableEnvironment environment = environment("", "POOL", "spring.datasource.password=x");
    RawProperties properties = new RawProperties(environment);
    ReplacedLogins first = ReplacedLogins.in(properties);

    assertThat(first.contain("spring.datasource.password")).isTrue();
    assertThat(ReplacedLogins.in(properties)).isSameAs(first);

    environment.getPropertySources().replace("profile", new MapPropertySource("profile", Map.of()));
    assertThat(ReplacedLogins.in(properties).contain("spring.datasource.password")).isFalse();
  }

  private static List<String> hidden(ConfigurableEnvironment environment) {
    return new HiddenReferences(environment).describe(path -> Set.of());
  }

  private static ConfigurableEnvironment environment(
      String variables, String profile, String shared) {
    ConfigurableEnvironment environment = new AbstractEnvironment() {};
    MutablePropertySources sources = environment.getPropertySources();
    sources.addLast(new SystemEnvironmentPropertySource("systemEnvironment", parse(variables)));
    sources.addLast(new MapPropertySource("profile", parse(profile)));
    sources.addLast(new MapPropertySource("shared", parse(shared)));
    ConfigurationPropertySources.attach(environment);
    return environment;
  }

  private static Map<String, Object> parse(String lines) {
    Map<String, Object> properties = new LinkedHashMap<>();
    lines
        .replace("POOL", "latchkey.datasource.secret=s")
        .replace("REF", "${vault@secret/dev#key}")
        .replace(';', '\n')
        .lines()
        .map(line -> line.split("=", 2))
        .forEach(line -> properties.put(line[0], line[1]));
    return properties;
  }
}
