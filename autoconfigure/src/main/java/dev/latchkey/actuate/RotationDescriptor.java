package dev.latchkey.actuate;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.google.gson.annotations.JsonAdapter;
import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeyUsage;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.internal.KeyHistory;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.NextStep;
import dev.latchkey.key.rotation.KeysetStatus.OpenDestruction;
import dev.latchkey.key.rotation.KeysetStatus.Wrapping;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.key.rotation.internal.OverdueKeys;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.SecretStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Response of the {@code rotation} endpoint. It is built from metadata only and never contains key
 * material.
 *
 * <p>Only Latchkey creates this record and those in it. A later version can add components, so read
 * them by name, and use neither a constructor nor a record pattern.
 *
 * @param status {@code ok}, or {@code attention} if something requires a person
 * @param attention what that is, each with the command that helps
 * @param store the store, or null if neither keysets nor secrets use one
 * @param freshness the freshness of the least fresh keyset, or null if there are no keysets
 * @param keysets the keysets, by name
 * @param secrets the rotating secrets, by name
 * @param lookups the secrets that properties looked up at startup
 * @param certificates the SSL bundles whose certificates renew themselves, by name
 * @param application the name of the application, or null if it has none
 * @param instance the host and the process of the instance that responds
 * @param lastBackup when the action {@code backup} last saved the keysets, or null if that is
 *     unknown
 * @param hiddenReferences the references that have no effect, since another value takes precedence
 * @since 0.1
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonAdapter(GsonForm.class)
public record RotationDescriptor(
    String status,
    List<String> attention,
    @Nullable Store store,
    @Nullable Freshness freshness,
    Map<String, Keyset> keysets,
    Map<String, SecretDescriptor> secrets,
    List<Lookup> lookups,
    Map<String, CertificateDescriptor> certificates,
    @Nullable String application,
    @Nullable String instance,
    @Nullable Instant lastBackup,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<HiddenReference> hiddenReferences) {

  /** Describes what is in memory, without a request to the store. */
  public static RotationDescriptor describing(
      RotationStatus status,
      Map<String, SecretStatus> secretStatus,
      List<LookupStatus> lookups,
      Map<String, CertificateDescriptor> certificates,
      List<Problem> problems,
      @Nullable String application,
      @Nullable String instance,
      List<HiddenReference> hidden) {
    Map<String, SecretDescriptor> secrets = new LinkedHashMap<>();
    secretStatus.forEach((name, each) -> secrets.put(name, SecretDescriptor.of(each)));
    Map<String, Keyset> keysets = new LinkedHashMap<>();
    status.keysets().forEach((name, each) -> keysets.put(name, Keyset.of(each)));
    return new RotationDescriptor(
        problems.isEmpty() ? "ok" : "attention",
        problems.stream().map(Problem::asText).toList(),
        status.store().map(Store::new).orElse(null),
        status.freshness().map(Freshness::of).orElse(null),
        keysets,
        secrets,
        lookups.stream().map(Lookup::of).toList(),
        certificates,
        application,
        instance,
        status instanceof RotationService service ? service.lastBackup().orElse(null) : null,
        hidden);
  }

  /**
   * A reference that has no effect, and how its property would change without the value that hides
   * it. An imported value that a reference outranks is listed in the same way.
   *
   * @param hiddenBy the origin of that value, such as an environment variable
   * @param comparison {@code equal}, {@code differs}, {@code empty} or {@code not compared}
   * @param advice what to do, with the reason if the values were not compared
   */
  public record HiddenReference(
      String property, String reference, String hiddenBy, String comparison, String advice) {}

  /**
   * A secret that a property looked up at startup.
   *
   * @param property the property, or the prefix of imported ones followed by {@code *}
   * @param version the store's version, or null if it keeps none
   * @param changedAt when the source stored that version of the secret, or null if that is unknown
   * @param generated whether this startup generated it
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Lookup(
      String property,
      String reference,
      @Nullable Long version,
      @Nullable Instant changedAt,
      Instant readAt,
      boolean generated) {

    static Lookup of(LookupStatus lookup) {
      return new Lookup(
          lookup.property(),
          lookup.reference().toString(),
          lookup.version(),
          // a platform writes its mounted files again for each container
          lookup.reference().prefix().equals("dir") ? null : lookup.changedAt(),
          lookup.readAt(),
          lookup.generated());
    }
  }

  /**
   * The store of the keysets.
   *
   * @param type {@code vault}, {@code file} or {@code memory}
   */
  public record Store(String type) {}

  /**
   * How current the keys in use are, compared with the store.
   *
   * @param lastProvedRead time of the last proven read, by the store's clock; absent if there was
   *     none since startup
   * @param age time since the last proven read, or since startup if there was none
   * @param state {@code proven}; {@code unproven} if the most recent response may be outdated; or
   *     {@code stale} if the age exceeds {@code latchkey.rotation.max-staleness}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonAdapter(GsonForm.class)
  public record Freshness(@Nullable Instant lastProvedRead, String age, String state) {

    public static Freshness of(dev.latchkey.key.rotation.KeysetStatus.Freshness freshness) {
      return new Freshness(
          freshness.lastProvedRead(),
          DurationText.of(freshness.age().truncatedTo(ChronoUnit.SECONDS)),
          kebab(freshness.state()));
    }
  }

  /**
   * A keyset and its state.
   *
   * @param access {@code own}, {@code read} or {@code public}
   * @param policy the rotation policy; absent if another application owns the keyset
   * @param kms the key-encryption key that wraps the keyset, or null if it is unknown
   * @param commands after a compromise, the commands for an operator that make older documents
   *     unusable, in order; or null
   * @param reencryption the last re-encryption of stored data that was requested, or null
   * @param data the stored data of this instance that is encrypted with the keyset
   * @param signing where each private key is; null if the keyset has only local keys
   * @param history who has changed the keys; null unless the response is about this keyset alone
   * @param nextRotation when the active key is replaced, or null if that is not planned
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonAdapter(GsonForm.class)
  public record Keyset(
      String owner,
      String access,
      String template,
      List<String> primitives,
      long generation,
      Freshness freshness,
      @Nullable Policy policy,
      Next next,
      Object activeKeyTotal,
      List<Key> keys,
      @Nullable Kms kms,
      @Nullable List<String> commands,
      KeysetStatus.@Nullable Reencryption reencryption,
      @Nullable String problem,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<KeysetStatus.Data> data,
      KeysetStatus.@Nullable Signing signing,
      @Nullable KeyHistory history,
      @JsonIgnore @Nullable Instant nextRotation) {

    static Keyset of(KeysetStatus status) {
      return of(status, null);
    }

    /** Describes a status. Only Latchkey's own modules should call this method. */
    public static Keyset of(KeysetStatus status, @Nullable KeyHistory history) {
      return new Keyset(
          status.id().owner(),
          kebab(status.access()),
          status.template().name(),
          status.access().interfaces(status.template().family()).stream()
              .map(Class::getSimpleName)
              .toList(),
          status.generation(),
          Freshness.of(status.freshness()),
          status.access().owns() ? Policy.of(status.policy()) : null,
          Next.of(status.next()),
          status.activeKeyTotal().isPresent() ? status.activeKeyTotal().getAsLong() : "unknown",
          status.metadata().keys().stream().map(key -> Key.of(key, status)).toList(),
          Kms.of(status.wrapping()),
          status.closingCommands().isEmpty() ? null : status.closingCommands(),
          status.reencryption(),
          status.problem(),
          status.data(),
          status.signing(),
          history,
          status.access().owns() ? nextRotation(status) : null);
    }

    /** The next step has that time, unless the step of another key precedes the rotation. */
    private static @Nullable Instant nextRotation(KeysetStatus status) {
      if (status.next().action() == NextStep.Action.PROMOTE) {
        return status.next().at();
      }
      KeyMetadata active = status.metadata().active();
      Duration period = status.policy().period();
      Instant since = active.since();
      return period == null || since == null || active.compromised() ? null : since.plus(period);
    }
  }

  /**
   * The key-encryption key that wraps a keyset.
   *
   * @param type type of the KMS
   * @param version version of the key, if its KMS names it
   * @param current whether it is the newest version, as far as this instance knows; null until it
   *     has asked, within an hour of startup
   * @param newest the newest version, if it is another one
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Kms(
      String type,
      String key,
      @Nullable String version,
      @Nullable Boolean current,
      @Nullable Newest newest) {

    static @Nullable Kms of(@Nullable Wrapping wrapping) {
      if (wrapping == null) {
        return null;
      }
      KekVersion document = wrapping.document();
      KekVersion newest = wrapping.newest();
      return new Kms(
          document.kms(),
          document.key(),
          document.version(),
          newest == null ? null : wrapping.isCurrent(),
          newest == null || wrapping.isCurrent()
              ? null
              : new Newest(newest.key(), newest.version()));
    }
  }

  /** The newest version of a key-encryption key. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Newest(String key, @Nullable String version) {}

  /**
   * The rotation policy of a keyset.
   *
   * @param period time for which a key stays active, or {@code never}
   * @param propagation minimum time between creating the next key and using it
   * @param emergencyPropagation minimum time between creating and using the replacement of a
   *     compromised key
   * @param rejectCompromised whether data of a compromised key is rejected
   * @param maxOperations usage limit of a key, across all instances
   * @param decryptFor time for which a retired key still decrypts and verifies
   * @param destroyAfter time between scheduling a retired key for destruction and destroying it
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Policy(
      String period,
      String propagation,
      String emergencyPropagation,
      boolean rejectCompromised,
      @Nullable Long maxOperations,
      @Nullable String decryptFor,
      @Nullable String destroyAfter) {

    static Policy of(RotationPolicy policy) {
      String period = text(policy.period());
      return new Policy(
          period != null ? period : "never",
          DurationText.of(policy.propagation()),
          DurationText.of(policy.emergencyPropagation()),
          policy.rejectCompromised(),
          policy.maxOperations(),
          text(policy.decryptFor()),
          text(policy.destroyAfter()));
    }
  }

  /** The next step, determined by a dry run. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Next(
      String action, @Nullable String key, @Nullable Instant at, @Nullable String blockedBy) {

    static Next of(NextStep step) {
      Long key = step.key();
      return new Next(
          kebab(step.action()), (key != null) ? key.toString() : null, step.at(), step.blockedBy());
    }
  }

  /**
   * A key.
   *
   * @param kid the {@code kid} in the header of its tokens; null if it signs none, or without one
   * @param compromised whether the key is compromised, in any state
   * @param times time of entering each state, by the store's clock
   * @param operations uses by this instance since startup
   * @param destruction progress of the destruction, or null if none was requested
   * @param references the last count of the data that is encrypted with the key, or null if this
   *     instance has none
   * @param destroyableFrom when the waiting time of a key that is scheduled for destruction is
   *     over; null for any other key
   * @param keptBy the data that keeps a retired key past its {@code decrypt-for}, as of the last
   *     check, and how to move that data; null for any other key
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Key(
      String id,
      @Nullable String kid,
      KeyState state,
      boolean compromised,
      String template,
      String propagation,
      Map<String, Instant> times,
      Operations operations,
      @Nullable Destruction destruction,
      KeysetStatus.@Nullable References references,
      @Nullable Instant destroyableFrom,
      @Nullable String keptBy) {

    static Key of(KeyMetadata key, KeysetStatus keyset) {
      KeyUsage usage = keyset.usage().getOrDefault(key.id(), KeyUsage.NONE);
      Duration wait = keyset.access().owns() ? keyset.policy().destructionWait() : null;
      Instant scheduled = key.state() == KeyState.DESTROY_SCHEDULED ? key.since() : null;
      Map<String, Instant> times = new LinkedHashMap<>();
      key.times().forEach((state, time) -> times.put(kebab(state), time));
      if (KeyLife.replacementRequestedAt(key) != null) {
        times.remove(kebab(KeyState.RETIRED)); // the next step shows the request
      }
      return new Key(
          Long.toString(key.id()),
          signsTokens(KeysetTemplate.of(key.template())) ? KeyIds.kid(key.id()) : null,
          key.state(),
          key.compromised(),
          key.template(),
          DurationText.of(key.propagation()),
          times,
          new Operations(usage.protectedCount(), usage.processedCount(), usage.lastProcessed()),
          Destruction.of(key.destruction(), keyset.openDestructions().get(key.id())),
          keyset.references().get(key.id()),
          scheduled == null || wait == null ? null : scheduled.plus(wait),
          OverdueKeys.keptBy(key, keyset).orElse(null));
    }

    private static boolean signsTokens(KeysetTemplate template) {
      return !template.isRawVariant()
          && (template.family() == PrimitiveFamily.JWT_MAC
              || template.family() == PrimitiveFamily.JWT_SIGNATURE);
    }
  }

  /**
   * Progress of the destruction of a key.
   *
   * @param by who requested it
   * @param waitsFor what the destruction waits for, if this instance has attempted it
   * @param receipt what was verified, or null while the destruction is incomplete
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Destruction(
      String by, @Nullable OpenDestruction waitsFor, KeyDestruction.@Nullable Receipt receipt) {

    static @Nullable Destruction of(
        @Nullable KeyDestruction destruction, @Nullable OpenDestruction open) {
      return destruction == null
          ? null
          : new Destruction(destruction.by(), open, destruction.receipt());
    }
  }

  /**
   * Uses of a key by this instance.
   *
   * @param protectedCount number of encryptions, computations and signatures
   * @param processedCount number of decryptions and verifications
   * @param lastProcessed time of the last decryption or verification, with the precision of a
   *     refresh
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Operations(
      @JsonProperty("protected") long protectedCount,
      @JsonProperty("processed") long processedCount,
      @Nullable Instant lastProcessed) {}

  /**
   * Result of an action on a keyset.
   *
   * @param risk the risk of the action, for example because it was forced, or null
   * @param message what happened, in one sentence
   */
  @JsonPropertyOrder({"message", "risk", "action", "keyset"})
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @JsonAdapter(GsonForm.class)
  public record Performed(
      String action, Keyset keyset, @Nullable String risk, @Nullable String message) {

    /** Returns whether the destruction of the given key is incomplete. */
    public boolean isOpen(@Nullable String key) {
      return action.equals(KeyAction.DESTROY.text())
          && keyset.keys().stream()
              .filter(each -> each.id().equals(key))
              .anyMatch(each -> each.destruction() != null && each.destruction().receipt() == null);
    }
  }

  static @Nullable String text(@Nullable Duration duration) {
    return duration == null ? null : DurationText.of(duration);
  }

  /** Returns the name of a constant in a response, such as {@code destroy-scheduled}. */
  public static String kebab(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
