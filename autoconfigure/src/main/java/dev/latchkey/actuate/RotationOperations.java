package dev.latchkey.actuate;

import dev.latchkey.LatchkeyException;
import dev.latchkey.actuate.RotationDescriptor.HiddenReference;
import dev.latchkey.actuate.internal.text.ActionAudit;
import dev.latchkey.actuate.internal.text.ActionRequest;
import dev.latchkey.actuate.internal.text.Commands;
import dev.latchkey.actuate.internal.text.CompromiseRisks;
import dev.latchkey.actuate.internal.text.DestructionProcedure;
import dev.latchkey.actuate.internal.text.InvalidRequestException;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.Outcome;
import dev.latchkey.actuate.internal.text.RunText;
import dev.latchkey.actuate.internal.text.UncountedData;
import dev.latchkey.internal.NearestName;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.key.rotation.internal.column.ColumnStatusSource;
import dev.latchkey.key.rotation.internal.data.InstanceName;
import dev.latchkey.key.rotation.internal.data.RunPause;
import dev.latchkey.key.rotation.internal.data.RunState;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Shows the status and performs actions, for the {@code rotation} endpoint and for the
 * application's command line. Works without the actuator. Only Latchkey's own modules should call
 * this class.
 *
 * @since 0.1
 */
public final class RotationOperations {

  private final ProblemList problems;
  private final ColumnStatusSource columns;
  private final RotationService rotation;
  private final RotatingSecrets secrets;
  private final RotatingCertificates certificates;
  private final Supplier<List<LookupStatus>> lookups;
  private final ActionAudit audit;
  private final UncountedData uncounted;
  private final Environment environment;

  public RotationOperations(
      ProblemList problems,
      ColumnStatusSource columns,
      RotationService rotation,
      RotatingSecrets secrets,
      RotatingCertificates certificates,
      Supplier<List<LookupStatus>> lookups,
      ConfigurableApplicationContext context) {
    this.problems = problems;
    this.columns = columns;
    this.rotation = rotation;
    this.secrets = secrets;
    this.certificates = certificates;
    this.lookups = lookups;
    this.audit = new ActionAudit(context);
    this.uncounted = new UncountedData(context.getBeanFactory());
    this.environment = context.getEnvironment();
  }

  /**
   * Returns the status of all keysets, secrets and certificates.
   *
   * @param hidden the references to secrets that another value, such as a variable, overrides
   */
  public RotationDescriptor status(List<HiddenReference> hidden) {
    return RotationDescriptor.describing(
        rotation,
        secrets.status(),
        lookups.get(),
        certificates.status(),
        problems.current(),
        environment.getProperty("spring.application.name"),
        InstanceName.get(),
        hidden);
  }

  /** Returns the descriptor of a keyset, secret or certificate, or null if the name is unknown. */
  public @Nullable Object named(String name) {
    return rotation
        .keyset(name)
        .<Object>map(RotationDescriptor.Keyset::of)
        .or(() -> secrets.status(name).map(SecretDescriptor::of))
        .orElseGet(() -> certificates.status().get(name));
  }

  /** Returns the details that the page shows for a keyset in addition to its status. */
  public KeysetNotes notes(String keyset) {
    return rotation
        .find(keyset)
        .map(it -> KeysetNotes.of(it, columns, uncounted))
        .orElse(KeysetNotes.NONE);
  }

  /**
   * Returns the steps that destroy a key of a keyset, or empty if this application does not own a
   * keyset of that name.
   */
  public Optional<String> destruction(String name, Commands commands) {
    return rotation
        .owned(name)
        .map(
            owner ->
                DestructionProcedure.of(
                    owner.status(), owner.erasureSteps(), body -> commands.request(name, body)));
  }

  /** Returns the exception that explains why a name has no status. */
  public LatchkeyException unknown(String name) {
    if (secrets.names().contains(name)) {
      return Remedy.act(Text.of("To read it now, %s.", Request.rotate()))
          .failure(
              fix ->
                  new LatchkeyException(
                      "Secret %s has not been read: nothing uses it yet".formatted(name), fix));
    }
    Set<String> names = new TreeSet<>(rotation.keysets().keySet());
    names.addAll(secrets.names());
    names.addAll(certificates.status().keySet());
    return new LatchkeyException(
        "There is no keyset or secret named '%s'".formatted(name),
        NearestName.of(name, names)
            .map("Did you mean '%s'?"::formatted)
            .orElse(
                names.isEmpty()
                    ? "The application has no keysets and no rotating secrets. Lookups in properties have no actions."
                    : "Use one of these names: %s.".formatted(String.join(", ", names))));
  }

