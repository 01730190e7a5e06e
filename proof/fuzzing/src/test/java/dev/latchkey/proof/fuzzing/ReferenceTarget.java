package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.latchkey.env.internal.imports.SecretImport;
import dev.latchkey.internal.PercentEncoding;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.springframework.core.convert.ConversionException;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.PropertyPlaceholderHelper;

/** References, import locations, the placeholders around them, and the text of secrets. */
final class ReferenceTarget implements Target {

  private static final PropertyPlaceholderHelper SPRING =
      new PropertyPlaceholderHelper("${", "}", ":", '\\', true);

  @Override
  public Map<String, Parser> parsers() {
    return Map.of(
        "reference", content -> reference(content, SecretReference::parse),
        "path", content -> reference(content, SecretReference::parsePath),
        "location", ReferenceTarget::location,
        "properties", ReferenceTarget::properties,
        "quoted", ReferenceTarget::quoted,
        "secret", ReferenceTarget::secret);
  }

  private static boolean reference(byte[] content, Function<String, SecretReference> parser) {
    SecretReference reference = parser.apply(withoutCanary(content));
    staysInItsPath(reference);
    assertThatCode(() -> assertThat(parser.apply(reference.toString())).isEqualTo(reference))
        .doesNotThrowAnyException();
    return true;
  }

  private static boolean location(byte[] content) {
    SecretImport imported = location(withoutCanary(content));
    staysInItsPath(imported.path());
    String printed = imported.toString().substring("latchkey:".length());
    assertThatCode(() -> assertThat(location(printed)).isEqualTo(imported))
        .doesNotThrowAnyException();
    return true;
  }

  private static SecretImport location(String text) {
    return requireNonNull(ReflectionTestUtils.invokeMethod(SecretImport.class, "parse", text));
  }

  private static void staysInItsPath(SecretReference reference) {
    assertThat(PercentEncoding.decode(reference.path()).split("/", -1)).doesNotContain(".", "..");
  }

  /** Each line is a property. The secret is in the source only. */
  private static boolean properties(byte[] content) {
    Map<String, Object> properties = new LinkedHashMap<>();
    withoutCanary(content)
        .lines()
        .map(line -> line.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> properties.put(parts[0], parts[1]));
    MemorySecretSource secrets = new MemorySecretSource();
    secrets.write("secret/db", Map.of("password", Canary.TEXT, "odd", "${" + Canary.TEXT + "}"), 0);
    try {
      return !Application.resolve(properties, secrets).isEmpty();
    } catch (PlaceholderResolutionException | ConversionException ofSpring) {
      Canary.refuseIn(ofSpring);
      return false;
    }
  }

  /** A secret is data: Spring resolves its quoted text to the secret itself. */
  private static boolean quoted(byte[] content) {
    String secret = new String(content, UTF_8);
    assertThat(SPRING.replacePlaceholders(Placeholders.quote(secret), name -> "resolved"))
        .isEqualTo(secret);
    return true;
  }

  /** A mounted file, or a secret of AWS. The names of its fields are not secret. */
  private static boolean secret(byte[] content) {
    SecretValue value = SecretValue.ofText("db", new String(content, UTF_8), null);
    if (value.fields().stream().anyMatch(Canary::isIn)) {
      return false;
    }
    Canary.refuseIn(value.toString());
    assertThat(value.texts().keySet()).allMatch(value::has);
    return !value.get("password").isEmpty();
  }

  /** Messages quote a reference, which is not a secret. */
  private static String withoutCanary(byte[] content) {
    String text = new String(content, UTF_8);
    return Canary.isIn(text) ? "" : text;
  }
}
