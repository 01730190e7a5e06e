package dev.latchkey.reencryption.internal;

import dev.latchkey.internal.Printable;
import java.util.HexFormat;
import java.util.List;

/** Prints the ID of a row, which is users' text, so that it stays on one line of a log. */
public final class RowIdText {

  private RowIdText() {}

  public static String of(Object id) {
    if (id instanceof List<?> parts) {
      return parts.stream().map(RowIdText::of).toList().toString();
    }
    return id instanceof byte[] bytes
        ? "0x" + HexFormat.of().formatHex(bytes)
        : Printable.name(String.valueOf(id));
  }
}
