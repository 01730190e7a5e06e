package dev.latchkey.property.internal;

import java.util.regex.Pattern;

/**
 * Recognizes a master key in a text that would be shown, even if the key is mistyped or cut off.
 */
public final class MasterKeyText {

  /** The advice for a key in a property. */
  public static final String WHERE_IT_BELONGS =
      "Put the key into a file outside the project and set latchkey.master-key-file to its path, or use the environment variable LATCHKEY_MASTER_KEY. If the key was committed, replace it.";

  /** More than the ID, which is public, and may be the name of the key's file. */
  private static final Pattern KEY = Pattern.compile("(?i)lkm1_\\w{0,24}[0-9a-f]{16}");

  private MasterKeyText() {}

  public static boolean mayBeIn(String text) {
    return KEY.matcher(text).find();
  }
}
