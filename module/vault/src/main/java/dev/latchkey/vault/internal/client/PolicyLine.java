package dev.latchkey.vault.internal.client;

import dev.latchkey.internal.PercentEncoding;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One rule of a Vault policy.
 *
 * @param parameters the only parameters that a request may have, each with its only value; empty if
 *     it may have any
 */
public record PolicyLine(String path, List<String> capabilities, Map<String, String> parameters) {

  public PolicyLine {
    capabilities = List.copyOf(capabilities);
    parameters = Map.copyOf(parameters);
  }

  public PolicyLine(String path, List<String> capabilities) {
    this(path, capabilities, Map.of());
  }

  /** This rule for requests that have no other parameter than this one, with this value. */
  public PolicyLine onlyWith(String parameter, String value) {
    return new PolicyLine(path, capabilities, Map.of(parameter, value));
  }

  public static PolicyLine allowing(String path, String... capabilities) {
    return new PolicyLine(path, List.of(capabilities));
  }

  /** One rule per path, in the order of the paths' first rules. */
  @SafeVarargs
  @SuppressWarnings("varargs") // the stream only reads the array
  public static List<PolicyLine> merged(Collection<PolicyLine>... rules) {
    Map<String, SortedSet<String>> capabilities = new LinkedHashMap<>();
    Stream.of(rules)
        .flatMap(Collection::stream)
        .forEach(
            rule ->
                capabilities
                    .computeIfAbsent(rule.path, path -> new TreeSet<>())
                    .addAll(rule.capabilities));
    Map<String, Map<String, String>> parameters = new HashMap<>();
    Stream.of(rules)
        .flatMap(Collection::stream)
        .filter(rule -> !rule.parameters.isEmpty())
        .forEach(rule -> parameters.put(rule.path, rule.parameters));
    return capabilities.entrySet().stream()
        .map(
            rule ->
                new PolicyLine(
                    rule.getKey(),
                    List.copyOf(rule.getValue()),
                    parameters.getOrDefault(rule.getKey(), Map.of())))
        .toList();
  }

  /** The path as Vault's policies have it: not encoded. */
  String literalPath() {
    return PercentEncoding.decode(path);
  }

  /** The rule in Vault's policy language, on one line. */
  @Override
  public String toString() {
    String rule =
        "path \"%s\" { capabilities = [\"%s\"]%s }"
            .formatted(
                literalPath().replace("\\", "\\\\").replace("\"", "\\\""),
                String.join("\", \"", capabilities),
                allowedParameters());
    if (literalPath().contains("{{") || literalPath().contains("}}")) {
      return "# Rename the secret, or Vault reads its braces as a template: " + rule;
    }
    // Vault cannot escape its wildcards
    return path.endsWith("%2A") || ("/" + path + "/").contains("/%2B/")
        ? "# Rename the secret, or this rule matches others too: " + rule
        : rule;
  }

  private String allowedParameters() {
    return parameters.isEmpty()
        ? ""
        : parameters.entrySet().stream()
            .map(each -> "\"%s\" = [\"%s\"]".formatted(each.getKey(), each.getValue()))
            .collect(Collectors.joining(", ", ", allowed_parameters = { ", " }"));
  }
}
