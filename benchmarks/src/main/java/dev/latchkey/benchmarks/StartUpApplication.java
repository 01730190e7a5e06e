package dev.latchkey.benchmarks;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * Starts, prints the time since the start of the JVM and the memory and threads in use, and exits.
 * If there is a {@code DataSource}, the application is ready once it has a connection.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class StartUpApplication {

  static final String READY = "ready after ms, heap, other memory, threads: ";

  public static void main(String[] arguments) throws Exception {
    Callable<?> libraries = LibrariesAlone.start(arguments);
    try (ConfigurableApplicationContext context =
        SpringApplication.run(StartUpApplication.class, arguments)) {
      for (DataSource dataSource : context.getBeansOfType(DataSource.class).values()) {
        dataSource.getConnection().close();
      }
      libraries.call();
      long time = System.currentTimeMillis() - ManagementFactory.getRuntimeMXBean().getStartTime();
      MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
      memory.gc();
      System.out.printf(
          "%s%d %d %d %d%n",
          READY,
          time,
          memory.getHeapMemoryUsage().getUsed() / 1024,
          memory.getNonHeapMemoryUsage().getUsed() / 1024,
          ManagementFactory.getThreadMXBean().getThreadCount());
    }
  }
}
