package dev.latchkey.vault.internal.client;

import dev.latchkey.LatchkeyException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Says how to grant what Vault denied. A denial during startup shows the application's whole
 * policy, so that a new application needs one change and not one per startup.
 */
final class MissingPermissions {

  private static final Logger logger = LoggerFactory.getLogger(MissingPermissions.class);

  private final Function<List<String>, VaultAnswer> capabilities;
  private final Map<List<PolicyLine>, String> texts = new ConcurrentHashMap<>();
  private Supplier<List<PolicyLine>> policy = List::of;

  /**
   * @param capabilities returns Vault's response or its denial, and fails during an outage
   */
  MissingPermissions(Function<List<String>, VaultAnswer> capabilities) {
    this.capabilities = capabilities;
  }

  synchronized void startupNeeds(Supplier<List<PolicyLine>> policy) {
    this.policy = policy;
  }

  synchronized void startupIsOver() {
    policy = List::of;
  }

  String howToGrant(PolicyLine denied) {
    List<PolicyLine> needed = needed();
    String whole =
        needed.isEmpty()
            ? ""
            : texts.computeIfAbsent(
                PolicyLine.merged(needed, List.of(denied)), this::withMissingMarked);
    return whole.isEmpty()
        ? "Add this line to a policy of the application's token:\n  " + denied
        : whole;
  }

  /** Rendered once, so that all denials of a startup show the same. */
  private synchronized List<PolicyLine> needed() {
    List<PolicyLine> needed;
    try {
      needed = policy.get();
    } catch (RuntimeException ex) {
      logger.debug("Could not render the policy: {}", ex.getClass().getSimpleName());
      needed = List.of(); // the configuration is invalid, which prevents the next startup
    }
    List<PolicyLine> rendered = needed;
    policy = () -> rendered;
    return rendered;
  }

  /**
   * Empty if the token has all permissions: then something other than a policy denies access. Also
   * empty during an outage, which says nothing about permissions.
   */
  private String withMissingMarked(List<PolicyLine> needed) {
    List<PolicyLine> missing = granted(needed).map(it -> missing(needed, it)).orElse(List.of());
    if (missing.isEmpty()) {
      return "";
    }
    return needed.stream()
        .sorted(Comparator.comparing(line -> !missing.contains(line)))
        .map(line -> "\n  " + line + (missing.contains(line) ? " # missing" : ""))
        .collect(
            Collectors.joining(
                "",
                "Add the lines marked 'missing' to a policy of the application's token.\n\n"
                    + "The application's configuration needs:",
                ""));
  }

  /** Of some rules, those that Vault says the token lacks; none if the token may not ask. */
  List<PolicyLine> knownToBeMissing(List<PolicyLine> needed) {
    return granted(needed)
        .filter(JsonNode::isObject)
        .map(it -> missing(needed, it))
        .orElse(List.of());
  }

  /** Of some rules, those that the token lacks, or the one that allows it to ask for that. */
  List<PolicyLine> missing(List<PolicyLine> needed) {
    VaultAnswer answer = ask(needed);
    return answer.isDenied()
        ? List.of(PolicyLine.allowing("sys/capabilities-self", "update"))
        : missing(needed, answer.body().path("data"));
  }

  private static List<PolicyLine> missing(List<PolicyLine> needed, JsonNode granted) {
    return needed.stream()
        .filter(line -> !isGranted(line, granted.path(line.literalPath())))
        .toList();
  }

  private VaultAnswer ask(List<PolicyLine> lines) {
    return capabilities.apply(lines.stream().map(PolicyLine::literalPath).toList());
  }

  /** Returns the capabilities by path: none if the token may not ask, and empty after a failure. */
  private Optional<JsonNode> granted(List<PolicyLine> lines) {
    try {
      return Optional.of(ask(lines).body().path("data"));
    } catch (LatchkeyException ex) {
      return Optional.empty();
    }
  }

  private static boolean isGranted(PolicyLine line, JsonNode granted) {
    List<String> capabilities = granted.valueStream().map(each -> each.asString("")).toList();
    return capabilities.contains("root") || capabilities.containsAll(line.capabilities());
  }
}
