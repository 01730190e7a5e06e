package dev.latchkey.env.internal;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.ActionJvm;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.apache.commons.logging.impl.LogFactoryImpl;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.LoggerContext;
import org.apache.logging.log4j.core.async.AsyncLogger;
import org.apache.logging.log4j.core.async.AsyncLoggerContextSelector;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.core.selector.ClassLoaderContextSelector;
import org.apache.logging.log4j.message.AsynchronouslyFormattable;
import org.apache.logging.log4j.message.Message;
import org.apache.logging.log4j.message.SimpleMessage;
import org.apache.logging.log4j.spi.ExtendedLogger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
    String classPath = without("(logback|log4j|jul-to-slf4j)-");
    String factory =
        "-D%s=%s".formatted(LogFactory.FACTORY_PROPERTY, LogFactoryImpl.class.getName());

    assertThat(logOf(List.of("-cp", classPath, factory, Shop.class.getName())))
        .contains("APPLICATION FAILED TO START", "No route to ******", "Logging works again")
        .doesNotContain("c4nary");
  }

  @ParameterizedTest
  @ValueSource(classes = {ClassLoaderContextSelector.class, AsyncLoggerContextSelector.class})
  void masksLinesAndTheReportWithLog4j2(Class<?> selector) throws Exception {
    String loggers = "-Dlog4j2.contextSelector=" + selector.getName();
    String classPath = without("(logback|log4j-to-slf4j|jul-to-slf4j)-");

    assertThat(logOf(List.of("-cp", classPath, loggers, Log4j2Shop.class.getName())))
        .containsOnlyOnce("Connecting to ******")
        .contains("Connected to amqp://shop:******@broker:5672/q", "Attempt failed")
        .contains("java.lang.Error: At ******", "APPLICATION FAILED TO START")
        .containsPattern("Exception encountered during context init.*No route to \\*{6}")
        .contains("Filters that remain: 0")
        .doesNotContain("c4nary", "no longer masks");
  }

  private static String without(String jars) {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(each -> !each.matches(".*" + jars + "[^/\\\\]*"))
        .collect(joining(File.pathSeparator));
  }

  private String logOf(List<String> arguments) throws Exception {
    try (ActionJvm jvm = ActionJvm.start(directory, arguments)) {
      return jvm.exitsWith(1) + jvm.log();
    }
  }

  static class Log4j2Shop {

    private static final CompletableFuture<String> ENDED = new CompletableFuture<>();

    /** Keeps all later lines in the queue of asynchronous loggers until startup has ended. */
    @AsynchronouslyFormattable
    private static final class Delay extends SimpleMessage {

      @Override
      public String getFormattedMessage() {
        return ENDED.join();
      }
    }

    public static void main(String[] arguments) {
      RecordingSecretSource secrets =
          new RecordingSecretSource().with("secret/mq", "url", "amqp://shop:c4nary-Pw@broker/q");
      try {
        new LookupApplication(secrets, Log4j2Shop.class)
            .with("app.url", "${vault@secret/mq#url}")
            .run("--logging.level.org.example=debug")
            .close();
      } finally {
        Configuration logging = LoggerContext.getContext(false).getConfiguration();
        ENDED.complete("Startup has ended");
        LogManager.shutdown();
        long filters =
            logging.getLoggers().values().stream().filter(LoggerConfig::hasFilter).count();
        System.out.println("Filters that remain: " + filters);
      }
    }

    @Bean
    Object client(@Value("${app.url}") String url) {
      ExtendedLogger library = LogManager.getContext(false).getLogger("org.example.Client");
      if (library instanceof AsyncLogger) {
        library.info((Message) new Delay());
      }
      library.debug("Connecting to {}", url);
      // as Hibernate logs, through JBoss Logging
      library.logMessage(
          Log4j2Shop.class.getName(),
          Level.INFO,
          null,
          new SimpleMessage("Connected to " + url.replace("/q", ":5672/q")),
          null);
      LogManager.getLogger("com.example.Other").error("Attempt failed", new Error("At " + url));
      throw new IllegalStateException("No route to " + url);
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
