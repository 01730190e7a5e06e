package dev.latchkey.soak.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** Answers each {@link Request} of its input, and stops at the end of its input. */
@SpringBootApplication(proxyBeanMethods = false)
public class ShopApplication {

  /** Marks an {@link Answer} among the lines of the log. */
  public static final String ANSWER = "answer: ";

  private static final int THREADS = 4;

  ShopApplication() {}

  public static void main(String[] arguments) throws IOException {
    JsonMapper json = JsonMapper.shared();

    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try (ConfigurableApplicationContext context =
        SpringApplication.run(ShopApplication.class, arguments)) {
      Commands commands = context.getBean(Commands.class);
      BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        Request request = json.readValue(line, Request.class);
        threads.execute(
            () -> System.out.println(ANSWER + json.writeValueAsString(commands.answer(request))));
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
