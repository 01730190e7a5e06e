package dev.latchkey.command.internal.rule;

import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes values whose format says that they are not secret, however random they look. */
final class PublicData {

  /** A {@code data:} URI, a digest, a reference to an image, a public key of SSH, or a time. */
  private static final Pattern DECLARED =
      Pattern.compile(
          "(?s)(?:url\\()?data:[a-z]++/[\\w.+-]++[;,].*|(?:[\\w./:-]++@)?sha(?:256|384|512)[:-][\\w+/=]{32,}+"
              + "|(?:ssh-(?:rsa|dss|ed25519)|ecdsa-sha2-\\w++) AAAA.*|\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:[\\d:.+Z-]++");

  /** How PNG, JPEG, GIF, SVG, XML, PDF and certificates in PEM format begin in Base64. */
  private static final Pattern ENCODED =
      Pattern.compile(
          "iVBORw0KGgo|/9j/[24]|R0lGOD[dl]|PHN2Zy|PD94bWwg|JVBERi0|LS0tLS1CRUdJTiBDRVJU");

  private static final Pattern BASE64_HEAD = Pattern.compile("M[A-Za-z0-9+/]{23}");

  /**
   * A certificate or a public key in DER is a sequence that begins with a sequence. A private key
   * begins with its version.
   */
  private static final Pattern DER =
      Pattern.compile("30(?:[0-7].|81..|82....)30(?:82....(?:a003|02)|[01].06)");

  private PublicData() {}

  static boolean isDeclared(String value) {
    return DECLARED.matcher(value).matches();
  }

  /**
   * Whether a value is encoded public data. Call this only for values without the name of a secret:
   * a password can begin like an image.
   */
  static boolean isEncoded(String value) {
    Matcher head = BASE64_HEAD.matcher(value);
    return ENCODED.matcher(value).lookingAt()
        || (head.lookingAt()
            && DER.matcher(HexFormat.of().formatHex(Base64.getDecoder().decode(head.group())))
                .lookingAt());
  }
}
