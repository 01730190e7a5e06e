package dev.latchkey.env.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationEndpoint;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.autoconfigure.status.RotationEndpointAutoConfiguration;
import dev.latchkey.env.internal.raw.Comparison;
import dev.latchkey.env.internal.raw.Comparison.Result;
import dev.latchkey.internal.Purpose;
import dev.latchkey.property.internal.InMemory;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.internal.disk.ProcessKind;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import tools.jackson.databind.json.JsonMapper;

@ExtendWith(OutputCaptureExtension.class)
class HiddenLookupsTests {

  private static final String NOT_EMPTY = ";latchkey.lookups.not-empty=KEY,a.b";

  private final RecordingSecretSource secrets =
      new RecordingSecretSource()
          .with("secret/shop", "key", "c4nary")
          .with("secret/shop", "data", "${X}")
          .with("secret/shop", "empty", "");

  @TempDir private Path directory;

  @AfterEach
  void logsAndWritesNoSecret(CapturedOutput output) {
    assertThat(output).doesNotContain("c4nary");
    assertThat(secrets.writes()).isEmpty();
  }

  /** The oracle is the same application, started without the first variable. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KEY=c4nary                        | a.my-key=${KEY:dev};KEY=REF
          KEY=c4nary2                       | a.my-key=${KEY:dev};KEY=REF
          A_MYKEY=c4nary                    | a.myKey=REF
          A_MY_KEY=c4nary                   | a.my-key=${A_MY_KEY:REF}
          A_MY_KEY=c4nary                   | a.my-key=${A_MY_KEY};A_MY_KEY=REF
          A_MYKEY=c4nary;A_MY_KEY=c4nary2   | a.my-key=REF
          KEY=c4nary;HOST=h                 | a.my-key=https://${HOST}/${KEY:REF}
          A_MYKEY=h/c4nary;HOST=h           | a.my-key=${HOST}/REF
          KEY=${X};X=c4nary                 | a.my-key=${KEY:REF}
          KEY=${X};X=c4nary                 | a.my-key=${KEY:${vault@secret/shop#data}}
          KEY=c4nary;OLD=c4nary2            | a.my-key=${KEY:${OLD:REF}}
          A_MYKEY=c4nary                    | a.my-key=REF;#---;a.my-key=c4nary2
          A_MYKEY=c4nary                    | a.my-key=${vault@secret/shop#none:REF}
          A_MYKEY=c4nary                    | a.my-key=${vault@secret/shop#empty}
          B_KEY=c4nary                      | a.my-key=${b.key};spring.config.import=latchkey:secret/shop?prefix=b.
          """)
  void predictsWhatRemovingTheVariableDoes(String variables, String file) throws IOException {
    Result predicted = compare(application(file, variables)).get(0).result();
    assertThat(secrets.reads()).hasSizeLessThan(2);

    String without = valueIn(application(file, variables.replaceFirst("[^;]*;?", "")));

    assertThat(predicted)
        .isEqualTo(
            without.equals(valueIn(application(file, variables))) ? Result.EQUAL : Result.DIFFERS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KEY=${vault@secret/shop#none:c4nary}        | 1 | does not exist
          KEY=${vault@secret/shop?generate=32#none}   | 1 | does not exist
          KEY=REF;vault@secret/shop#key=c4nary        | 0 | overrides
          KEY=REF;#---;KEY=c4nary                     | 0 | not from the secret
          a=${KEY:${K_0:REF}}/REF                     | 1 | not from the secret
          KEY=REF${UNSET}                             | 1 | placeholder
          KEY=${vault@secret/REF#key}                 | 0 | placeholder
          KEY=${sm@other}REF                          | 0 | another library
          K_0=REF;k[0]=REF                            | 1 | also supplies k[0]
          k[0]=REF                                    | 0 | list
          """)
  void saysWhyItCannotCompare(String file, int reads, String reason) throws IOException {
    Comparison found = compare(application(file, "KEY=c4nary;K_0=c4nary;K_1=b")).get(0);

    assertThat(found.result()).isEqualTo(Result.NOT_COMPARED);
    assertThat(found.advice()).contains(reason);
    assertThat(secrets.reads()).hasSize(reads);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.key=REF;b=${A_KEY:dev}                | also supplies b, which would change
          a.key=REF;b=${X:${A_KEY}}               | also supplies b, which would change
          A_KEY=REF;a.key=dev                     | also supplies a.key, which would change
          c=${A_KEY:REF};b=https://h/${a.key:dev} | also supplies b, which would change
          a.key=REF;b=${a.key:dev}                | Comparison: equal
          a.key=REF;b=${A_KEY};#---;b=other       | Comparison: equal
          A_KEY=REF;b=${A_KEY}${UNSET}            | Comparison: equal
          """)
  void considersPropertiesThatUseTheVariableWithoutAReference(String file, String text)
      throws IOException {
    assertThat(compare(application(file, "A_KEY=c4nary")).get(0).text()).contains(text);
    assertThat(secrets.reads()).hasSize(1);
  }

  @Test
  void doesNotCountTheHidingEntryAsAnotherProperty() throws IOException {
    assertThat(compare(application("a=${KEY:REF}", "").with("KEY", "c4nary")).get(0).result())
        .isEqualTo(Result.EQUAL);
  }

  @ParameterizedTest
  @CsvSource({
    "KEY=c4nary, c4nary-laptop, DIFFERS, dotenv",
    "KEY=c4nary, c4nary, EQUAL, rollbacks",
    "KEY=c4nary;SPRINGDOTENV_FILENAME=a, c4nary, NOT_COMPARED, dotenv",
    "KEY=c4nary2;SPRINGDOTENV_FILENAME=a, c4nary2, DIFFERS, Either value",
    "'', c4nary-laptop, DIFFERS, dotenv",
    "'', c4nary, EQUAL, dotenv"
  })
  void considersASourceThatListsNoNames(String variables, String value, Result result, String text)
      throws IOException {
    PropertySource<Object> dotenv =
        new PropertySource<>("dotenvPropertySource") {
          @Override
          public @Nullable Object getProperty(String name) {
            return name.equals("KEY") ? value : null;
          }
        };

    Comparison found = compare(application("KEY=REF", variables, dotenv)).get(0);

    assertThat(found.result()).isEqualTo(result);
    assertThat(found.text()).contains(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"${sm@missing}", "${sm@missing:none}", "${sm://missing}", "${X:${sm@a}}"})
  void fetchesNoSecretOfAnotherLibrary(String unused) throws IOException {
    List<String> asked = new ArrayList<>();
    PropertySource<Object> vendor =
        new EnumerablePropertySource<>("vendor") {
          @Override
          public @Nullable Object getProperty(String name) {
            return name.matches("sm[@:].*") && asked.add(name) ? "fetched" : null;
          }

          @Override
          public String[] getPropertyNames() {
            return new String[0];
          }
        };

    assertThat(compare(application("KEY=REF;unused=" + unused, "KEY=c4nary", vendor))).hasSize(1);
    assertThat(asked).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"own, '', lease", "aws, '', No region", "aws, AWS_REGION=eu, lease"})
  void readsNoSourceThatMayLeaseOrIsNotConfigured(String prefix, String region, String reason)
      throws IOException {
    LookupApplication application =
        application("KEY=${%s@secret/shop#key}".formatted(prefix), "KEY=c4nary;" + region);
    application
        .application()
        .addBootstrapRegistryInitializer(
            it -> it.register(SecretSource.class, context -> new OwnSource(prefix, "", secrets)));

    assertThat(compare(application).get(0).advice()).contains(reason);
    assertThat(secrets.reads()).isEmpty();
  }

  @Test
  void asksAnUnavailableStoreOnce() throws IOException {
    secrets.beforeRead(
        path -> {
          throw new StoreUnavailableException("The store is sealed", "Unseal it.");
        });

    assertThat(compare(application("A=REF;B=${vault@secret/b#c}", "A=c4nary;B=c4nary")))
        .hasSize(2)
        .allMatch(each -> each.text().contains("not compared. The store is sealed"));
    assertThat(secrets.reads()).hasSize(1);
  }

  @Test
  void startsBeforeTheStoreAnswersAndShowsTheResultsInTheEndpoint(CapturedOutput output)
      throws IOException {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    secrets.beforeRead(path -> answer.join());
    LookupApplication application =
        application(
            "A=REF;B=REF;C=REF;#---;C=;management.endpoints.web.exposure.include=rotation",
            "A=c4nary;B=c4nary2;C=");
    application.application().addPrimarySources(List.of(WithEndpoint.class));

    try (ConfigurableApplicationContext context = application.run()) {
      RotationEndpoint endpoint = context.getBean(RotationEndpoint.class);
      assertThat(endpoint.rotation().hiddenReferences().get(0).advice()).contains("not read yet");
      answer.complete(true);
      await().until(() -> output.getAll().contains("Comparison: empty"));

      RotationDescriptor status = endpoint.rotation();
      assertThat(JsonMapper.shared().writeValueAsString(status))
          .containsSubsequence("hiddenReferences", "\"equal\"", "\"differs\"", "\"empty\"")
          .doesNotContain("c4nary");
      assertThat(status.attention()).isEmpty();
      assertThat(status.store()).isNull();
    }
    assertThat(secrets.reads()).hasSize(1);
    assertThat(output).containsOnlyOnce("Comparison: equal");
  }

  @Test
  void comparesNothingInAnAction(CapturedOutput output) throws IOException {
    LookupApplication application = application("KEY=REF", "KEY=c4nary");
    application
        .application()
        .addInitializers(it -> ProcessPurpose.set(Purpose.ACTION, it.getEnvironment()));

    application.run().close();

    assertThat(output).doesNotContain("does not use");
    assertThat(secrets.reads()).isEmpty();
  }

  @Test
  void namesAHiddenReferenceIfStartupFails(CapturedOutput output) throws IOException {
    LookupApplication application = application("KEY=REF", "KEY=c4nary");
    application.application().addPrimarySources(List.of(OwnSource.class));

    assertThatThrownBy(application::run).hasMessageContaining("OwnSource");

    assertThat(output).contains("KEY does not use");
    assertThat(secrets.reads()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KEY=${X:} | KEY=REF                             | KEY is empty
          X=        | a.b=REF;#---;a.b=                   | a.b is empty
          KEY=      | a.c=${KEY}                          | "KEY"
          X=        | KEY=${vault@secret/shop#empty}      | vault@secret/shop#empty
          """)
  void refusesAnEmptyValueOnlyForAListedName(String variables, String file, String message)
      throws IOException {
    application(file, variables).run().close();

    assertThatThrownBy(application(file + NOT_EMPTY, variables)::run)
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            LatchkeyException.class, ex -> assertThat(ex.action()).contains("remove the variable"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KEY=            | KEY=REF                                            | KEY
          'KEY= '         | KEY=REF                                            | KEY
          KEY=            | KEY=REF;spring.profiles.active=test                | KEY
          KEY=            | KEY=REF;spring.profiles.active=dev                 | KEY
          A_MYKEY=        | a.my-key=REF                                       | a.my-key
          A_MYKEY=;A_MY_KEY= | a.my-key=REF                                    | a.my-key
          KEY=            | a.b=https://shop:${KEY:REF}@host                   | a.b
          KEY=;OLD=       | a.b=${KEY:${OLD:REF}}                              | a.b
          B_KEY=          | spring.config.import=latchkey:secret/shop?prefix=b. | b.key
          SPRING_MAIL_PASSWORD= | spring.mail.password=REF;latchkey.mail.secret= | spring.mail.password
          SPRING_MAIL_PASSWORD= | spring.mail.password=REF;latchkey.redis.secret=s | spring.mail.password
          PW=             | PW=REF;spring.mail.password=${PW};b=${PW};latchkey.mail.secret=s | PW
          U=              | spring.data.redis.username=${U:REF};latchkey.redis.secret=s | spring.data.redis.username
          PW=             | a.old.password=${PW:REF};a.old.url=jdbc:h2:x;spring.datasource.url=jdbc:h2:y;latchkey.datasource.secret=s | a.old.password
          PW=             | a.old.password=${PW:REF};a.old.jdbc-url=x;a.new.jdbc-url=y;latchkey.datasources.new.secret=s | a.old.password
          PW=             | a.old.password=${PW:REF};a.old.jdbc-url=x;latchkey.datasources.old.secret= | a.old.password
          A_REPORTS_PASSWORD= | a.reports.password=REF;a.reports.jdbc-url=x;a.old.jdbc-url=y;latchkey.datasources.reports.secret=s | a.reports.password
          PW=               | PW=REF;a.datasource.read-only.password=${PW};a.datasource.read-only.url=x;spring.datasource.url=y;latchkey.datasources.readOnlyDataSource.secret=s | PW
          PW=               | a.reports.password=${PW:REF};a.reports.url=${URL:x};latchkey.datasources.reportsPool.secret=s | a.reports.password
          PW=               | a.orders.password=${PW:REF};a.orders.jdbc-url=x;a.reports.jdbc-url=y;latchkey.datasource.secret=s;latchkey.datasources.second.secret=s | a.orders.password
          PW=             | a.old.api.password=${PW:REF};a.old.api.url=https://x;latchkey.datasources.old.secret=s | a.old.api.password
          PW=             | spring.flyway.password=${PW:REF};spring.flyway.url=jdbc:h2:x;latchkey.datasource.secret=s | spring.flyway.password
          SPRING_RABBITMQ_SSL_KEYSTOREPASSWORD= | spring.rabbitmq.ssl.key-store-password=REF;latchkey.rabbitmq.secret=s | spring.rabbitmq.ssl.key-store-password
          """)
  void refusesAnEmptyVariableThatHidesAReference(String variables, String file, String name)
      throws IOException {
    assertThatThrownBy(application(file, variables)::run)
        .hasMessageStartingWith(name + " is empty, because System Environment Property")
        .hasMessageEndingWith("hides vault@secret/shop#key")
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> assertThat(ex.action()).contains("remove the variable", "write '" + name + "='"));

    application(file + ";#---;" + name + "=", variables).run().close();
    application(file, "").run().close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--a.b=",
        "--spring.application.json={\"a.b\":\"\"}",
        "--spring.config.import=configtree:DIR/tree/",
        "--spring.config.import=file:DIR/.env[.properties]"
      })
  void refusesOtherEmptyValuesThatADeploymentPasses(String argument) throws IOException {
    Files.writeString(Files.createDirectory(directory.resolve("tree")).resolve("a.b"), "");
    Files.writeString(directory.resolve(".env"), "a.b=");
    LookupApplication application = application("a.b=REF", "");

    assertThatThrownBy(() -> application.run(argument.replace("DIR", directory.toString())))
        .hasMessageStartingWith("a.b is empty, because");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          OTHER=            | KEY=REF;OTHER=plain
          HOST=             | KEY=${HOST:x}REF
          KEY=;OLD=c4nary2  | a.c=${KEY:${OLD:REF}}
          SPRING_DATASOURCE_PASSWORD= | spring.datasource.password=REF;latchkey.datasource.secret=s
          PW=               | spring.data.redis.password=${PW:REF};latchkey.redis.secret=s
          PW=               | PW=REF;spring.datasource.password=${PW};latchkey.datasources.dataSource.secret=s
          PW=               | spring.security.oauth2.client.registration.my-idp.client-secret=${PW:REF};latchkey.oauth2.clients.my-idp.secret=s
          """)
  void startsIfAnEmptyVariableHidesNoSecretThatIsUsed(String variables, String file)
      throws IOException {
    String listed = ";latchkey.lookups.not-empty=PW,spring.datasource.password";

    assertThatCode(() -> application(file + listed, variables).run().close())
        .doesNotThrowAnyException();
  }

  /** The oracle is the same application, started without the profile that has the reference. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KEY=c4nary         | a.my-key=${KEY}      | KEY=REF
          KEY=c4nary2        | a.my-key=${KEY:dev}  | KEY=REF
          KEY=c4nary         | a.my-key=${KEY}      | a.my-key=REF
          KEY=c4nary2        | a.my-key=h/${KEY}    | a.my-key=h/REF
          a.myKey=c4nary2    | a.my-key=dev         | a.my-key=REF
          """)
  void comparesAnImportedValueThatAReferenceOutranks(
      String imported, String file, String profile, CapturedOutput output) throws IOException {
    boolean isSame =
        valueIn(importing(imported, file, "")).equals(valueIn(importing(imported, file, profile)));
    int logged = output.length();

    List<Comparison> found = compare(importing(imported, file, profile));

    assertThat(found)
        .map(Comparison::result)
        .containsExactly(isSame ? Result.EQUAL : Result.DIFFERS);
    assertThat(output.toString().substring(logged))
        .containsPattern(
            isSame
                ? "INFO.*Comparison: equal for KEY"
                : "WARN.*uses vault@secret/shop#key, which takes precedence over .*\\.env.*differs");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KEY=         | a.my-key=${KEY}       | KEY=REF
          OTHER=x      | a.my-key=dev          | a.my-key=REF
          HOST=h       | a.my-key=${HOST}/dev  | a.my-key=${HOST}/REF
          KEY=REF      | a.my-key=${KEY}       | KEY=REF
          """)
  void comparesNothingWhenAReferenceOutranksNoImportedSecret(
      String imported, String file, String profile) throws IOException {
    assertThat(compare(importing(imported, file, profile))).isEmpty();
  }

  private LookupApplication importing(String imported, String file, String profile)
      throws IOException {
    String reference = "${vault@secret/shop#key}";
    Path dotenv = Files.writeString(directory.resolve(".env"), imported.replace("REF", reference));
    Files.writeString(directory.resolve("shop-prod.properties"), profile.replace("REF", reference));
    return application(file + ";spring.config.import=" + dotenv.toUri() + "[.properties]", "")
        .with("spring.profiles.active", "prod");
  }

  @Test
  void acceptsAnEmptyValueInAFileOutsideTheJar() throws IOException {
    Path file = Files.writeString(directory.resolve("site.properties"), "shop.api-key=");
    LookupApplication application =
        application("", "")
            .with(
                "spring.config.location",
                "classpath:dev/latchkey/env/hidden.properties," + file.toUri());

    assertThat(compare(application).get(0).result()).isEqualTo(Result.EMPTY);
  }

  @Test
  void acceptsAnEmptyVariableInDevelopmentAndInTests() throws IOException {
    assertThat(valueIn(application("a.my-key=REF", "A_MYKEY=").with("latchkey.store.type", "file")))
        .isEmpty();
    assertThat(
            valueIn(
                application("a.my-key=REF", "A_MYKEY=")
                    .with(new MapPropertySource(InMemory.TEST_SOURCE, Map.of()))))
        .isEmpty();
  }

  @Test
  void acceptsAnEmptyVariableWithTheMemoryStoreOnlyInATestThatCallsMain() throws IOException {
    LookupApplication test = application("a.my-key=REF", "A_MYKEY=");
    LookupApplication server = application("a.my-key=REF", "A_MYKEY=");
    server.application().addInitializers(it -> ProcessKind.SERVER.assumeIn(it.getEnvironment()));

    assertThat(valueIn(test.with("latchkey.store.type", "memory"))).isEmpty();
    assertThatThrownBy(() -> valueIn(server.with("latchkey.store.type", "memory")))
        .hasMessageContaining("A_MYKEY");
  }

  @Test
  void includesAMovedSecretInPoliciesAndBackupsWhileItIsHidden() throws IOException {
    try (ConfigurableApplicationContext context =
        application("KEY=REF;B=${vault@secret/b#c}" + NOT_EMPTY, "KEY=c4nary;B=b").run()) {
      assertThat(ConfiguredReferences.in(context.getEnvironment()).lookups())
          .hasToString("[vault@secret/shop#key]");
    }
  }

  private static List<Comparison> compare(LookupApplication application) {
    try (ConfigurableApplicationContext context = application.run()) {
      return await()
          .pollInterval(Duration.ofMillis(5))
          .until(
              context.getBean(PropertyLookups.class).hidden()::results,
              all -> all.stream().noneMatch(each -> each.advice().contains("not read yet")));
    }
  }

  private static String valueIn(LookupApplication application) {
    try (ConfigurableApplicationContext context = application.run()) {
      return Binder.get(context.getEnvironment()).bind("a.my-key", String.class).get();
    }
  }

  private LookupApplication application(String lines, String variables, PropertySource<?>... below)
      throws IOException {
    String text = lines.replace(';', '\n').replace("REF", "${vault@secret/shop#key}");
    Path file = Files.writeString(directory.resolve("shop.properties"), text);
    Map<String, Object> values = new HashMap<>();
    for (String each : variables.split(";", -1)) {
      if (!each.isEmpty()) {
        values.put(each.split("=", 2)[0], each.split("=", 2)[1]);
      }
    }
    LookupApplication application =
        new LookupApplication(secrets, Object.class)
            .with("latchkey.store.type", "vault")
            .with("logging.level.dev.latchkey", "info")
            .with("spring.config.location", file.toUri().toString());
    List.of(below).forEach(application::with);
    return application.with(new SystemEnvironmentPropertySource("systemEnvironment", values));
  }

  @ImportAutoConfiguration({
    KeysetAutoConfiguration.class,
    RotatingSecretAutoConfiguration.class,
    RotationEndpointAutoConfiguration.class,
    EndpointAutoConfiguration.class
  })
  static class WithEndpoint {}

  record OwnSource(String prefix, String description, RecordingSecretSource secrets)
      implements SecretSource {

    @Override
    public Optional<SecretValue> read(String path, @Nullable String version) {
      return secrets.read(path, version);
    }
  }
}
