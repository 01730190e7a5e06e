package dev.latchkey.pkcs11.internal;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The return code of a PKCS#11 library. The JDK does not export the exception that carries it. */
final class Ckr {

  private static final Pattern CODE = Pattern.compile("\\b(CKR_[A-Z0-9_]+|0x[0-9a-f]{8})\\b");

  /**
   * The code of the library, and the messages of Java's provider when it reaches the limit itself.
   */
  private static final Set<String> OUT_OF_SESSIONS =
      Set.of("CKR_SESSION_COUNT", "Could not obtain session", "No more sessions available");

  private Ckr() {}

  static boolean isOutOfSessions(Throwable failure) {
    return OUT_OF_SESSIONS.contains(of(failure));
  }

  /** The code behind a failure, or the most specific message. */
  static String of(Throwable failure) {
    String last = failure.getClass().getSimpleName();
    for (Throwable each = failure; each != null; each = each.getCause()) {
      if (each.getMessage() != null) {
        Matcher code = CODE.matcher(each.getMessage());
        if (code.find()) {
          return code.group();
        }
        last = each.getMessage();
      }
    }
    return last;
  }
}
