package dev.latchkey.key.rotation.internal.data;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A bean that reads the application's registered data, to prove that the keys in use open it. */
public interface StoredDataCheck {

  /**
   * Reads the key ID of every value, and decrypts a sample of each key. Writes nothing.
   *
   * @param unavailable the keysets whose keys this process does not have
   */
  List<Result> check(Set<String> unavailable);

  /**
   * What one column, or other data, contains for one keyset.
   *
   * @param what a plural noun, such as {@code rows of customer.email}
   * @param database the name of its database, if that is known
   * @param absent the data, or its share of each tenant, that has no row at all
   * @param usable how many values have a key of this keyset
   * @param skipped how many values may belong to an unavailable keyset
   * @param problems sentences without a value and without a command
   */
  record Result(
      String keyset,
      String what,
      @Nullable String database,
      List<String> absent,
      long usable,
      long skipped,
      List<String> problems) {}
}
