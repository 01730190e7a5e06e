package dev.latchkey.starter;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** A small application that encrypts, starts and ends: {@link BadInputIntegrationTests} runs it. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
final class BadInputApplication {

  /** Precedes the duration of startup in milliseconds, successful or not. */
  static final String TOOK = "Startup took ms: ";

  static final String EXIT_CODE = "Exit code: ";

  @RotatingKey("orders")
  private Aead aead;

  /** Runs once, as any application, or with the argument {@code repeat} once per line of input. */
  public static void main(String[] arguments) throws Exception {
    if (arguments.length == 0) {
      run();
      return;
    }
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    while (input.readLine() != null) {
      int exitCode = 0;
      try {
        run();
      } catch (Exception ex) {
        exitCode = 1; // Spring Boot has reported the failure.
      }
      System.out.println(EXIT_CODE + exitCode);
    }
  }

  private static void run() throws Exception {
    long start = System.nanoTime();
    SpringApplication application = new SpringApplication(BadInputApplication.class);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setBannerMode(Banner.Mode.OFF);
    try (ConfigurableApplicationContext context = application.run()) {
      context.getBean(BadInputApplication.class).encrypt();
    } finally {
      System.out.println(TOOK + Duration.ofNanos(System.nanoTime() - start).toMillis());
    }
  }

  private void encrypt() throws Exception {
    aead.encrypt(new byte[1], new byte[0]);
  }
}
