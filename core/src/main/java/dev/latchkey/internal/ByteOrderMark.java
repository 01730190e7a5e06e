package dev.latchkey.internal;

import java.nio.charset.Charset;
import java.util.Arrays;

/**
 * The mark that editors on Windows write at the beginning of a UTF-8 file. It is not part of the
 * text.
 */
public final class ByteOrderMark {

  private static final String MARK = "\uFEFF";

  private ByteOrderMark() {}

  public static String strip(String text) {
    return text.startsWith(MARK) ? text.substring(1) : text;
  }

  static boolean begins(byte[] bytes, Charset charset) {
    byte[] mark = MARK.getBytes(charset);
    return Arrays.equals(bytes, 0, Math.min(bytes.length, mark.length), mark, 0, mark.length);
  }
}
