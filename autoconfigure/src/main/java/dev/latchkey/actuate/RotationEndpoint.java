package dev.latchkey.actuate;

import dev.latchkey.actuate.internal.text.DestructionProcedure;
import dev.latchkey.actuate.internal.text.EndpointAddress;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.Outcome;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.key.rotation.internal.column.ColumnStatusSource;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;

/**
 * Actuator endpoint {@code rotation} that shows keysets, secrets and certificates, and performs
 * actions on them. Access is read-only by default. Over JMX, a refused action results in an
 * exception.
 *
 * @since 0.1
 */
@Endpoint(id = "rotation", defaultAccess = Access.READ_ONLY)
public class RotationEndpoint implements EnvironmentAware {

  static final String ACTIONS =
      Arrays.stream(KeyAction.values())
          .map(action -> '"' + action.text() + '"')
          .collect(Collectors.joining(", ", "one of ", "."));

  static final String OVER_JMX = "an operator over JMX";

  private final RotationService rotation;

  private final RotatingSecrets secrets;
  private final RotatingCertificates certificates;

  private final Supplier<List<LookupStatus>> lookups;
  private final ProblemList problems;
  private final ColumnStatusSource columns;

  private final ApplicationEventPublisher events;

  private volatile Environment environment = new StandardEnvironment();

  /**
   * @param lookups what properties looked up at startup
   * @param storeProblem what an operator has to do so that the store stays available, if anything
   * @param events receives who requested which action, for the audit trail
   */
  public RotationEndpoint(
      RotationService rotation,
      RotatingSecrets secrets,
      Supplier<List<LookupStatus>> lookups,
      Supplier<Optional<String>> storeProblem,
      ApplicationEventPublisher events) {
    this(rotation, secrets, RotatingCertificates.NONE, lookups, storeProblem, events);
  }

  /** An endpoint that also shows certificates, and renews them. */
  public RotationEndpoint(
      RotationService rotation,
      RotatingSecrets secrets,
      RotatingCertificates certificates,
      Supplier<List<LookupStatus>> lookups,
      Supplier<Optional<String>> storeProblem,
      ApplicationEventPublisher events) {
    this(rotation, secrets, certificates, lookups, List::of, storeProblem, events);
  }

  /**
   * An endpoint for an application whose properties follow their secrets.
   *
   * @param lookupProblems what an operator has to do about these properties
   */
  public RotationEndpoint(
      RotationService rotation,
      RotatingSecrets secrets,
      RotatingCertificates certificates,
      Supplier<List<LookupStatus>> lookups,
      Supplier<List<String>> lookupProblems,
      Supplier<Optional<String>> storeProblem,
      ApplicationEventPublisher events) {
    this(
        new ProblemList(
            List.<ProblemSource>of(
                () ->
                    Attention.of(
                        rotation,
                        secrets.status(),
                        certificates.status(),
                        storeProblem.get(),
                        lookupProblems.get()))),
        keyset -> List.of(),
        rotation,
        secrets,
        certificates,
        lookups,
        events);
  }

  /** The endpoint that auto-configuration creates. It shows the problems of all modules. */
  public RotationEndpoint(
      ProblemList problems,
      ColumnStatusSource columns,
      RotationService rotation,
      RotatingSecrets secrets,
      RotatingCertificates certificates,
      Supplier<List<LookupStatus>> lookups,
      ApplicationEventPublisher events) {
    this.problems = problems;
    this.columns = columns;
    this.rotation = rotation;
    this.secrets = secrets;
    this.certificates = certificates;
    this.lookups = lookups;
    this.events = events;
  }

  @Override
  public void setEnvironment(Environment environment) {
    this.environment = environment;
  }

  /** Returns the state of everything that rotates and of lookups, and what requires attention. */
  @ReadOperation(producesFrom = RotationFormat.class)
  public RotationDescriptor rotation() {
    return describe(problems.current());
  }

