package dev.latchkey.backup.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.support.SystemEnvironmentPropertySourceEnvironmentPostProcessor;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Spring Boot's binder shows which address a pool or a migration tool gets. */
class DrillVariablesTests {

  private static final String COPY = "jdbc:postgresql://copy/shop";
  private static final String PRODUCTION = "jdbc:postgresql://prod/shop?password=c4nary";
  private static final String OPTION = "--spring.datasource.url=" + COPY;

  private ConfigurableEnvironment environment = new AbstractEnvironment() {};

  @ParameterizedTest
  @CsvSource({
    "SPRING_DATASOURCE_URL, spring.datasource.url",
    "SPRING_FLYWAY_URL, spring.flyway.url",
    "spring_flyway_url, spring.flyway.url",
    "SPRING_LIQUIBASE_URL, spring.liquibase.url",
    "SPRING_DATASOURCE_HIKARI_JDBCURL, spring.datasource.hikari.jdbc-url",
    "SPRING_DATASOURCE_HIKARI_JDBC_URL, spring.datasource.hikari.jdbc-url",
    "SPRING_DATASOURCE_JDBCURL, spring.datasource.jdbc-url",
    "SPRING_DATASOURCE_TOMCAT_URL, spring.datasource.tomcat.url",
    "SPRING_DATASOURCE_DBCP2_URL, spring.datasource.dbcp2.url"
  })
  void replacesAVariableOfThePoolOrItsMigrations(String variable, String property) {
    assertThat(override(Map.of(variable, PRODUCTION), OPTION))
        .singleElement()
        .asString()
        .contains("--spring.datasource.url instead of the variable " + variable);
    assertThat(bound(property)).isEqualTo(COPY);
    assertThat(environment.getProperty(variable)).isEqualTo(COPY);
    assertThat(lackedOptions()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc:postgresql://a/shop, jdbc:postgresql://A:5432/shop?user=migrator, true",
    "jdbc:p6spy:mysql://a/shop, jdbc:mariadb://a:3306/shop, true",
    "jdbc:sqlserver://a;databaseName=b, jdbc:sqlserver://a;user=c;databaseName=b, true",
    "jdbc:sqlserver://a;databaseName=b, jdbc:sqlserver://a;databaseName=c, false",
    "jdbc:postgresql://a/shop, jdbc:postgresql://a:5433/shop, false",
    "jdbc:postgresql://a/shop_copy, jdbc:postgresql://a/shop, false",
    "jdbc:postgresql://a/shop, 'jdbc:postgresql://a,b/shop', false",
    "jdbc:postgresql:///shop?cloudSqlInstance=a, jdbc:postgresql:///shop?cloudSqlInstance=b, false",
    "jdbc:oracle:thin:@//a/shop, jdbc:oracle:thin:@//b/shop, false",
    "jdbc:postgresql://a/shop, ${vault@secret/shop#url}, false"
  })
  void keepsAVariableOnlyIfItNamesTheSameDatabase(String option, String variable, boolean isKept) {
    assertThat(override(Map.of("SPRING_FLYWAY_URL", variable), "--spring.datasource.url=" + option))
        .hasSize(isKept ? 0 : 1)
        .allMatch(it -> it.contains("instead of"));
    assertThat(lackedOptions()).isEmpty();
    assertThat(bound("spring.flyway.url")).isEqualTo(isKept ? variable : option);
  }

  @ParameterizedTest
  @ValueSource(strings = {"systemProperties", "spring.application.json"})
  void replacesPropertiesThatAVariableCanCarry(String source) {
    environment
        .getPropertySources()
        .addLast(
            new MapPropertySource(
                source,
                Map.of("spring.flyway.url", PRODUCTION, "sun.java.command", "shop.jar " + OPTION)));

    assertThat(override(Map.of(), OPTION))
        .singleElement()
        .asString()
        .contains("property spring.flyway.url");
    assertThat(bound("spring.flyway.url")).isEqualTo(COPY);
  }

