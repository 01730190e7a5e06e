package dev.latchkey.awsparameterstore;

import dev.latchkey.LatchkeyException;
import dev.latchkey.aws.internal.IamDocument;
import dev.latchkey.internal.PercentEncoding;
import dev.latchkey.internal.Printable;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The name of a parameter or of a hierarchy, as requests have it.
 *
 * @param text without a slash at its end
 */
record ParameterName(String text, boolean isHierarchy) {

  /** A colon would select a version, and a policy would read {@code *} as a wildcard. */
  private static final Pattern NAME = Pattern.compile("/?[\\w.-]++(?:/[\\w.-]++)*+/?");

  private static final Pattern ARN =
      Pattern.compile("arn:[a-z-]+:ssm:[a-z0-9-]+:[0-9]{12}:parameter(?:/[\\w.-]++)++");

  /** Reads the path of a reference. AWS requires a leading slash of a name that has others. */
  static ParameterName of(String path) {
    String name = PercentEncoding.decode(path);
    if (ARN.matcher(name).matches()) {
      return new ParameterName(name, false);
    }
    if (!NAME.matcher(name).matches()) {
      throw new LatchkeyException(
          "'%s' is not the name of a parameter or a hierarchy".formatted(Printable.name(name)),
          "Write it as ssm@shop/api-key#, with letters, digits, '-', '_', '.' and '/'. Select a"
              + " version or a label with ?version. An ARN can name only one parameter.");
    }
    String qualified = name.indexOf('/') > 0 && !name.startsWith("/") ? "/" + name : name;
    return new ParameterName(qualified.replaceFirst("/$", ""), name.endsWith("/"));
  }

  /** Names the AWS operation that reads this parameter. */
  String operation() {
    return isHierarchy ? "GetParametersByPath" : "GetParameter";
  }

  /** Returns what a read may request: after an empty hierarchy, the parameter of that name. */
  Stream<ParameterName> requests() {
    return Stream.of(this, new ParameterName(text, false)).distinct();
  }

  /** Whether the parameter is neither shared by another account nor published by AWS. */
  boolean isOwn() {
    return !isArn() && !text.startsWith("/aws/service/");
  }

  /** Returns the resource that an IAM policy names for this parameter. */
  String resource(String region) {
    return isArn()
        ? text
        : IamDocument.arn("ssm", region, "parameter/" + text.replaceFirst("^/", ""));
  }

  private boolean isArn() {
    return text.startsWith("arn:");
  }

  @Override
  public String toString() {
    return text;
  }
}
