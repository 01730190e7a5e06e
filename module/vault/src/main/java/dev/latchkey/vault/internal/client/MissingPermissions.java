package dev.latchkey.vault.internal.client;

import dev.latchkey.LatchkeyException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Says how to grant what Vault denied. A denial during startup shows the application's whole
 * policy, so that a new application needs one change and not one per startup.
 */
final class MissingPermissions {

  private static final Logger logger = LoggerFactory.getLogger(MissingPermissions.class);

  private final Function<List<String>, VaultAnswer> capabilities;
  private final Map<List<PolicyLine>, String> texts = new ConcurrentHashMap<>();
  private Supplier<List<PolicyLine>> policy = List::of;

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

  /** Empty if the token has all permissions: then something other than a policy denies access. */
  private String withMissingMarked(List<PolicyLine> needed) {
    List<PolicyLine> missing = missing(needed, granted(needed));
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
    JsonNode granted = granted(needed);
    return granted.isObject() ? missing(needed, granted) : List.of();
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

  /** The token's capabilities by path; nothing if it may not ask for them. */
  private JsonNode granted(List<PolicyLine> lines) {
    try {
      return ask(lines).body().path("data");
    } catch (LatchkeyException ex) {
      return MissingNode.getInstance();
    }
  }

  private static boolean isGranted(PolicyLine line, JsonNode granted) {
    List<String> capabilities = granted.valueStream().map(each -> each.asString("")).toList();
    return capabilities.contains("root") || capabilities.containsAll(line.capabilities());
  }
}
