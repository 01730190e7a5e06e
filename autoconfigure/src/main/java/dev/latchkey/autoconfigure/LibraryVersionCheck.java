package dev.latchkey.autoconfigure;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.RequiredLibrary;
import dev.latchkey.env.internal.raw.RawProperties;
import java.util.List;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/** Refuses a version of a library that Latchkey cannot use, before a linkage error does. */
final class LibraryVersionCheck
    implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    List<LatchkeyException> problems =
        RequiredLibrary.problemsIn(
            event.getSpringApplication().getClassLoader(), event.getEnvironment());
    if (!problems.isEmpty() && new RawProperties(event.getEnvironment()).isEnabled()) {
      throw problems.getFirst();
    }
  }

  /** Runs this check after the configuration files are read and logging is initialized. */
  @Override
  public int getOrder() {
    return Ordered.HIGHEST_PRECEDENCE + 100;
  }
}
