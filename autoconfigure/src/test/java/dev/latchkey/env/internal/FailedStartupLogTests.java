package dev.latchkey.env.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import dev.latchkey.test.internal.RecordingSecretSource;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;

/** What is logged, besides the report, while a bean gets a looked-up URL. */
@ExtendWith(OutputCaptureExtension.class)
class FailedStartupLogTests {

  private static final String URL = "amqp://shop:c4nary-Pw@broker/orders";

  private final Logger library = LoggerFactory.getLogger("org.example.Client");

  private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
  private final List<TurboFilter> filters = List.copyOf(logging.getTurboFilterList());

  @AfterEach
  void restoresLogging() {
    assertThat(logging.getTurboFilterList()).allMatch(filters::contains);
  }

  @Test
  void masksTheWarningThatPrecedesTheReport(CapturedOutput output) {
    LookupApplication application =
        application(
            url -> {
              throw new IllegalStateException("No route to " + url);
            });

    assertThatThrownBy(application::run).hasMessageContaining("No route to");

    assertThat(output)
        .containsPattern("Exception encountered during context init.*No route to \\*{6}")
        .contains("APPLICATION FAILED TO START")
        .doesNotContain("c4nary");
  }

  @Test
  void masksArgumentsAndCausesThatALibraryLogs(CapturedOutput output) {
    application(
            url -> {
              library.warn("Cannot reach {}", url);
              library.error("Attempt {} failed", 2, new RuntimeException(new Error("At " + url)));
              library.warn("Nothing secret", new IllegalStateException("whole"));
              library.debug("Not enabled", new IllegalStateException(url));
            })
        .run()
        .close();

    assertThat(output)
        .containsOnlyOnce("Cannot reach ******")
        .contains("Attempt 2 failed", "java.lang.Error: At ******")
        .containsPattern("Nothing secret\\s+java.lang.IllegalStateException: whole")
        .doesNotContain("c4nary", "Not enabled");
  }

  @Test
  void masksLinesBelowWarnOnlyDuringStartup(CapturedOutput output) {
    application(
            url -> {
              library.info("Connecting to {}", url);
              library.info("Connected as {}", url.replace("/orders", ":5672"));
              library.info("Host 'broker' has orders");
            })
        .run()
        .close();

    assertThat(output)
        .containsOnlyOnce("Connecting to ******")
        .contains("Connected as amqp://shop:******@broker:5672", "Host 'broker' has orders")
        .doesNotContain("c4nary");

    library.info("Later: {}", URL);
    assertThat(output).contains("Later: " + URL);
  }

  @Test
  void masksTheActionOfAnExceptionThatBringsItsOwnAnalysis(CapturedOutput output) {
    LookupApplication application =
        application(
            url -> {
              throw new FailureAnalyzedException("The broker is down", "Start " + url);
            });

    assertThatThrownBy(application::run).hasMessageContaining("The broker is down");

    assertThat(output).containsPattern("Action:\\s+Start \\*{6}").doesNotContain("c4nary");
  }

  private static LookupApplication application(Consumer<String> client) {
    LookupApplication application =
        new LookupApplication(
                new RecordingSecretSource().with("secret/mq", "url", URL), Object.class)
            .with("app.url", "${vault@secret/mq#url}");
    application
        .application()
        .addInitializers(
            context ->
                ((GenericApplicationContext) context)
                    .registerBean(
                        InitializingBean.class,
                        () ->
                            () ->
                                client.accept(
                                    context.getEnvironment().getRequiredProperty("app.url"))));
    return application;
  }
}