  @Test
  void refusesTheVariablesOfOtherPoolsUnlessAnOptionHidesThem() {
    Map<String, Object> variables =
        Map.of(
            "APP_REPORTS_JDBC_URL",
            PRODUCTION,
            "APP_AUDIT_JDBC_URL",
            PRODUCTION,
            "SPRING_R2DBC_URL",
            "r2dbc:postgresql://prod/shop",
            "SPRING_MONGODB_URI",
            "mongodb://prod/shop",
            "APP_CACHE_URL",
            "jdbc:h2:mem:cache",
            "SPRING_FLYWAY_URL",
            "");

    assertThat(override(variables, OPTION, "--app.audit.jdbc-url=" + COPY))
        .singleElement()
        .asString()
        .contains("--app.audit.jdbc-url instead of the variable APP_AUDIT_JDBC_URL");
    assertThat(lackedOptions())
        .containsExactly("app.reports.jdbc.url", "spring.mongodb.uri", "spring.r2dbc.url");
    assertThat(environment.containsProperty("spring.liquibase.url")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "SPRING_DATASOURCE_HIKARI_DATASOURCEPROPERTIES_SERVERNAME, prod, 1",
    "SPRING_DATASOURCE_XA_PROPERTIES_DATABASE_NAME, shop, 1",
    "SPRING_DATASOURCE_HIKARI_CATALOG, shop, 1",
    "SPRING_DATASOURCE_JNDINAME, java:comp/env/shop, 1",
    "APP_REPORTS_JDBCURL, ${vault@secret/shop#reports-url}, 1",
    "SPRING_DATASOURCE_USERNAME, shop, 0",
    "MONGODB_SERVICE_HOST, 10.0.0.1, 0",
    "SPRING_FLYWAY_PLACEHOLDERS_MAIL_HOST, mail, 0",
    "SPRING_DATASOURCE_HIKARI_DATASOURCEPROPERTIES_TRUSTSTOREURL, file:/trust.p12, 0",
    "APP_PAYMENTS_URL, https://pay.example.org, 0"
  })
  void refusesAnAddressThatIsASecretOrHasParts(String variable, String value, int options) {
    override(Map.of(variable, value), OPTION);

    assertThat(lackedOptions()).hasSize(options);
  }

  @ParameterizedTest
  @CsvSource({
    "SPRING_DATASOURCE_URL, '', spring.datasource.url",
    "SPRING_DATASOURCE_HIKARI_JDBC_URL, '', spring.datasource.hikari.jdbc-url",
    "APP_REPORTS_JDBC_URL, '', app.reports.jdbc-url",
    "DATABASE_URL, ${DATABASE_URL}, spring.datasource.url",
    "DATABASE_URL, ${DATABASE_URL:jdbc:h2:mem:shop}, spring.datasource.url",
    "REPORTS, ${REPORTS}, app.reports.url"
  })
  void reachesOnlyTheCopyWithTheOptionThatTheRefusalNames(
      String variable, String configured, String property) {
    Map<String, Object> variables = Map.of(variable, PRODUCTION);
    Map<String, Object> configuration =
        configured.isEmpty() ? Map.of() : Map.of(property, configured);
    override(variables, configuration);
    List<String> lacked = lackedOptions();
    assertThat(lacked).hasSize(1);
    environment = new AbstractEnvironment() {};

    override(variables, configuration, "--%s=%s".formatted(lacked.get(0), COPY));

    assertThat(lackedOptions()).isEmpty();
    assertThat(List.of(bound(property), environment.getProperty(variable))).containsOnly(COPY);
  }

  @ParameterizedTest
  @CsvSource({
    "COPY_URL, ${COPY_URL}, ''",
    "COPY_URL, " + COPY + ", ''",
    "COPY_URL, ${COPY_URL}_restored, _restored",
    "SPRING_DATASOURCE_URL, ${SPRING_DATASOURCE_URL}, ''",
    "SPRING_DATASOURCE_URL, ${SPRING_DATASOURCE_URL}_restored, _restored"
  })
  void acceptsAVariableThatAnOptionNamesOrRepeats(String variable, String option, String suffix) {
    assertThat(
            override(
                Map.of(variable, COPY),
                Map.of("spring.flyway.url", "${spring.datasource.url}"),
                "--spring.datasource.url=" + option))
        .isEmpty();

    assertThat(lackedOptions()).isEmpty();
    assertThat(bound("spring.flyway.url")).isEqualTo(COPY + suffix);
  }

