package dev.latchkey.awsparameterstore;

import dev.latchkey.LatchkeyException;
import dev.latchkey.aws.internal.AwsErrors;
import dev.latchkey.aws.internal.IamDocument;
import dev.latchkey.internal.Printable;
import dev.latchkey.internal.Shell;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.StorePolicies;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.ssm.model.GetParameterRequest;
import software.amazon.awssdk.services.ssm.model.GetParametersByPathRequest;
import software.amazon.awssdk.services.ssm.model.GetParametersByPathResponse;
import software.amazon.awssdk.services.ssm.model.Parameter;
import software.amazon.awssdk.services.ssm.model.ParameterNotFoundException;

/**
 * Reads the parameters of AWS Systems Manager, as in {@code ssm@shop/api-key#}.
 *
 * <p>A deleted parameter leaves no trace, and starts again at version 1 if it is created again. So
 * a missing one is an error rather than absent, and values are compared instead of versions.
 */
final class ParameterSource implements SecretSource, StorePolicies {

  private final ParameterStore store;
  private final Throttling throttling;

  ParameterSource(StoreContext context) {
    this.store = ParameterStore.of(context);
    this.throttling = new Throttling(context.clock());
  }

  @Override
  public String prefix() {
    return "ssm";
  }

  @Override
  public void open() {
    store.bindProperties();
  }