  private RotationDescriptor describe(List<Problem> current) {
    return RotationDescriptor.describing(
        rotation, secrets.status(), lookups.get(), certificates.status(), current, application());
  }

  /**
   * Returns the state of a keyset, secret or certificate: a {@link RotationDescriptor.Keyset}, a
   * {@link SecretDescriptor}, a {@link CertificateDescriptor}, or null if the name is unknown.
   */
  @ReadOperation
  public @Nullable Object named(@Selector String name) {
    return rotation
        .keyset(name)
        .<Object>map(RotationDescriptor.Keyset::of)
        .or(() -> secrets.status(name).map(SecretDescriptor::of))
        .orElseGet(() -> certificates.status().get(name));
  }

  /** The state of everything, as a page for people. */
  String page(Instant now) {
    List<Problem> current = problems.current();
    return RotationPage.of(
        describe(current),
        current,
        name -> rotation.find(name).map(it -> KeysetNotes.of(it, columns)).orElse(KeysetNotes.NONE),
        new PageText(now, EndpointAddress.of(environment)));
  }

  /** The steps that destroy a key, or empty if the application does not own such a keyset. */
  Optional<String> destruction(String name) {
    String url = EndpointAddress.of(environment).replaceFirst("/destruction/[^/]+$", "");
    return rotation.find(name).orElse(null) instanceof KeysetOwner owner
        ? Optional.of(
            DestructionProcedure.of(
                owner.status(), owner.erasureSteps(), body -> PageText.curl(url, name, body)))
        : Optional.empty();
  }

  private @Nullable String application() {
    return environment.getProperty("spring.application.name");
  }

  /** The names of all keysets, secrets and certificates. */
  Set<String> names() {
    Set<String> names = new TreeSet<>(rotation.keysets().keySet());
    names.addAll(secrets.names());
    names.addAll(certificates.status().keySet());
    return names;
  }

  /** Whether a name is that of a configured secret that nothing has used yet. */
  boolean isUnread(String name) {
    return secrets.names().contains(name) && secrets.status(name).isEmpty();
  }

  /**
   * Performs an action on a keyset. The action {@code rotate} on a secret reads it again, and
   * requests a new lease if it is leased. On a certificate, it renews it now.
   *
   * @param action the name of a {@link KeyAction}
   * @param key the id of a key, for actions that require one
   * @param force whether to perform an action that is not allowed yet, unless data could be lost
   * @return a {@link RotationDescriptor.Performed}, a {@link SecretDescriptor.Performed} or a
   *     {@link CertificateDescriptor.Performed}; null if the name is unknown
   * @throws InvalidEndpointRequestException if the action is unknown or does not accept a key
   * @throws dev.latchkey.key.rotation.RotationRefusedException if the action is not allowed, or not
   *     yet
   * @throws dev.latchkey.StoreUnavailableException if the store is unavailable
   */
  @WriteOperation
  public @Nullable Object perform(
      @Selector String name, String action, @Nullable String key, @Nullable Boolean force) {
    return perform(name, action, key, null, force, OVER_JMX);
  }

  /**
   * @param data the name of the data to forget
   * @param by who requests the action
   */
  @Nullable Object perform(
      String name,
      String action,
      @Nullable String key,
      @Nullable String data,
      @Nullable Boolean force,
      String by) {
    String outcome = "refused";
    try {
      Object performed = performUnrecorded(name, action, key, data, force, by);
      outcome = performed == null ? "unknown name" : "performed";
      return performed;
    } finally {
      List<String> details =
          new ArrayList<>(
              List.of(
                  "name=" + name,
                  "action=" + action,
                  "key=" + (key == null ? "" : key),
                  "force=" + Boolean.TRUE.equals(force),
                  "outcome=" + outcome));
      if (data != null) {
        details.add("data=" + data);
      }
      events.publishEvent(
          new AuditApplicationEvent(by, "LATCHKEY_ACTION", details.toArray(String[]::new)));
    }
  }

