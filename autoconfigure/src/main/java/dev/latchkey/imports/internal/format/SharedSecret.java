package dev.latchkey.imports.internal.format;

import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.Key;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;

/** Turns the text of a secret into the key that the application derives from it today. */
@AccessesKeyMaterial
final class SharedSecret {

  private static final String ENCODINGS =
      "Set %1$s.import-encoding as the application reads it: 'text' for secret.getBytes(),"
          + " 'base64' or 'hex' if it decodes the secret, or 'legacy-base64' if it passes the"
          + " string to signWith of JJWT 0.9.";

  private static final String CHECK =
      " To check the result, set %1$s.import-sample-token to one of today's tokens.";

  private final KeySource source;
  private final String text;

  SharedSecret(KeySource source, String content) {
    this.source = source;
    this.text = source.exact() ? content : content.replaceFirst("\\r?\\n\\z", "");
  }

  Key read() {
    SampleToken.of(source).ifPresent(this::requireEncodingOf);
    SecretEncoding encoding =
        encoding()
            .orElseThrow(
                () ->
                    source.refuse(
                        "may be text or Base64, and the wrong choice would reject all of today's tokens",
                        ENCODINGS + CHECK));
    Key key =
        decode(encoding)
            .orElseThrow(
                () ->
                    source.refuse(
                        "is not in the encoding that import-encoding names",
                        "Correct %1$s.import-encoding. If the application's library decodes such a"
                            + " text anyway, import its resulting bytes, encoded in Base64."));
    reportGuesses(encoding);
    return key;
  }

  private Optional<SecretEncoding> encoding() {
    return Optional.ofNullable(source.options().encoding())
        .or(() -> Optional.of(SecretEncoding.TEXT).filter(it -> SecretEncoding.isOnlyText(text)));
  }

  private Optional<Key> decode(SecretEncoding encoding) {
    return encoding
        .decode(text)
        .filter(bytes -> bytes.length > 0)
        .map(bytes -> new SecretKeySpec(bytes, "HMAC"));
  }

  private void requireEncodingOf(SampleToken token) {
    List<SecretEncoding> matching =
        Stream.of(SecretEncoding.values()).filter(each -> hasSigned(token, each)).toList();
    if (!matching.isEmpty() && encoding().filter(matching::contains).isEmpty()) {
      String name = matching.get(0).name().toLowerCase(Locale.ROOT).replace('_', '-');
      throw source.refuse(
          "verifies import-sample-token in the encoding '%s', which is not set".formatted(name),
          "Set %1$s.import-encoding=" + name + ".");
    }
  }

  private boolean hasSigned(SampleToken token, SecretEncoding encoding) {
    return decode(encoding)
        .filter(key -> new ImportedJwtKey(source, ExistingKey.of(key)).hasSigned(token))
        .isPresent();
  }

  private void reportGuesses(SecretEncoding encoding) {
    if (source.options().encoding() == null) {
      source.doubt(
          "is read as text, which rejects today's tokens if the application decodes it",
          ENCODINGS + CHECK);
    } else if (encoding == SecretEncoding.BASE64 && SecretEncoding.dependsOnAlphabet(text)) {
      source.doubt(
          "has '-' or '_' at an end, where JJWT's decoders for Base64 and for Base64URL differ",
          "If the application uses Decoders.BASE64, import the secret without those characters."
              + CHECK);
    } else if (encoding == SecretEncoding.TEXT
        && !source.exact()
        && (text.lines().count() > 1 || !text.equals(text.strip()))) {
      source.doubt(
          "has several lines, or white space at an end, and all of it is read as the secret",
          "Import a file that contains only what the application uses." + CHECK);
    }
  }
}
