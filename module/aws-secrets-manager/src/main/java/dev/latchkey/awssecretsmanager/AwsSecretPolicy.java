package dev.latchkey.awssecretsmanager;

import static dev.latchkey.aws.internal.IamDocument.ordered;

import dev.latchkey.aws.internal.IamDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The IAM policy that confines an application to its secrets. */
record AwsSecretPolicy(String region) {

  /**
   * A whole policy.
   *
   * @param read names of all secrets
   * @param followed names of those that the application follows
   */
  String text(List<String> read, List<String> followed) {
    List<Object> statements = new ArrayList<>();
    statements.addAll(statements("GetSecretValue", read));
    statements.addAll(statements("DescribeSecret", followed));
    return IamDocument.of(statements);
  }

  /** The statements that allow one request: for names in the caller's account, and for ARNs. */
  List<Map<String, Object>> statements(String operation, List<String> secrets) {
    List<Map<String, Object>> statements = new ArrayList<>();
    List<String> named =
        secrets.stream().filter(it -> SecretArn.of(it).isEmpty()).map(this::resource).toList();
    if (!named.isEmpty()) {
      Map<String, Object> statement = statement(operation, named);
      statement.put(
          "Condition",
          Map.of("StringEquals", Map.of("aws:ResourceAccount", "${aws:PrincipalAccount}")));
      statements.add(statement);
    }
    List<String> arns =
        secrets.stream().flatMap(it -> SecretArn.of(it).stream()).map(SecretArn::resource).toList();
    if (!arns.isEmpty()) {
      statements.add(statement(operation, arns));
    }
    return statements;
  }

  /** AWS appends six characters to the name in an ARN. */
  private String resource(String name) {
    return IamDocument.arn("secretsmanager", region, "secret:%s-??????".formatted(name));
  }

  private static Map<String, Object> statement(String operation, List<String> resources) {
    return ordered(
        "Effect",
        "Allow",
        "Action",
        "secretsmanager:" + operation,
        "Resource",
        resources.stream().distinct().toList());
  }
}
