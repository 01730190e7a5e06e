package dev.latchkey.fields.internal.value;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Appends spaces to the JSON of a boolean or an enum, whose length would show the value. If a
 * column is too short for the longest constant, the padding only fills the column: all values that
 * can be saved there still have one length. Rooms are in bytes of ciphertext.
 */
public final class Padding {

  private final int longest;
  private final String column;
  private final Map<String, Long> limits;
  private final LongSupplier ownRoom;

  @SuppressWarnings("ThreadLocalUsage") // each attribute has its own tables
  private final ThreadLocal<Map<String, Long>> rooms = ThreadLocal.withInitial(HashMap::new);

  /**
   * Creates the padding of one attribute.
   *
   * @param longest the bytes of its longest value; 0 if its values are not padded
   * @param limits are shared by all ciphers of the application, by the name of their column
   */
  Padding(int longest, String column, Map<String, Long> limits, LongSupplier ownRoom) {
    this.longest = longest;
    this.column = column;
    this.limits = limits;
    this.ownRoom = ownRoom;
  }

  /** Returns the padding for the table of a run, whose room does not limit other tables. */
  Padding within(LongSupplier room) {
    return new Padding(longest, column, limits, room);
  }

  /** Limits the padding of every cipher of the column from now on. */
  public void limitTo(long room) {
    limits.merge(column, room, Math::min);
  }

  /**
   * Notes the room of a table that this thread is about to write. The converter that then encrypts
   * the value knows neither the connection nor the tenant.
   */
  public void fitInto(String table, long room) {
    if (longest > 0) {
      rooms.get().put(table, room);
    }
  }

  byte[] addTo(byte[] json, IntSupplier overhead) {
    if (json.length >= longest) {
      return json;
    }
    long room = Math.min(limits.getOrDefault(column, Long.MAX_VALUE), ownRoom.getAsLong());
    for (long each : rooms.get().values()) {
      room = Math.min(room, each);
    }
    int length = Math.clamp(room - overhead.getAsInt(), json.length, longest);
    byte[] padded = Arrays.copyOf(json, length);
    Arrays.fill(padded, json.length, length, (byte) ' ');
    return padded;
  }
}
