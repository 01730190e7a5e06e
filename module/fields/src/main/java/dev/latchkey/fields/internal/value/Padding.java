package dev.latchkey.fields.internal.value;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Appends spaces to the JSON of a boolean or an enum, whose length would show the value. If a
 * column is too short for the longest constant, the padding only fills the column: all values that
 * can be saved there still have one length.
 */
public final class Padding {

  private final int longest;
  private final LongSupplier ownRoom;
  private final Map<Object, Long> rooms = new HashMap<>();
  private volatile long leastRoom = Long.MAX_VALUE;

  /**
   * Creates the padding of one attribute.
   *
   * @param longest the bytes of its longest value; 0 if its values are not padded
   */
  Padding(int longest) {
    this(longest, () -> Long.MAX_VALUE);
  }

  private Padding(int longest, LongSupplier ownRoom) {
    this.longest = longest;
    this.ownRoom = ownRoom;
  }

  /** Returns the padding for one more table, whose room does not limit the other tables. */
  Padding within(LongSupplier room) {
    return new Padding(longest, () -> Math.min(leastRoom, room.getAsLong()));
  }

  /**
   * Notes how many bytes a ciphertext can have in one table, such as the history of an entity.
   *
   * @param table replaces what was noted for an equal object
   */
  public synchronized void fitInto(Object table, long room) {
    if (longest > 0) {
      rooms.put(table, room);
      leastRoom = Collections.min(rooms.values());
    }
  }

  byte[] addTo(byte[] json, IntSupplier overhead) {
    if (json.length >= longest) {
      return json;
    }
    long room = Math.min(leastRoom, ownRoom.getAsLong());
    boolean isTight = room < longest + StoredForm.MOST_OVERHEAD;
    int length = isTight ? Math.clamp(room - overhead.getAsInt(), json.length, longest) : longest;
    byte[] padded = Arrays.copyOf(json, length);
    Arrays.fill(padded, json.length, length, (byte) ' ');
    return padded;
  }
}
