package dev.latchkey.reencryption;

/**
 * Registers data that an application finds only while it runs, such as a table that it creates.
 * Inject this bean, and register the data before anything is written to it.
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
