package dev.latchkey.actuate;

import dev.latchkey.actuate.RotationDescriptor.Destruction;
import dev.latchkey.actuate.RotationDescriptor.Freshness;
import dev.latchkey.actuate.RotationDescriptor.HiddenReference;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Kms;
import dev.latchkey.actuate.RotationDescriptor.Lookup;
import dev.latchkey.actuate.RotationDescriptor.Next;
import dev.latchkey.actuate.RotationDescriptor.Operations;
import dev.latchkey.actuate.RotationDescriptor.Policy;
import dev.latchkey.actuate.RotationDescriptor.Store;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeysetStatus.Data;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.KeysetStatus.References;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.format.datetime.standard.DurationFormatterUtils;

/** Creates status records from the components that the tests of the page vary. */
public final class Descriptors {

  private Descriptors() {}

  public static RotationDescriptor application(
      String status,
      List<String> attention,
      @Nullable Store store,
      @Nullable Freshness freshness,
      Map<String, Keyset> keysets,
      Map<String, SecretDescriptor> secrets,
      List<Lookup> lookups,
      Map<String, CertificateDescriptor> certificates) {
    return new RotationDescriptor(
        status,
        attention,
        store,
        freshness,
        keysets,
        secrets,
        lookups,
        certificates,
        null,
        null,
        null,
        List.of());
  }

  public static Keyset keyset(
      String owner,
      String access,
      String template,
      List<String> primitives,
      long generation,
      Freshness freshness,
      @Nullable Policy policy,
      Next next,
      Object activeKeyTotal,
      List<RotationDescriptor.Key> keys,
      @Nullable Kms kms,
      @Nullable List<String> commands,
      @Nullable Reencryption run,
      @Nullable String problem,
      List<Data> data) {
    return new Keyset(
        owner,
        access,
        template,
        primitives,
        generation,
        freshness,
        policy,
        next,
        activeKeyTotal,
        keys,
        kms,
        commands,
        run,
        problem,
        data,
        null,
        null,
        policy == null ? null : nextRotation(policy, next, keys));
  }

  private static @Nullable Instant nextRotation(
      Policy policy, Next next, List<RotationDescriptor.Key> keys) {
    if (next.action().equals("promote")) {
      return next.at();
    }
    return keys.stream()
        .filter(key -> key.state() == KeyState.ACTIVE && !key.compromised())
        .filter(key -> !policy.period().equals("never"))
        .findFirst()
        .map(key -> key.times().get("active"))
        .map(since -> since.plus(DurationFormatterUtils.detectAndParse(policy.period())))
        .orElse(null);
  }

  public static RotationDescriptor hiding(RotationDescriptor status, HiddenReference hidden) {
    return new RotationDescriptor(
        status.status(),
        status.attention(),
        status.store(),
        status.freshness(),
        status.keysets(),
        status.secrets(),
        status.lookups(),
        status.certificates(),
        null,
        null,
        null,
        List.of(hidden));
  }

  public static RotationDescriptor.Key key(
      String id,
      @Nullable String kid,
      KeyState state,
      boolean compromised,
      String template,
      String propagation,
      Map<String, Instant> times,
      Operations operations,
      @Nullable Destruction destruction,
      @Nullable References references) {
    return new RotationDescriptor.Key(
        id,
        kid,
        state,
        compromised,
        template,
        propagation,
        times,
        operations,
        destruction,
        references,
        null,
        null);
  }

  public static Reencryption run(
      String by,
      Instant startedAt,
      @Nullable String instance,
      @Nullable String data,
      boolean complete,
      long read,
      long reencrypted,
      long failed,
      @Nullable Long remaining,
      long perSecond,
      @Nullable String problem,
      @Nullable String key,
      boolean outdated) {
    return new Reencryption(
        by,
        startedAt,
        instance,
        data,
        complete,
        read,
        reencrypted,
        failed,
        remaining,
        perSecond,
        problem,
        key,
        outdated,
        "reencrypt",
        null,
        List.of(),
        List.of(),
        null);
  }
}
