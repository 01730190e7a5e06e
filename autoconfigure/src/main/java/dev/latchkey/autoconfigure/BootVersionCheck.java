package dev.latchkey.autoconfigure;

import dev.latchkey.LatchkeyException;
import dev.latchkey.check.internal.LibraryVersion;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/**
 * Refuses a version of Spring Boot that Latchkey does not support, before a linkage error occurs.
 * It uses only types that old versions have.
 */
final class BootVersionCheck implements ApplicationListener<ApplicationStartingEvent>, Ordered {

  private static final LibraryVersion SUPPORTED = new LibraryVersion("4.1");

  @Override
  public void onApplicationEvent(ApplicationStartingEvent event) {
    check(LibraryVersion.ofSpringBoot());
  }

  static void check(LibraryVersion found) {
    if (found.isBefore(SUPPORTED)) {
      throw new LatchkeyException(
          "Latchkey requires Spring Boot %s or later, found %s".formatted(SUPPORTED, found),
          "Upgrade Spring Boot, or remove Latchkey from the dependencies.");
    }
  }

  /** Runs this check after logging is prepared, so that the refusal is shown. */
  @Override
  public int getOrder() {
    return Ordered.HIGHEST_PRECEDENCE + 100;
  }
}
