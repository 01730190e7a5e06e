package dev.latchkey.autoconfigure;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.LibraryVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.io.UrlResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Refuses a version of Spring Boot that Latchkey cannot link with, before a linkage error does. It
 * uses only types that old versions have.
 *
 * <p>A module that requires more than the others says so in {@code
 * META-INF/latchkey-boot.properties}, with a line such as {@code latchkey-jpa=4.1}.
 */
final class BootVersionCheck implements ApplicationListener<ApplicationStartingEvent>, Ordered {

  private static final LibraryVersion SUPPORTED = new LibraryVersion("4.1");

  private static final LibraryVersion OLDEST_THAT_LINKS = new LibraryVersion("4.0");

  @Override
  public void onApplicationEvent(ApplicationStartingEvent event) {
    check(LibraryVersion.ofSpringBoot(), event.getSpringApplication().getClassLoader());
  }

  static void check(LibraryVersion found, ClassLoader loader) {
    if (found.isBefore(OLDEST_THAT_LINKS)) {
      throw refusal("Latchkey", SUPPORTED, found);
    }
    try {
      for (URL file : Collections.list(loader.getResources("META-INF/latchkey-boot.properties"))) {
        PropertiesLoaderUtils.loadProperties(new UrlResource(file))
            .forEach(
                (module, version) -> {
                  LibraryVersion required = new LibraryVersion(version.toString());
                  if (found.isBefore(required)) {
                    throw refusal(module.toString(), required, found);
                  }
                });
      }
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private static LatchkeyException refusal(
      String what, LibraryVersion required, LibraryVersion found) {
    return new LatchkeyException(
        "%s requires Spring Boot %s or later, found %s".formatted(what, required, found),
        "Upgrade Spring Boot, or remove %s from the dependencies.".formatted(what));
  }

  /** Runs this check after logging is prepared, so that the refusal is shown. */
  @Override
  public int getOrder() {
    return Ordered.HIGHEST_PRECEDENCE + 100;
  }
}
