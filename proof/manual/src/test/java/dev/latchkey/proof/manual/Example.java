package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.PropertiesPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.util.ClassUtils;

/** Properties and Java code that belong together. Either may be empty. */
record Example(String properties, String java) {

  private static final String WEB = "server\\.|jwks\\.|management\\.";

  /** Packages of Spring Boot, each with the words of an example that would have its starter. */
  private static final Map<String, String> STARTERS =
      Map.ofEntries(
          Map.entry("jdbc", "datasource|jdbc|DataSource|@Entity"),
          Map.entry("hibernate|data\\.jpa", "@Entity"),
          Map.entry("data\\.redis", "redis"),
          Map.entry("amqp|rabbitmq", "rabbitmq"),
          Map.entry("kafka", "kafka"),
          Map.entry("r2dbc", "r2dbc"),
          Map.entry("mail", "spring\\.mail"),
          Map.entry("mongodb", "mongodb"),
          Map.entry("security", "security"),
          Map.entry("actuate|health|micrometer", "management\\."),
          Map.entry("flyway", "flyway"));

  private static final String APPLICATION =
      "@org.springframework.boot.autoconfigure.SpringBootApplication(proxyBeanMethods = false)"
          + " public class Shop {}";

  /** The first section of a page that has an example. A test class is not an application. */
  static Example firstOf(Page page) {
    return page.sections()
        .map(section -> new Example(section.first("properties"), section.first("java")))
        .map(it -> it.java().contains("@SpringBootTest") ? new Example(it.properties(), "") : it)
        .filter(example -> !example.text().isEmpty())
        .findFirst()
        .orElse(new Example("", ""));
  }

  String text() {
    return properties + java;
  }

  /** Starts an application with the example, inspects it, and stops it. */
  void run(
      Path project,
      Map<String, Object> defaults,
      ApplicationContextInitializer<GenericApplicationContext> beans,
      Consumer<ConfigurableApplicationContext> inspection)
      throws IOException {
    compile(
        project,
        defaults,
        application -> {
          application.addInitializers(beans);
          try (ConfigurableApplicationContext context = application.run()) {
            inspection.accept(context);
          }
        });
  }

  /** Builds an application with the example, and leaves it to {@code starter}. */
  void compile(Path project, Map<String, Object> defaults, Consumer<SpringApplication> starter)
      throws IOException {
    assertThat(properties)
        .as("reaches the servers of the test only")
        .doesNotContainPattern("://(?!127\\.0\\.0\\.1:|localhost:)");
    Sources.write(project, "Shop", APPLICATION);
    Sources.write(project, "Example", java);
    URL[] classes = {Sources.compile(project).toUri().toURL()};
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(classes, before)) {
      Thread.currentThread().setContextClassLoader(loader);
      starter.accept(application(loader, defaults));
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  private SpringApplication application(ClassLoader loader, Map<String, Object> defaults)
      throws IOException {
    Properties shown = new Properties();
    shown.load(new StringReader(properties));
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new PropertiesPropertySource("example", shown));
    Map<String, Object> others = new HashMap<>(defaults);
    others.put("spring.autoconfigure.exclude", String.join(",", unusedAutoConfigurations()));
    SpringApplication application =
        new SpringApplication(
            new DefaultResourceLoader(loader), ClassUtils.resolveClassName("shop.Shop", loader));
    application.setEnvironment(environment);
    application.setDefaultProperties(others);
    application.setBannerMode(Banner.Mode.OFF);
    application.setWebApplicationType(
        mentions(WEB) ? WebApplicationType.SERVLET : WebApplicationType.NONE);
    return application;
  }

  List<String> unusedAutoConfigurations() {
    return ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
        .filter(this::isUnused)
        .toList();
  }

  private boolean isUnused(String autoConfiguration) {
    return STARTERS.entrySet().stream()
        .filter(starter -> !mentions(starter.getValue()))
        .map(starter -> "org\\.springframework\\.boot\\.(" + starter.getKey() + ")\\..*")
        .anyMatch(autoConfiguration::matches);
  }

  private boolean mentions(String words) {
    return Pattern.compile(words).matcher(text()).find();
  }
}
