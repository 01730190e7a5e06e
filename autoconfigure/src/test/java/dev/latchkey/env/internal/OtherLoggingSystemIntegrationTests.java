package dev.latchkey.env.internal;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.ActionJvm;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.apache.commons.logging.impl.LogFactoryImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.context.annotation.Bean;

/** A web application without Logback, whose startup fails with a looked-up URL. */
class OtherLoggingSystemIntegrationTests {

  @TempDir Path directory;

  @Test
  void reportsTheCauseWithoutTheSecretWithJavaUtilLogging() throws Exception {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(each -> !each.matches(".*(logback|log4j|jul-to-slf4j)-[^/\\\\]*"))
            .collect(joining(File.pathSeparator));
    String factory =
        "-D%s=%s".formatted(LogFactory.FACTORY_PROPERTY, LogFactoryImpl.class.getName());

    assertThat(logOf(List.of("-cp", classPath, factory, Shop.class.getName())))
        .contains("APPLICATION FAILED TO START", "No route to ******", "Logging works again")
        .doesNotContain("c4nary");
  }

  private String logOf(List<String> arguments) throws Exception {
    try (ActionJvm jvm = ActionJvm.start(directory, arguments)) {
      return jvm.exitsWith(1) + jvm.log();
    }
  }

  static class Shop {

    public static void main(String[] arguments) {
      RecordingSecretSource secrets =
          new RecordingSecretSource().with("secret/mq", "url", "amqp://shop:c4nary-Pw@broker/q");
      LookupApplication shop =
          new LookupApplication(secrets, Shop.class).with("app.url", "${vault@secret/mq#url}");
      shop.application().setWebApplicationType(WebApplicationType.SERVLET);
      try {
        shop.run().close();
      } finally {
        LogFactory.getLog(AnnotationConfigServletWebServerApplicationContext.class)
            .warn("Logging works again");
      }
    }

    @Bean
    TomcatServletWebServerFactory server() {
      return new TomcatServletWebServerFactory(0);
    }

    @Bean
    ServletContextInitializer client(@Value("${app.url}") String url) {
      return context -> {
        throw new IllegalStateException("No route to " + url);
      };
    }
  }
}
