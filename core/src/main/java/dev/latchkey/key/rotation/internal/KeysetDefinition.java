package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetOrigin;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.plan.PromotionRule;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A keyset as the application configures it.
 *
 * @param id its owner and name
 * @param template the template that new keys are created from
 * @param policy how it rotates; ignored for a keyset that another application owns
 * @param createIfAbsent whether to create it if the store says that it never existed
 * @param maxStaleness the maximum age of a proven read before an instance reports that it is stale;
 *     null if no other process uses the store
 * @param access what the application may do with it
 * @param reach how long a spare must be published until all instances of this application know it
 * @param origin what it starts with if the store says that it never existed
 * @param reencryptsAfterRotation whether an instance re-encrypts stored data without a request
 * @param createsKeysInKms whether the private halves of new keys stay in the KMS
 */
public record KeysetDefinition(
    KeysetId id,
    KeysetTemplate template,
    RotationPolicy policy,
    boolean createIfAbsent,
    @Nullable Duration maxStaleness,
    KeysetAccess access,
    PropagationRule reach,
    KeysetOrigin origin,
    boolean reencryptsAfterRotation,
    boolean createsKeysInKms) {

  /** A keyset that starts with new keys. */
  public KeysetDefinition(
      KeysetId id,
      KeysetTemplate template,
      RotationPolicy policy,
      boolean createIfAbsent,
      @Nullable Duration maxStaleness,
      KeysetAccess access,
      PropagationRule reach) {
    this(
        id,
        template,
        policy,
        createIfAbsent,
        maxStaleness,
        access,
        reach,
        KeysetEditor::create,
        false,
        false);
  }

  /**
   * A keyset that another application owns: it is neither created nor rotated here.
   *
   * @param template one that provides the same primitives as the keys' templates
   */
  public static KeysetDefinition foreign(
      KeysetId id,
      KeysetTemplate template,
      KeysetAccess access,
      @Nullable Duration maxStaleness,
      PropagationRule reach) {
    return new KeysetDefinition(
        id, template, RotationPolicy.NEVER, false, maxStaleness, access, reach);
  }

  /** The same keyset, starting with other keys. */
  public KeysetDefinition startingFrom(KeysetOrigin keys) {
    return new KeysetDefinition(
        id,
        template,
        policy,
        createIfAbsent,
        maxStaleness,
        access,
        reach,
        keys,
        reencryptsAfterRotation,
        createsKeysInKms);
  }

  /** The same keyset, whose stored data is re-encrypted after each rotation. */
  public KeysetDefinition reencryptingAfterRotation() {
    return new KeysetDefinition(
        id,
        template,
        policy,
        createIfAbsent,
        maxStaleness,
        access,
        reach,
        origin,
        true,
        createsKeysInKms);
  }

  /** The same keyset, whose new keys sign in the KMS. */
  public KeysetDefinition creatingKeysInKms() {
    return new KeysetDefinition(
        id,
        template,
        policy,
        createIfAbsent,
        maxStaleness,
        access,
        reach,
        origin,
        reencryptsAfterRotation,
        true);
  }

  PromotionRule promotionRule(KeysetStore store) {
    return new PromotionRule(id, store, policy.emergencyPropagation(), maxStaleness, reach.drain());
  }

  /**
   * The longest time between two changes of a keyset that does not suggest a wrong clock. Without a
   * period, only the end of a key is a change to expect. References may delay that for a long time.
   *
   * @return null if no time is too long, since nothing is waiting for one
   */
  @Nullable Duration longestGap(KeysetMetadata stored) {
    Duration decryptFor = policy.decryptFor();
    if (policy.period() != null || decryptFor == null) {
      return policy.period();
    }
    return stored.keys().stream()
            .map(KeyMetadata::state)
            .anyMatch(state -> state == KeyState.RETIRED || state == KeyState.DESTROY_SCHEDULED)
        ? decryptFor.plus(policy.destructionWait()).plusDays(365)
        : null;
  }

  /**
   * Rejects the creation of a keyset that never existed.
   *
   * @param commands create its key-encryption key if it is missing, too
   */
  void requireMayCreate(String location, Function<KeysetId, List<String>> commands) {

    if (!createIfAbsent) {
      throw new LatchkeyException(
          ("Keyset %s does not exist at %s, and its property 'create' is 'never' or its"
                  + " 'minimum-generation' is above 1")
              .formatted(id.name(), location),
          LostKeys.ADVICE
              + "\n\n"
              + createKeyAndStart(commands.apply(id))
              + " the application once with create=if-absent and a policy that allows it, or check"
              + " mount, path and owner. If you set 'minimum-generation', the keyset has existed"
              + " before: restore it instead of creating other keys.");
    }
  }

  private static String createKeyAndStart(List<String> commands) {
    return commands.isEmpty()
        ? "If the keyset is new, start"
        : "Its key-encryption key does not exist either. If the keyset is new, an operator runs:\n\n%s\nThen start"
            .formatted(String.join("\n", commands).indent(4));
  }

  /** Rejects a stored keyset that the application cannot use as configured. */
  void requireFits(KeysetMetadata stored, String location) {
    for (KeyMetadata key : stored.keys()) {
      if (KeysetTemplate.of(key.template()).family() != template.family()) {
        throw new LatchkeyException(
            "Keyset %s is configured as %s, but %s holds keys of template %s, which has other primitives"
                .formatted(id.name(), template.name(), location, key.template()),
            access.owns()
                ? "Set the keyset's template back to %s, or give the new keyset another name."
                    .formatted(key.template())
                : "Set the keyset's template to %s, as its owner does.".formatted(key.template()));
      }
    }
    if (!access.owns() && !isInEmergency(stored)) {
      // earlier releases stored a short propagation with one key; the other shows the usual one
      Stream.concat(Stream.of(stored.active()), stored.spare().stream())
          .map(KeyMetadata::propagation)
          .max(Comparator.naturalOrder())
          .ifPresent(longest -> reach.checkForeign(id, longest));
    }
  }

  /**
   * Whether no key may show the usual propagation for now. A keyset whose outputs change can stay
   * in such a state for months, so it is always checked.
   */
  private boolean isInEmergency(KeysetMetadata stored) {
    return !template.family().outputsChange()
        && (stored.active().compromised() || stored.spare().isEmpty());
  }
}
