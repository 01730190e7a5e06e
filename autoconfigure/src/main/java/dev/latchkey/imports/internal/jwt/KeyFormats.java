package dev.latchkey.imports.internal.jwt;

import dev.latchkey.internal.TextFiles;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.SecretEncoding;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.UnrecoverableKeyException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;
import org.springframework.boot.ssl.pem.PemContent;

/** Recognizes the format of a key for tokens by its content, and reads it. */
@AccessesKeyMaterial
final class KeyFormats {

  /** The first byte of PKCS#8 and PKCS#12, and that of Java's JKS. */
  private static final List<Byte> BINARY = List.of((byte) 0x30, (byte) 0xFE);

  private static final Pattern PEM_BODY =
      Pattern.compile("(?<=KEY-----)[A-Za-z0-9+/=\\s]++(?=-----END)");

  private final KeySource source;
  private final PrimitiveFamily family;

  KeyFormats(KeySource source, PrimitiveFamily family) {
    this.source = source;
    this.family = family;
  }

  /**
   * The keys, beginning with the key that signs today.
   *
   * @return empty if the content may be a Tink keyset
   */
  Optional<List<ExistingKey>> read(byte[] content) {
    Optional<String> decoded = TextFiles.decode(content).filter(KeyFormats::isPrintable);
    if (decoded.isEmpty()) {
      return content.length > 0 && BINARY.contains(content[0])
          ? one(privateKey(content).orElseGet(() -> keyStore(content)))
          : Optional.empty();
    }
    String text = decoded.get();
    if (source.options().encoding() != null) {
      return one(secret(text));
    }
    if (text.stripLeading().startsWith("{") && text.contains("\"kty\"")) {
      return Optional.of(new JsonWebKeys(source).read(text));
    }
    if (text.contains("-----BEGIN ")) {
      return one(pem(text));
    }
    if (text.stripLeading().startsWith("{") && (!source.exact() || text.contains("keyId"))) {
      return Optional.empty();
    }
    if (family == PrimitiveFamily.JWT_MAC && source.options().password() == null) {
      return one(secret(text));
    }
    return SecretEncoding.BASE64.decode(text).filter(it -> it.length > 0).flatMap(this::read);
  }

  private static Optional<List<ExistingKey>> one(Key key) {
    return Optional.of(List.of(ExistingKey.of(key)));
  }

  private static boolean isPrintable(String text) {
    return text.chars().noneMatch(it -> it < ' ' && it != '\n' && it != '\r' && it != '\t');
  }

  private Key secret(String content) {
    String text = source.exact() ? content : content.replaceFirst("\\r?\\n\\z", "");
    SecretEncoding named = source.options().encoding();
    if (named == null && !SecretEncoding.isOnlyText(text)) {
      throw source.refuse(
          "may be text or Base64, and the wrong choice would reject all of today's tokens",
          "Set %1$s.import-encoding as the application reads it: 'text' for secret.getBytes(),"
              + " 'base64' or 'hex' if it decodes the secret, or 'legacy-base64' if it passes the"
              + " string to signWith of JJWT 0.9.");
    }
    return Objects.requireNonNullElse(named, SecretEncoding.TEXT)
        .decode(text)
        .filter(bytes -> bytes.length > 0)
        .map(bytes -> new SecretKeySpec(bytes, "HMAC"))
        .orElseThrow(
            () ->
                source.refuse(
                    "is not in the encoding that import-encoding names",
                    "Correct %1$s.import-encoding. If the application's library decodes such a"
                        + " text anyway, import its resulting bytes, encoded in Base64."));
  }

  private Key pem(String text) {
    if (!text.contains("PRIVATE KEY-----")) {
      throw source.refuse(
          "contains no private key", "Name the private key, not a public key or a certificate.");
    }
    try {
      // In a variable or a property, line breaks have often become escapes or spaces.
      String lines =
          PEM_BODY
              .matcher(text.replace("\\r", "").replace("\\n", "\n"))
              .replaceAll(body -> "\n" + body.group().replaceAll("\\s", "") + "\n");
      return Objects.requireNonNull(
          PemContent.of(lines).getPrivateKey(source.options().password()));
    } catch (RuntimeException ex) {
      throw text.contains("BEGIN ENCRYPTED")
          ? wrongPassword()
          : source.refuse(
              "contains a private key that cannot be read",
              "Convert it to PKCS#8: openssl pkcs8 -topk8 -nocrypt -in OLD.pem -out NEW.pem");
    }
  }

  private static Optional<Key> privateKey(byte[] der) {
    return privateKey(der, "RSA").or(() -> privateKey(der, "EC"));
  }

  private static Optional<Key> privateKey(byte[] der, String type) {
    try {
      return Optional.of(
          KeyFactory.getInstance(type).generatePrivate(new PKCS8EncodedKeySpec(der)));
    } catch (GeneralSecurityException ex) {
      return Optional.empty();
    }
  }

  private Key keyStore(byte[] content) {
    char[] password = Objects.requireNonNullElse(source.options().password(), "").toCharArray();
    try {
      KeyStore store = KeyStore.getInstance("PKCS12"); // also reads JKS
      store.load(new ByteArrayInputStream(content), password);
      List<String> aliases = new ArrayList<>();
      for (String alias : Collections.list(store.aliases())) {
        if (store.isKeyEntry(alias)) {
          aliases.add(alias);
        }
      }
      String named = source.options().alias(); // a key store ignores its case
      return store.getKey(
          named != null && store.isKeyEntry(named) ? named : source.choose(aliases), password);
    } catch (IOException | GeneralSecurityException ex) {
      throw ex instanceof UnrecoverableKeyException
              || ex.getCause() instanceof UnrecoverableKeyException
          ? wrongPassword()
          : source.refuse(
              "is not a PKCS#12 key store, or is damaged",
              "Copy it again, as a binary file: the filtering of Maven's resources changes it.");
    }
  }

  private RuntimeException wrongPassword() {
    return source.refuse(
        source.options().password() == null
            ? "needs a password"
            : "does not open with import-password",
        "Set %1$s.import-password, which may be a reference. The key of a key store must have the"
            + " password of the store.");
  }
}
