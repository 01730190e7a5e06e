package dev.latchkey.property.internal;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Interprets the AWS SDK's error for missing credentials, a single line with every provider that it
 * tried.
 */
public final class AwsCredentialErrors {

  private static final String LIST = ") : [";

  /** A provider with its settings, and why it failed. */
  private static final Pattern PROVIDER =
      Pattern.compile(
          "(?s)(\\w+?)(?:Credentials?)?Provider\\(.*?\\): (.*?)(?:, (?=\\w+Provider\\()|]$)");

  /** The messages of providers that are not configured at all. */
  private static final List<String> NOT_CONFIGURED =
      List.of("from system settings", "webIdentityTokenFile must be set", "neither AWS_CONTAINER");

  private AwsCredentialErrors() {}

  /** Why each configured source failed, one per line; empty if the failure is another one. */
  public static Optional<String> reasons(Exception failure) {
    String message = String.valueOf(failure.getMessage());
    int list = message.indexOf(LIST);
    if (!message.startsWith("Unable to load credentials")) {
      return Optional.empty();
    }
    if (list < 0) {
      return Optional.of("  " + message);
    }
    return Optional.of(
        PROVIDER
            .matcher(message.substring(list + LIST.length()))
            .results()
            .filter(each -> NOT_CONFIGURED.stream().noneMatch(each.group(2)::contains))
            .map(
                each ->
                    "  %s: %s"
                        .formatted(
                            each.group(1),
                            each.group(2).replaceFirst("(?s): ProfileFile\\(.*", "")))
            .collect(Collectors.joining("\n")));
  }
}
