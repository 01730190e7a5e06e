package dev.latchkey.store.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.property.internal.StoreChoice;
import java.util.Optional;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/** The name of an application, which owns its keysets unless {@code latchkey.owner} is set. */
public final class ApplicationName {

  private ApplicationName() {}

  /**
   * Returns the name. For the memory store, it is turned into a valid owner. In other stores, that
   * could give two applications the same keysets.
   */
  public static Optional<String> in(Environment environment) {
    return Optional.ofNullable(environment.getProperty("spring.application.name"))
        .filter(StringUtils::hasText)
        .map(name -> StoreChoice.isInMemory(environment) ? similarOwner(name) : name);
  }

  /**
   * Returns the name as the owner of keysets.
   *
   * @throws LatchkeyException if the name cannot be part of a path in the store
   */
  public static String asOwner(String name) {
    try {
      KeysetId.requireOwner(name);
      return name;
    } catch (LatchkeyException ex) {
      throw new LatchkeyException(
          "spring.application.name: %s, so set latchkey.owner".formatted(ex.getMessage()),
          "Keep the name, and add a line such as latchkey.owner=%s. %s If the application had keysets under an earlier name, use that name."
              .formatted(similarOwner(name), ex.action()));
    }
  }

  /** Replaces the characters that an owner cannot have. */
  public static String similarOwner(String name) {
    return name.replaceAll("[^A-Za-z0-9_-]+", "-");
  }
}
