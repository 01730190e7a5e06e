package dev.latchkey.fields.internal.value;

import dev.latchkey.fields.internal.codec.FieldCodec;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once for each column whose values read back with a harmless difference. */
public final class InexactValues {

  private static final Logger logger = LoggerFactory.getLogger(InexactValues.class);

  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /**
   * Notes a difference.
   *
   * @param path where it is, without a value
   */
  public void report(String column, String path) {
    if (warned.add(column)) {
      logger.warn(
          "Column {}: {} reads back as another type, or is not stored. If that matters, declare"
              + " its exact type, such as String or a record. {}",
          column,
          path,
          FieldCodec.TO_LEAVE_OUT);
    }
  }
}
