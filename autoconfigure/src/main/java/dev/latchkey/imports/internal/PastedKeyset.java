package dev.latchkey.imports.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Base64;
import java.util.stream.IntStream;

/**
 * Recognizes a Tink keyset, a JWK or a PEM key where its path belongs, so that no message shows it.
 */
final class PastedKeyset {

  /** Part of the type of every key, in JSON and in binary format. */
  private static final String TYPE = "googleapis.com/google.crypto.tink";

  private PastedKeyset() {}

  /** Whether a text contains a keyset, literally or in Base64. */
  static boolean isIn(String text) {
    String joined = text.replaceAll("[\\s\\\\]", "");
    return joined.contains(TYPE)
        || joined.contains("\"kty\"")
        || joined.contains("PRIVATEKEY-----")
        || IntStream.range(0, 3).mapToObj(PastedKeyset::inBase64).anyMatch(joined::contains);
  }

  /** Base64 encodes groups of three bytes, and the type may start at any of them. */
  private static String inBase64(int offset) {
    byte[] groups = TYPE.substring(offset, offset + 30).getBytes(US_ASCII);
    return Base64.getEncoder().encodeToString(groups);
  }
}
