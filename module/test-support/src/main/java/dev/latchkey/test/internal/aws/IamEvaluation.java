package dev.latchkey.test.internal.aws;

import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Evaluates an IAM policy as far as ours go: actions, resources with {@code *}, and the conditions
 * {@code StringEquals} and {@code ForAllValues:StringEquals}.
 */
public record IamEvaluation(String policy) {

  /**
   * Whether the policy allows a request.
   *
   * @param context condition keys of the request, with their values
   */
  public boolean allows(String action, String resource, Map<String, List<String>> context) {
    return JsonMapper.shared()
        .readTree(policy)
        .path("Statement")
        .valueStream()
        .anyMatch(
            statement ->
                texts(statement.path("Action")).contains(action)
                    && (statement.has("NotResource")
                        ? !matches(resource, statement.path("NotResource"))
                        : matches(resource, statement.path("Resource")))
                    && statement
                        .path("Condition")
                        .propertyStream()
                        .allMatch(each -> holds(each.getKey(), each.getValue(), context)));
  }

  private static boolean matches(String resource, JsonNode patterns) {
    return texts(patterns).stream().anyMatch(each -> resource.matches(each.replace("*", ".*")));
  }

  private static boolean holds(
      String operator, JsonNode conditions, Map<String, List<String>> context) {
    return conditions
        .propertyStream()
        .allMatch(
            condition -> {
              List<String> allowed =
                  texts(condition.getValue()).stream()
                      .map(it -> it.equals("${aws:PrincipalAccount}") ? "123456789012" : it)
                      .toList();
              List<String> actual = context.getOrDefault(condition.getKey(), List.of());
              return allowed.containsAll(actual)
                  && (operator.startsWith("ForAllValues:") || !actual.isEmpty());
            });
  }

  private static List<String> texts(JsonNode node) {
    return node.isArray()
        ? node.valueStream().map(JsonNode::asString).toList()
        : List.of(node.asString());
  }
}
