package dev.latchkey.imports.internal.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.property.internal.TextFiles;
import java.security.Key;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes the format of a key for tokens by its content, and reads it. */
@AccessesKeyMaterial
final class KeyFormats {

  /** The member that every JWK has, also if its quotes are escaped or replaced. */
  private static final Pattern JWK_TYPE = Pattern.compile("[\"'“]kty\\\\?[\"'”]");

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
    if (decoded.isPresent() && source.options().encoding() != null) {
      return secret(decoded.get());
    }
    // PEM is ASCII, whatever the encoding of the comments around it is.
    String text = decoded.orElseGet(() -> new String(content, ISO_8859_1));
    if (decoded.isPresent() && JWK_TYPE.matcher(text).find()) {
      source.ignores("import-password", source.options().password(), "JSON");
      return Optional.of(new JsonWebKeys(source).read(text));
    }
    if (PemKeys.isKeyFile(text)) {
      source.ignores("import-alias", source.options().alias(), "a PEM file");
      return one(new PemKeys(source).read(text));
    }
    if (decoded.isEmpty()) {
      source.ignores("import-encoding", source.options().encoding(), "binary");
      return BinaryKeys.isKeyFile(content)
          ? one(new BinaryKeys(source).read(content))
          : Optional.empty();
    }
    if (text.contains("google.crypto.tink.")
        || (text.stripLeading().startsWith("{") && (!source.exact() || text.contains("keyId")))) {
      return Optional.empty();
    }
    if (family == PrimitiveFamily.JWT_MAC && source.options().password() == null) {
      return secret(text);
    }
    return SecretEncoding.validBase64(text).filter(it -> it.length > 0).flatMap(this::read);
  }

  private Optional<List<ExistingKey>> secret(String text) {
    source.ignores("import-alias", source.options().alias(), "a secret");
    source.ignores("import-password", source.options().password(), "a secret");
    return one(new SharedSecret(source, text).read());
  }

  private static Optional<List<ExistingKey>> one(Key key) {
    return Optional.of(List.of(ExistingKey.of(key)));
  }

  private static boolean isPrintable(String text) {
    return text.chars().noneMatch(it -> it < ' ' && it != '\n' && it != '\r' && it != '\t');
  }
}
