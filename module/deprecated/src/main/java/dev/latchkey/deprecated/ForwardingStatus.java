package dev.latchkey.deprecated;

import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.keyset.KeyUsage;
import dev.latchkey.keyset.KeysetAccess;
import dev.latchkey.keyset.KeysetId;
import dev.latchkey.rotation.Freshness;
import dev.latchkey.rotation.KeysetDefinition;
import dev.latchkey.rotation.KeysetStatus;
import dev.latchkey.rotation.NextStep;
import dev.latchkey.rotation.OpenDestruction;
import dev.latchkey.rotation.RotationPolicy;
import dev.latchkey.rotation.RotationService;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The status of the keysets, in the deprecated types. */
@SuppressWarnings("deprecation")
final class ForwardingStatus implements RotationService {

  private final RotationStatus status;

  ForwardingStatus(RotationStatus status) {
    this.status = status;
  }

  @Override
  public Optional<String> store() {
    return status.store();
  }

  @Override
  public Map<String, KeysetStatus> keysets() {
    return withValues(status.keysets(), ForwardingStatus::former);
  }

  @Override
  public Optional<KeysetStatus> keyset(String name) {
    return status.keyset(name).map(ForwardingStatus::former);
  }

  private static KeysetStatus former(dev.latchkey.key.rotation.KeysetStatus keyset) {
    return new KeysetStatus(
        new KeysetDefinition(
            new KeysetId(keyset.id().owner(), keyset.id().name()),
            keyset.template(),
            policy(keyset.policy()),
            keyset.createIfAbsent(),
            KeysetAccess.valueOf(keyset.access().name())),
        keyset.metadata(),
        step(keyset.next()),
        new Freshness(
            Freshness.State.valueOf(keyset.freshness().state().name()),
            keyset.freshness().lastProvedRead(),
            keyset.freshness().age()),
        keyset.frozen(),
        keyset.problem(),
        new KeysetStatus.Counts(
            keyset.counts().refreshes(),
            keyset.counts().failures(),
            keyset.counts().rotations(),
            keyset.counts().failedRotations()),
        withValues(
            keyset.usage(),
            it -> new KeyUsage.Count(it.protectedCount(), it.processedCount(), it.lastProcessed())),
        keyset.activeKeyTotal(),
        withValues(
            keyset.openDestructions(),
            it -> new OpenDestruction(it.reason(), it.fix(), it.commands())));
  }

  private static RotationPolicy policy(dev.latchkey.key.rotation.RotationPolicy policy) {
    return new RotationPolicy(
        policy.period(),
        policy.propagation(),
        policy.emergencyPropagation(),
        policy.rejectCompromised(),
        policy.maxOperations(),
        policy.decryptFor(),
        policy.destroyAfter());
  }

  private static NextStep step(dev.latchkey.key.rotation.KeysetStatus.NextStep step) {
    for (NextStep.Action action : NextStep.Action.values()) {
      if (action.name().equals(step.action().name())) {
        return new NextStep(action, step.key(), step.at(), step.blockedBy());
      }
    }
    return new NextStep(NextStep.Action.NONE, null, null, step.blockedBy());
  }

  private static <K, A, B> Map<K, B> withValues(Map<K, A> map, Function<A, B> convert) {
    Map<K, B> converted = new LinkedHashMap<>();
    map.forEach((key, value) -> converted.put(key, convert.apply(value)));
    return converted;
  }
}