  @Test
  void refusesTheMainPoolWhenOnlyAnotherPoolHasAnOption() {
    override(
        Map.of("SPRING_DATASOURCE_URL", PRODUCTION),
        Map.of("spring.flyway.url", "${spring.datasource.url}"),
        "--app.reports.url=jdbc:postgresql://copy/reports");

    assertThat(lackedOptions()).containsExactly("spring.datasource.url");
  }

  @Test
  void keepsASecondOptionAndAcceptsThePoolsOwnOption() {
    override(
        Map.of("SPRING_FLYWAY_URL", PRODUCTION, "SPRING_LIQUIBASE_URL", PRODUCTION),
        "--spring.datasource.hikari.jdbcUrl=" + COPY,
        "--spring.flyway.url=" + COPY + "2");

    assertThat(bound("spring.flyway.url")).isEqualTo(COPY + "2");
    assertThat(bound("spring.liquibase.url")).isEqualTo(COPY);
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc:postgresql://${DB_HOST}/shop, true",
    "jdbc:postgresql://${db.host:localhost}/shop, true",
    "jdbc:postgresql://prod/reports, false",
    "${vault@secret/shop#url}, false"
  })
  void replacesAConfiguredAddressOnlyIfItHasAVariable(String configured, boolean isReplaced) {
    assertThat(override(Map.of("DB_HOST", "prod"), Map.of("spring.flyway.url", configured), OPTION))
        .hasSize(isReplaced ? 1 : 0)
        .allMatch(it -> it.contains("instead of the property spring.flyway.url (from DB_HOST)"));
    assertThat(bound("spring.flyway.url").equals(COPY)).isEqualTo(isReplaced);
    assertThat(lackedOptions()).isEqualTo(isReplaced ? List.of() : List.of("spring.flyway.url"));
  }

  @Test
  void refusesEachConfiguredAddressThatAVariableCompletes() {
    Map<String, Object> configuration =
        Map.of(
            "spring.mongodb.uri", "mongodb://${EVENTS_HOST}/shop",
            "app.reports.jdbc-url", "${REPORTS}",
            "spring.flyway.url", "${spring.datasource.url}",
            "app.payments.url", "https://${EVENTS_HOST}");

    override(Map.of("EVENTS_HOST", "prod", "REPORTS", PRODUCTION), configuration, OPTION);

    assertThat(lackedOptions()).containsExactly("app.reports.jdbc-url", "spring.mongodb.uri");
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc:latchkey_keysets/shop, OTHER",
    "jdbc:keys.latchkey_keysets/${spring.application.name:shop}, OTHER",
    "${PLACE:jdbc:latchkey_keysets/shop}, OTHER",
    "${PLACE}, PLACE",
    "'', LATCHKEY_STORE_CREATEKEYSAT"
  })
  void takesNoPlaceOfKeysForADatabase(String configured, String variable) {
    Map<String, Object> configuration =
        Map.of("latchkey.store.create-keys-at", configured, "app.reports", "jdbc:${app.server}/a");

    assertThat(override(Map.of(variable, "jdbc:latchkey_keysets/shop"), configuration, OPTION))
        .isEmpty();
    assertThat(lackedOptions()).containsExactly("app.reports");
  }

  /** The properties for which the refusal asks for an option. */
  private List<String> lackedOptions() {
    return DrillDatabases.refusalIn(environment).stream()
        .peek(it -> assertThat(it.getMessage() + it.action()).doesNotContain("c4nary"))
        .flatMap(it -> Pattern.compile("--(\\S+)=COPY").matcher(it.action()).results())
        .map(it -> it.group(1))
        .toList();
  }

  private List<String> override(Map<String, Object> variables, String... options) {
    return override(variables, Map.of(), options);
  }

  private List<String> override(
      Map<String, Object> variables, Map<String, Object> configuration, String... options) {
    environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource(options));
    environment
        .getPropertySources()
        .addLast(new SystemEnvironmentPropertySource("systemEnvironment", variables));
    environment.getPropertySources().addLast(new MapPropertySource("file", configuration));
    new SystemEnvironmentPropertySourceEnvironmentPostProcessor()
        .postProcessEnvironment(environment, new SpringApplication());
    ConfigurationPropertySources.attach(environment);
    List<String> notes = DrillVariables.override(environment);
    assertThat(notes).noneMatch(it -> it.contains("c4nary"));
    return notes;
  }

  private String bound(String property) {
    return Binder.get(environment).bind(property, String.class).get();
  }
}
