package dev.latchkey.awssecretsmanager;

import dev.latchkey.LatchkeyException;
import dev.latchkey.aws.internal.AwsErrors;
import dev.latchkey.aws.internal.IamDocument;
import dev.latchkey.internal.PercentEncoding;
import dev.latchkey.internal.Shell;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.StorePolicies;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.secretsmanager.model.DescribeSecretResponse;
import software.amazon.awssdk.services.secretsmanager.model.GetSecretValueRequest;
import software.amazon.awssdk.services.secretsmanager.model.GetSecretValueResponse;
import software.amazon.awssdk.services.secretsmanager.model.ResourceNotFoundException;

/**
 * Reads the secrets of AWS Secrets Manager, as in {@code aws@prod/orders-db#password}.
 *
 * <p>While a rotation function runs, the database may accept the password of {@code AWSPENDING}
 * already, and that of {@code AWSCURRENT} no longer.
 */
final class AwsSecretSource implements SecretSource, StorePolicies {

  private static final String CURRENT = "AWSCURRENT";
  private static final String PENDING = "AWSPENDING";
  private static final String PREVIOUS = "AWSPREVIOUS";

  /** Any other version is a staging label. */
  private static final Pattern VERSION_ID = Pattern.compile("[0-9A-Za-z-]{32,64}");

  private final SecretsManager manager;

  /** The current version of each secret that a server rejected last. */
  private final Map<String, String> rejectedVersions = new ConcurrentHashMap<>();

  AwsSecretSource(StoreContext context) {
    this.manager = SecretsManager.of(context);
  }

  @Override
  public String prefix() {
    return "aws";
  }

