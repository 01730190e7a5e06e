package dev.latchkey.command.audit.internal;

import dev.latchkey.command.internal.scan.Finding;
import dev.latchkey.internal.Printable;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Advice for a secret that signs tokens: in Vault it would never rotate, in a keyset it does. */
public final class TokenSecrets {

  private static final Pattern NAME =
      Pattern.compile(
          "(jw[stk].*(secret|key)|(secret|key).*jwt|token.?(secret|sign)|signing.?(key|secret))");

  /** Credentials that another system issued, or that open a key store. */
  private static final Pattern OTHER =
      Pattern.compile("client.?secret|password|access.?token.?secret");

  private static final Pattern KEY_RESOURCE =
      Pattern.compile("(?:.*/)?src/main/resources/([\\w./-]+\\.(?:pem|key|priv|der|p8|p12|pfx))");

  private TokenSecrets() {}

  /** A paragraph for the first such finding, preferably in Spring's configuration; or nothing. */
  public static String advice(List<Finding> findings) {
    return findings.stream()
        .filter(TokenSecrets::signsTokens)
        .min(Comparator.comparing(it -> !Row.isOfSpring(it.file())))
        .map(TokenSecrets::ofProperty)
        .or(() -> findings.stream().flatMap(it -> ofKeyFile(it.file()).stream()).findFirst())
        .orElse("");
  }

  private static String ofProperty(Finding finding) {
    String name = Printable.inJavaNotation(finding.property());
    return paragraph(name, "property:" + (Row.isOfSpring(finding.file()) ? name : "NAME"));
  }

  private static Optional<String> ofKeyFile(String file) {
    return Optional.of(KEY_RESOURCE.matcher(file))
        .filter(Matcher::matches)
        .map(resource -> paragraph(resource.group(1), "classpath:" + resource.group(1)));
  }

  private static String paragraph(String name, String source) {
    return String.join(
        System.lineSeparator(),
        "If %s signs this application's tokens, you can import it into a keyset.".formatted(name),
        "The key then rotates, and existing tokens stay valid. Follow \"Take over a token key\" in the manual, with:",
        "  latchkey.keysets.tokens.import-from=" + source,
        "");
  }

  private static boolean signsTokens(Finding finding) {
    String name = finding.property().toLowerCase(Locale.ROOT);
    return NAME.matcher(name).find() && !OTHER.matcher(name).find();
  }
}
