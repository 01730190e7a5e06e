package dev.latchkey.key;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * The ids of destroyed keys, in four bytes each: a keyset remembers them indefinitely, so that none
 * is assigned again.
 *
 * @since 0.1
 */
public final class DestroyedKeys {

  /** No key was destroyed. */
  public static final DestroyedKeys NONE = new DestroyedKeys(new int[0]);

  /** Sorted as signed numbers. */
  private final int[] ids;

  private DestroyedKeys(int[] ids) {
    this.ids = ids;
  }

  public static DestroyedKeys of(LongStream ids) {
    return new DestroyedKeys(ids.mapToInt(id -> (int) id).sorted().distinct().toArray());
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static DestroyedKeys of(byte[] bytes) {
    int[] ids = new int[bytes.length / Integer.BYTES];
    ByteBuffer.wrap(bytes).asIntBuffer().get(ids);
    return of(Arrays.stream(ids).asLongStream());
  }

  @JsonValue
  byte[] bytes() {
    ByteBuffer bytes = ByteBuffer.allocate(ids.length * Integer.BYTES);
    bytes.asIntBuffer().put(ids);
    return bytes.array();
  }

  public int count() {
    return ids.length;
  }

  public boolean contains(long id) {
    return Arrays.binarySearch(ids, (int) id) >= 0;
  }

  /** The ids as unsigned 32-bit numbers, in no particular order. */
  public LongStream stream() {
    return Arrays.stream(ids).mapToLong(Integer::toUnsignedLong);
  }

  /** These ids and more. */
  public DestroyedKeys and(LongStream more) {
    return of(LongStream.concat(stream(), more));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof DestroyedKeys that && Arrays.equals(ids, that.ids);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(ids);
  }

  @Override
  public String toString() {
    return "DestroyedKeys[count=%s]".formatted(ids.length);
  }
}