  @Override
  public void open() {
    manager.bindProperties();
  }

  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    String name = name(path);
    try {
      return Optional.of(value(name, request("GetSecretValue", name, () -> get(name, version))));
    } catch (ResourceNotFoundException ex) {
      if (isSecretMissing(ex)) {
        return Optional.empty();
      }
      throw new LatchkeyException(
          "%s has no version %s in %s"
              .formatted(name, version == null ? CURRENT : version, description()),
          "See its versions:\n  " + command("list-secret-version-ids", name),
          ex);
    }
  }

  /** Other messages say that the secret exists, but not the version. */
  private static boolean isSecretMissing(ResourceNotFoundException ex) {
    return !String.valueOf(ex.awsErrorDetails().errorMessage()).contains("secret value for");
  }

  private GetSecretValueResponse get(String name, @Nullable String version) {
    GetSecretValueRequest.Builder request = GetSecretValueRequest.builder().secretId(name);
    if (version != null && VERSION_ID.matcher(version).matches()) {
      request.versionId(version);
    } else {
      request.versionStage(version == null ? CURRENT : version);
    }
    return manager.client().getSecretValue(request.build());
  }

  private SecretValue value(String name, GetSecretValueResponse response) {
    if (response.secretString() == null) {
      throw new LatchkeyException(
          "%s in %s is binary".formatted(name, description()), "Store it as text.");
    }
    return SecretValue.ofText("aws@" + name, response.secretString(), response.createdDate())
        .withRevision(response.versionId());
  }

  @Override
  public News check(String path, SecretValue held) {
    String name = name(path);
    Map<String, List<String>> versions = describe(name).versionIdsToStages();
    List<String> stages = versions.getOrDefault(held.revision().orElse(""), List.of());
    List<String> ofRejected =
        versions.getOrDefault(rejectedVersions.getOrDefault(name, ""), List.of());
    // the label AWSPENDING can outlast its rotation
    boolean isRotating =
        stages.contains(PENDING) && !stages.contains(PREVIOUS) && ofRejected.contains(CURRENT);
    return stages.contains(CURRENT) || isRotating ? News.UNCHANGED : News.CHANGED;
  }

  @Override
  public Optional<SecretValue> readInstead(String path, SecretValue rejected) {
    String name = name(path);
    String held = rejected.revision().orElse("");
    Map<String, List<String>> stages = describe(name).versionIdsToStages();
    String other = stages.getOrDefault(held, List.of()).contains(CURRENT) ? PENDING : CURRENT;
    if (stages.entrySet().stream()
        .noneMatch(
            each ->
                each.getValue().contains(other)
                    && !each.getValue().contains(PREVIOUS)
                    && !each.getKey().equals(held))) {
      return Optional.empty();
    }
    if (other.equals(PENDING)) {
      rejectedVersions.put(name, held);
    }
    try {
      return Optional.of(value(name, request("GetSecretValue", name, () -> get(name, other))));
    } catch (ResourceNotFoundException ex) {
      return Optional.empty(); // the rotation has labeled a version that has no value yet
    }
  }

  private DescribeSecretResponse describe(String name) {
    try {
      DescribeSecretResponse secret =
          request(
              "DescribeSecret",
              name,
              () -> manager.client().describeSecret(request -> request.secretId(name)));
      if (secret.deletedDate() != null) {
        throw deleted(name);
      }
      return secret;
    } catch (ResourceNotFoundException ex) {
      throw new LatchkeyException(
          "%s no longer exists in %s".formatted(name, description()), "Create it again.", ex);
    }
  }

  private <T> T request(String operation, String name, Supplier<T> request) {
    try {
      return request.get();
    } catch (ResourceNotFoundException ex) {
      throw ex;
    } catch (SdkException ex) {
      throw new AwsErrors(SecretsManager.SERVICE, manager.region())
          .of(ex, (code, message) -> refused(operation, name, code, message));
    }
  }

  private LatchkeyException refused(String operation, String name, String code, String message) {
    if (message.contains("marked for deletion") || message.contains("marked deleted")) {
      return deleted(name);
    }
    if (code.equals("AccessDeniedException") && message.contains("KMS")) {
      return new LatchkeyException(
          "The KMS key of %s in %s denies kms:Decrypt to the application"
              .formatted(name, description()),
          "Allow it in the key's policy and in a policy of the application's role.");
    }
    if (code.equals("AccessDeniedException")) {
      return new LatchkeyException(
          "%s denies secretsmanager:%s for %s".formatted(description(), operation, name),
          "Allow it in a policy of the application's role:\n"
              + IamDocument.json(
                  new AwsSecretPolicy(manager.region()).statements(operation, List.of(name)).get(0))
              + (SecretArn.of(name).isPresent()
                  ? "\nIn another account, the secret's resource policy and the policy of its KMS key must allow the role, too."
                  : ""));
    }
    return new LatchkeyException(
        "%s refuses %s for %s: %s".formatted(description(), operation, name, code), message);
  }

  private LatchkeyException deleted(String name) {
    return new LatchkeyException(
        "%s in %s is scheduled for deletion".formatted(name, description()),
        "Restore it:\n  " + command("restore-secret", name));
  }

  private String name(String path) {
    String name = PercentEncoding.decode(path);
    if (name.isEmpty()) {
      throw new LatchkeyException(
          "The reference has no name of a secret", "Write it as aws@prod/orders-db#password.");
    }
    SecretArn.of(name).ifPresent(this::requireRegion);
    return name;
  }

  /** Another region would report the secret as absent, and a fallback would apply. */
  private void requireRegion(SecretArn arn) {
    if (!arn.region().equals(manager.region())) {
      throw new LatchkeyException(
          "%s is in %s, but the application uses %s"
              .formatted(arn.text(), arn.region(), description()),
          "Set latchkey.aws.region=%s, or use the ARN of a replica in %s."
              .formatted(arn.region(), manager.region()));
    }
  }

  private String command(String name, String secret) {
    return Shell.command(
        "aws secretsmanager %s --region %s --secret-id %s", name, manager.region(), secret);
  }

  @Override
  public boolean mayLease(String path) {
    return false;
  }

  @Override
  public String description() {
    return "%s in %s".formatted(SecretsManager.SERVICE.name(), manager.region());
  }

  @Override
  public Optional<String> howToWrite(String path, String field, boolean isFirst) {
    String name = name(path);
    if (isFirst && SecretArn.of(name).isPresent()) {
      return Optional.of(
          "Check the ARN: if a secret is deleted and created again, its ARN ends in"
              + " different characters.");
    }
    return Optional.of(
        isFirst
            ? "Check its name. If it is new, create it: `aws secretsmanager create-secret --region %s --name %s --secret-string ...`. If it is elsewhere, set latchkey.aws.region to its region."
                .formatted(Shell.quote(manager.region()), Shell.quote(name))
            : "To add '%s' to the JSON object, write it together with all other fields: `%s --secret-string ...`."
                .formatted(field, command("put-secret-value", name)));
  }

  @Override
  public Map<String, String> texts(Access access) {
    List<Secret> secrets = access.secrets(prefix());
    return secrets.isEmpty()
        ? Map.of()
        : Map.of(
            "application",
            new AwsSecretPolicy(manager.region())
                .text(names(secrets), names(secrets.stream().filter(Secret::rotates).toList())));
  }

  private List<String> names(List<Secret> secrets) {
    return secrets.stream().map(each -> name(each.path())).toList();
  }
}