  private @Nullable Object performUnrecorded(
      String name,
      String action,
      @Nullable String key,
      @Nullable String data,
      @Nullable Boolean force,
      String by) {
    if (data != null && !action.equals(KeyAction.FORGET.text())) {
      throw invalid("Only \"forget\" accepts \"data\".");
    }
    if (certificates.status().containsKey(name)) {
      return performOnCertificate(name, action, key);
    }
    Rotator rotator = rotation.find(name).orElse(null);
    if (rotator == null) {
      return secrets.names().contains(name) ? performOnSecret(name, action, key) : null;
    }
    KeyAction known =
        KeyAction.find(action).orElseThrow(() -> invalid("Unknown action: expected " + ACTIONS));
    Long keyId = keyId(known, key);
    KeysetMetadata before = rotator.status().metadata();
    Optional<String> risk =
        data != null && rotator instanceof KeysetOwner owner
            ? forget(owner, data, by)
            : rotator.perform(known, keyId, Boolean.TRUE.equals(force), by);
    KeysetStatus status = rotator.status();
    if (known == KeyAction.COMPROMISE && status.closingCommands().isEmpty()) {
      risk = Optional.of(risk.map(each -> each + ". ").orElse("") + olderDocuments(status));
    }
    return new RotationDescriptor.Performed(
        known.text(),
        RotationDescriptor.Keyset.of(status),
        risk.orElse(null),
        Outcome.of(known, keyId != null ? keyId.toString() : data, before, status));
  }

  private static Optional<String> forget(KeysetOwner rotator, String data, String by) {
    rotator.forget(data, by);
    return Optional.of(
        ("Keyset %s: keys can now be destroyed without a count of %s. If that data is"
                + " still encrypted with a key, it is lost when the key is destroyed")
            .formatted(rotator.name(), data));
  }

  /** Only Transit can refuse them. */
  private static String olderDocuments(KeysetStatus status) {
    return ("If an older document is restored while no instance runs, its compromised keys"
            + " count as valid again. To refuse it, set"
            + " latchkey.keysets.%s.minimum-generation=%s")
        .formatted(status.id().name(), status.generation());
  }

  private SecretDescriptor.@Nullable Performed performOnSecret(
      String name, String action, @Nullable String key) {
    requireRotate("secret", name, action, key);
    secrets.rotate(name);
    return secrets
        .status(name)
        .map(
            status ->
                new SecretDescriptor.Performed(
                    action,
                    SecretDescriptor.of(status),
                    "Secret %s was read again, and has version %s."
                        .formatted(name, status.version())))
        .orElse(null);
  }

  private CertificateDescriptor.Performed performOnCertificate(
      String name, String action, @Nullable String key) {
    requireRotate("certificate", name, action, key);
    certificates.rotate(name);
    return new CertificateDescriptor.Performed(
        action,
        Objects.requireNonNull(certificates.status().get(name)),
        "Certificate %s is up to date on this instance.".formatted(name));
  }

  private static void requireRotate(String kind, String name, String action, @Nullable String key) {
    if (!action.equals(KeyAction.ROTATE.text())) {
      throw invalid("'%s' is a %s: the only supported action is \"rotate\".".formatted(name, kind));
    }
    if (key != null) {
      throw invalid("\"rotate\" of a %s does not accept \"key\".".formatted(kind));
    }
  }

  private static @Nullable Long keyId(KeyAction action, @Nullable String key) {
    if (key == null) {
      if (action.needsKey()) {
        throw invalid("\"%s\" requires \"key\", the ID of a key.".formatted(action.text()));
      }
      return null;
    }
    if (!action.takesKey()) {
      throw invalid("\"%s\" does not accept \"key\".".formatted(action.text()));
    }
    try {
      return Long.valueOf(key);
    } catch (NumberFormatException ex) {
      throw invalid("Invalid \"key\": expected a numeric key ID, as shown by this endpoint.");
    }
  }

  private static InvalidEndpointRequestException invalid(String reason) {
    return new InvalidEndpointRequestException(reason, reason);
  }
}