  /**
   * An import takes the parameters below a name, or else the fields of the parameter with that
   * name. Returns empty only if there is neither, so that an optional import is skipped.
   */
  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    ParameterName name = ParameterName.of(path);
    if (!name.isHierarchy()) {
      return Optional.of(parameter(name, version));
    }
    Map<String, Parameter> parameters = hierarchy(name);
    if (parameters.isEmpty()) {
      return imported(new ParameterName(name.text(), false), version);
    }
    if (version != null) {
      throw new LatchkeyException(
          "%s is a hierarchy, which has no version %s".formatted(name, Printable.name(version)),
          "Remove ?version, or refer to each parameter in a property.");
    }
    Map<String, String> fields = new TreeMap<>();
    parameters.forEach((field, each) -> fields.put(field, each.value()));
    Instant changedAt =
        parameters.values().stream()
            .flatMap(each -> Stream.ofNullable(each.lastModifiedDate()))
            .max(Instant::compareTo)
            .orElse(null);
    return Optional.of(SecretValue.keyValue("ssm@" + path, fields, 0, changedAt, true));
  }

  private Optional<SecretValue> imported(ParameterName name, @Nullable String version) {
    Optional<SecretValue> found =
        request(
            name,
            version,
            () -> {
              try {
                return Optional.of(get(name, version));
              } catch (ParameterNotFoundException ex) {
                return Optional.empty();
              }
            });
    if (found.filter(SecretValue::isText).isPresent()) {
      throw new LatchkeyException(
          "%s cannot be imported: it is a single parameter, and not a JSON object".formatted(name),
          "Refer to it in a property, as ${ssm@%s#}.".formatted(name));
    }
    return found;
  }

  private static boolean concernsKey(@Nullable String message) {
    return String.valueOf(message).matches("(?s).*(kms:|KMS|Kms).*");
  }

  @Override
  public Optional<SecretValue> readNewest(String path) {
    ParameterName name = ParameterName.of(path);
    if (name.isHierarchy()) {
      throw new LatchkeyException(
          "%s is a hierarchy, whose parameters do not change together".formatted(name),
          "For a rotating secret, store its fields as a JSON object in one parameter.");
    }
    return read(path, null);
  }

  private SecretValue parameter(ParameterName name, @Nullable String version) {
    return request(name, version, () -> get(name, version));
  }

  private SecretValue get(ParameterName name, @Nullable String version) {
    GetParameterRequest request =
        GetParameterRequest.builder()
            .name(version == null ? name.text() : name + ":" + version)
            .withDecryption(true)
            .build();
    Parameter found = store.client().getParameter(request).parameter();
    return SecretValue.ofText("ssm@" + name, found.value(), found.lastModifiedDate());
  }

  private Map<String, Parameter> hierarchy(ParameterName name) {
    Map<String, Parameter> fields = new TreeMap<>();
    String token = null;
    do {
      GetParametersByPathRequest request =
          GetParametersByPathRequest.builder()
              .path(name.text())
              .recursive(true)
              .withDecryption(true)
              .nextToken(token)
              .build();
      GetParametersByPathResponse page =
          request(name, null, () -> store.client().getParametersByPath(request));
      for (Parameter each : page.parameters()) {
        String field = field(each.name().substring(name.text().length() + 1));
        Parameter other = fields.put(field, each);
        if (other != null && !other.name().equals(each.name())) {
          throw new LatchkeyException(
              "%s and %s would both be imported as '%s'"
                  .formatted(other.name(), each.name(), field),
              "Delete or rename one of them.");
        }
      }
      token = page.nextToken();
    } while (token != null && !token.isEmpty());
    return fields;
  }

  /** A name cannot contain brackets. As in Spring Cloud AWS, {@code _0_} is an index. */
  private static String field(String relativeName) {
    return relativeName.replace('/', '.').replaceAll("_(\\d+)_(?=$|\\.|_\\d+_)", "[$1]");
  }

  private <T> T request(ParameterName name, @Nullable String version, Supplier<T> request) {
    try {
      return throttling.retry(request);
    } catch (SdkException ex) {
      throw new AwsErrors(ParameterStore.SERVICE, store.region())
          .of(ex, (code, message) -> refused(name, version, code, message));
    }
  }

  private LatchkeyException refused(
      ParameterName name, @Nullable String version, String code, String message) {
    if (code.matches("Parameter(Version|VersionLabel)?NotFound")) {
      return version == null ? missing(name) : missing(name, version);
    }
    if (code.equals("InvalidKeyId") || concernsKey(message)) {
      return new LatchkeyException(
          "%s cannot decrypt %s: %s".formatted(description(), name, code),
          "Check that its KMS key is enabled. Allow kms:Decrypt in the key's policy and in a policy"
              + " of the application's role.");
    }
    if (code.equals("AccessDeniedException")) {
      return new LatchkeyException(
          "%s denies ssm:%s for %s".formatted(description(), name.operation(), name),
          "Allow it in a policy of the application's role:\n"
              + statements(name.requests().toList()).stream()
                  .map(IamDocument::json)
                  .collect(Collectors.joining(",\n")));
    }
    return new LatchkeyException(
        "%s refuses %s for %s: %s".formatted(description(), name.operation(), name, code), message);
  }

  private LatchkeyException missing(ParameterName name) {
    return new LatchkeyException(
        "%s has no parameter %s".formatted(description(), name),
        howToCreate(name.text())
            + " It may have been deleted, so neither a fallback nor ?generate applies. A hierarchy"
            + " can only be imported, and is not a rotating secret.");
  }

  private LatchkeyException missing(ParameterName name, String version) {
    return new LatchkeyException(
        "%s has no version or label %s in %s"
            .formatted(name, Printable.name(version), description()),
        "See its versions and labels:\n  " + command("get-parameter-history", name.text()));
  }

  @Override
  public boolean mayLease(String path) {
    return false;
  }

  @Override
  public String description() {
    return "%s in %s".formatted(ParameterStore.SERVICE.name(), store.region());
  }

  @Override
  public Optional<String> howToWrite(String path, String field, boolean isFirst) {
    ParameterName name = ParameterName.of(path);
    return Optional.of(
        name.isHierarchy()
            ? "An import takes the parameters below a name, or the fields of a JSON parameter. "
                + howToCreate(name + "/" + field)
            : "To add '%s' to the JSON object, write it together with all other fields: `%s --overwrite --value ...`."
                .formatted(field, command("put-parameter", name.text())));
  }

  private String howToCreate(String parameter) {
    return "Check the name and latchkey.aws.region, or create it: `%s --type SecureString --value ...`."
        .formatted(command("put-parameter", parameter));
  }

  private String command(String name, String parameter) {
    return Shell.command("aws ssm %s --region %s --name %s", name, store.region(), parameter);
  }

  @Override
  public Map<String, String> texts(Access access) {
    List<ParameterName> names =
        access.secrets(prefix()).stream()
            .map(each -> ParameterName.of(each.path()))
            .flatMap(ParameterName::requests)
            .toList();
    return names.isEmpty() ? Map.of() : Map.of("application", IamDocument.of(statements(names)));
  }

  private List<Map<String, Object>> statements(List<ParameterName> names) {
    return new ParameterPolicy(store.region()).statements(names);
  }
}
