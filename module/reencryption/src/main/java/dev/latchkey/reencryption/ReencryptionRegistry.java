package dev.latchkey.reencryption;

/**
 * Registers encrypted data that is not known at startup, such as a table that the application
 * creates later, so that Latchkey counts and re-encrypts that data. Inject this bean, and register
 * the data before anything is written to it.
 *
 * @since 0.1
 */
@FunctionalInterface
public interface ReencryptionRegistry {

  /**
   * Treats data like a {@link Reencryption} bean from now on. After a restart, no key of its keyset
   * is destroyed until the data is registered again.
   */
  void register(Reencryption<?> data);
}
