package dev.latchkey.secret;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.PercentEncoding;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A reference to one secret: {@code vault@secret/orders-db?version=3#password}.
 *
 * <pre>
 * reference = prefix "@" path [ option ] [ "#" field ]
 * prefix    = a lower-case letter, then lower-case letters, digits and "-"
 * path      = segment { "/" segment }; with "vault@" at least two, else possibly none, and
 *             possibly after a "/"; with "ssm@", a final "/" denotes a hierarchy
 * option    = "?version=" version | "?generate=" number
 * version   = a number with "vault@", else as segment
 * segment   = field = one or more letters, digits, "-", "_", ".", "!", but not "." or "..";
 *             any other character percent-encoded as UTF-8, such as "%20" for a space
 * </pre>
 *
 * @param prefix names the source, such as {@code vault}
 * @param path the path in that source, such as {@code secret/orders-db}, percent-encoded
 * @param version the version to read, or null for the newest
 * @param generate how many random characters to generate if the field does not exist yet, or null
 * @param field the field of the path, not encoded, or null for all of them; empty for a text that
 *     is not divided into fields, except with {@code vault@}
 * @since 0.1
 */
public record SecretReference(
    String prefix,
    String path,
    @Nullable String version,
    @Nullable Integer generate,
    @Nullable String field) {

  /** The prefix of references to Vault, and to the store that replaces it in development. */
  public static final String VAULT = "vault";

  /** The prefixes of Latchkey's own sources, whether or not their modules are present. */
  public static final List<String> BUILT_IN_PREFIXES = List.of(VAULT, "dir", "aws", "ssm");

  /** A reference that begins with one of Latchkey's own prefixes need not be complete. */
  private static final Pattern START =
      Pattern.compile(
          "(?:" + String.join("|", BUILT_IN_PREFIXES) + ")@|[a-z][a-z0-9-]*@[^#:\\s]*#");

  /** The fewest characters that {@code ?generate} accepts: 71 bits of randomness. */
  public static final int MIN_GENERATED_LENGTH = 12;

  /** The most characters that {@code ?generate} accepts. */
  public static final int MAX_GENERATED_LENGTH = 1024;

  /**
   * Parses a reference to one field.
   *
   * @throws LatchkeyException naming the first invalid character and its position, counted from 1
   */
  public static SecretReference parse(String text) {
    return new ReferenceParser(text).parse(true);
  }

  /**
   * Parses a reference to a whole path: one without {@code #field}.
   *
   * @throws LatchkeyException as {@link #parse(String)} does
   */
  public static SecretReference parsePath(String text) {
    return new ReferenceParser(text).parse(false);
  }

  /**
   * Creates a reference to the newest version of a whole path in Vault.
   *
   * @param path mount and path, such as {@code secret/orders-db}
   */
  public static SecretReference ofPath(String path) {
    return new SecretReference(VAULT, path, null, null, null);
  }

  /** Whether a text begins like a reference, whether or not a source answers its prefix. */
  public static boolean isReference(String text) {
    return text.indexOf('@') > 0 && START.matcher(text).lookingAt();
  }

  /**
   * Whether its path names all parameters below it, as that of an import from {@code ssm@} does.
   *
   * @since 0.1
   */
  public boolean isHierarchy() {
    return path.endsWith("/");
  }

  /** A reference to a field in the newest version of the same path. */
  public SecretReference at(@Nullable String field) {
    return new SecretReference(prefix, path, null, null, field);
  }

  /** This reference to the newest version, without the request to generate a value. */
  public SecretReference withoutOptions() {
    return at(field);
  }

  /**
   * This reference, generating a value or not.
   *
   * @param generate how many random characters, or null
   */
  public SecretReference generating(@Nullable Integer generate) {
    return new SecretReference(prefix, path, version, generate, field);
  }

  // written out, because the JVM takes long to link the generated methods during startup
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SecretReference that
        && prefix.equals(that.prefix)
        && path.equals(that.path)
        && Objects.equals(version, that.version)
        && Objects.equals(generate, that.generate)
        && Objects.equals(field, that.field);
  }

  @Override
  public int hashCode() {
    return Objects.hash(prefix, path, version, generate, field);
  }

  /** The reference as text. Parsing it gives an equal reference. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(prefix).append('@').append(path);
    if (version != null) {
      text.append("?version=").append(PercentEncoding.encode(version));
    }
    if (generate != null) {
      text.append("?generate=").append(generate);
    }
    if (field != null) {
      text.append('#').append(PercentEncoding.encode(field));
    }
    return text.toString();
  }
}