  /**
   * Performs an action, and records it in the audit trail.
   *
   * @return the result, such as a {@link RotationDescriptor.Performed} for a keyset; null if the
   *     name is unknown
   * @throws InvalidRequestException if the action is unknown, or a parameter does not fit it
   * @throws LatchkeyException if the action is refused, or fails
   */
  public @Nullable Object perform(ActionRequest request) {
    return perform(request, risks -> {});
  }

  /** Performs an action, and passes on the risks for a keyset one by one, with their details. */
  public @Nullable Object perform(ActionRequest request, Consumer<List<Text>> onRisks) {
    String outcome = "refused";
    try {
      Object performed = performUnrecorded(request, onRisks);
      outcome = performed == null ? "unknown name" : "performed";
      return performed;
    } finally {
      audit.add(request, outcome);
    }
  }

  private @Nullable Object performUnrecorded(ActionRequest request, Consumer<List<Text>> onRisks) {
    String name = request.name();
    String action = request.action();
    String data = request.data();
    if (data != null && !action.equals(KeyAction.FORGET.text())) {
      throw new InvalidRequestException("Only \"forget\" accepts \"data\".");
    }
    Long rate = request.rowsPerSecond();
    if (certificates.status().containsKey(name)) {
      return performOnCertificate(name, action, request.key());
    }
    Rotator rotator = rotation.find(name).orElse(null);
    if (rotator == null) {
      return secrets.names().contains(name) ? performOnSecret(name, action, request.key()) : null;
    }
    if (request.isPause()) {
      return pause(rotator, request);
    }
    KeyAction known = request.keyAction();
    Long keyId = request.keyId();
    KeysetMetadata before = rotator.status().metadata();
    List<Text> risks;
    String limit = "";
    if (rotator instanceof KeysetOwner owner) {
      risks =
          data != null
              ? forget(owner, data, request.by())
              : owner.request(known, keyId, request.force(), request.by(), rate);
      limit = request.startsRun() ? RunText.rate(owner.data().runs().state()) : "";
    } else {
      risks =
          rotator.perform(known, keyId, request.force(), request.by()).stream()
              .map(Text::valueOf)
              .toList();
    }
    KeysetStatus status = rotator.status();
    RunState run =
        rotator instanceof KeysetOwner owner ? owner.data().runs().state() : RunState.NONE;
    if (known == KeyAction.COMPROMISE) {
      risks = CompromiseRisks.of(status, risks);
    }
    onRisks.accept(risks);
    return new RotationDescriptor.Performed(
        known.text(),
        RotationDescriptor.Keyset.of(status),
        Text.join(". ", risks).orElse(null),
        known == KeyAction.DECRYPT && rotator instanceof KeysetOwner owner
            ? Outcome.decrypting(name, owner.data().plainForm())
            : Outcome.of(known, keyId != null ? keyId.toString() : data, before, status, run)
                + limit);
  }

  private static RotationDescriptor.Performed pause(Rotator keyset, ActionRequest request) {
    if (request.key() != null) {
      throw new InvalidRequestException("\"pause\" does not accept \"key\".");
    }
    if (!(keyset instanceof KeysetOwner owner)) {
      throw new RotationRefusedException(
          "Keyset %s: this application does not own it".formatted(keyset.name()),
          "Pause its run in %s, its owner.".formatted(keyset.status().id().owner()),
          null);
    }
    RunPause pause = owner.data().runs().pause(request.by());
    KeysetStatus status = owner.status();
    return new RotationDescriptor.Performed(
        request.action(),
        RotationDescriptor.Keyset.of(status),
        pause.risk(),
        RunText.paused(pause, status, owner.data().runs().state()));
  }

  private static List<Text> forget(KeysetOwner rotator, String data, String by) {
    rotator.forget(data, by);
    return List.of(
        Text.of(
            "Keyset %s: keys can now be destroyed without a count of %s. If that data is still encrypted with a key, it is lost when the key is destroyed",
            rotator.name(), data));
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
      throw new InvalidRequestException(
          "'%s' is a %s: the only supported action is \"rotate\".".formatted(name, kind));
    }
    if (key != null) {
      throw new InvalidRequestException(
          "\"rotate\" of a %s does not accept \"key\".".formatted(kind));
    }
  }
}
