package dev.latchkey.internal;

/** What editors on Windows write at the beginning of a UTF-8 file. It is not part of the text. */
public final class ByteOrderMark {

  private static final String MARK = "\uFEFF";

  private ByteOrderMark() {}

  public static String strip(String text) {
    return text.startsWith(MARK) ? text.substring(1) : text;
  }
}
