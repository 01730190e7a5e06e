package dev.latchkey.reencryption.internal.jdbc;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Chooses a place in a table from its first and last ID, without reading the rows between them. */
final class RandomIds {

  private static final String CHARACTERS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  private RandomIds() {}

  /**
   * A value near or between two others, which no row needs to have. For other types, one of them.
   */
  static Object between(Object first, Object last, RandomGenerator random) {
    double share = random.nextDouble();
    if (first instanceof Number low && last instanceof Number high) {
      return at(share, low.longValue(), high.longValue());
    }
    if (first instanceof UUID low && last instanceof UUID high) {
      return new UUID(
          atUnsigned(share, low.getMostSignificantBits(), high.getMostSignificantBits()),
          low.getLeastSignificantBits() ^ random.nextLong(1L << 48)); // some servers sort by these
    }
    if (isUuid(first) && isUuid(last)) { // SQL Server returns text, but accepts only UUIDs
      return between(UUID.fromString((String) first), UUID.fromString((String) last), random)
          .toString();
    }
    if (first instanceof byte[] low && last instanceof byte[] high) {
      return ByteBuffer.allocate(Long.BYTES)
          .putLong(atUnsigned(share, head(low), head(high)))
          .array();
    }
    if (first instanceof String low && last instanceof String high && !low.equals(high)) {
      int common = Arrays.mismatch(low.toCharArray(), high.toCharArray());
      int[] used =
          CHARACTERS.chars().filter(it -> it <= '9' || (low + high).indexOf(it) >= 0).toArray();
      return Stream.generate(
              () ->
                  low.substring(0, common)
                      + new String(
                          random.ints(4, 0, used.length).map(i -> used[i]).toArray(), 0, 4))
          .limit(1000)
          .filter(it -> it.compareTo(low) > 0 && it.compareTo(high) < 0)
          .findFirst()
          .orElse(low);
    }
    return share < 0.5 ? first : last;
  }

  private static boolean isUuid(Object id) {
    return id instanceof String text
        && text.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  }

  private static long at(double share, long low, long high) {
    return low == high ? low : (long) (low + share * ((double) high - low));
  }

  private static long atUnsigned(double share, long low, long high) {
    return at(share, low ^ Long.MIN_VALUE, high ^ Long.MIN_VALUE) ^ Long.MIN_VALUE;
  }

  private static long head(byte[] id) {
    return ByteBuffer.wrap(Arrays.copyOf(id, Long.BYTES)).getLong();
  }
}
