package dev.latchkey.reencryption.internal;

import dev.latchkey.internal.Printable;
import java.util.HexFormat;
import java.util.List;

/** Prints the ID of a row, which is users' text, so that it stays on one line of a log. */
public final class RowIdText {

  private RowIdText() {}

  public static String of(Object id) {
    return switch (id) {
      case List<?> parts -> parts.stream().map(RowIdText::of).toList().toString();
      case byte[] bytes -> "0x" + HexFormat.of().formatHex(bytes);
      case null, default -> Printable.name(String.valueOf(id));
    };
  }
}
