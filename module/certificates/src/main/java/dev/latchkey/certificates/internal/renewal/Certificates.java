package dev.latchkey.certificates.internal.renewal;

import static java.util.Objects.requireNonNull;

import dev.latchkey.actuate.CertificateDescriptor;
import dev.latchkey.actuate.RotatingCertificates;
import dev.latchkey.certificates.internal.bundle.LiveBundle;
import dev.latchkey.certificates.internal.issuing.CertificateAuthority;
import dev.latchkey.certificates.internal.issuing.CertificateRequest;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.Subject;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The bundles of an application. It keeps them current until it is closed. */
public final class Certificates implements RotatingCertificates, ProblemSource, AutoCloseable {

  private final Map<String, ManagedBundle> bundles = new LinkedHashMap<>();
  private final Map<String, MountIssuers> mounts = new LinkedHashMap<>();
  private final Map<String, Renewal> renewals = new LinkedHashMap<>();
  private final Map<Followed, Following> followings = new HashMap<>();

  private Certificates() {}

  /**
   * Reads all issuers and requests all certificates, and follows them from then on.
   *
   * @param interval how often the issuers are polled
   * @throws LatchkeyException if any of that fails; nothing is followed then
   */
  public static Certificates open(
      List<CertificateDefinition> definitions,
      CertificateAuthority authority,
      Duration interval,
      Followers followers,
      Clock clock,
      Consumer<Object> events) {
    Certificates all = new Certificates();
    for (CertificateDefinition each : definitions) {
      each.mounts()
          .forEach(
              (mount, property) ->
                  all.mounts.computeIfAbsent(
                      mount,
                      key -> MountIssuers.open(mount, property, authority, interval, clock)));
      CertificateRequest request = each.request();
      if (request != null) {
        all.renewals.put(
            each.name(),
            Renewal.open(request, authority, all.mount(request.mount()), clock, events));
      }
      all.bundles.put(
          each.name(),
          new ManagedBundle(
              each,
              each.trustMounts().stream().map(all::mount).toList(),
              all.renewals.get(each.name()),
              events));
    }
    all.follow(followers, interval);
    return all;
  }

  private MountIssuers mount(String path) {
    return requireNonNull(mounts.get(path));
  }

  private void follow(Followers followers, Duration interval) {
    bundles.values().forEach(ManagedBundle::connect);
    for (Renewal each : renewals.values()) {
      Following following = followers.follow(each);
      followings.put(each, following);
      each.whenOrphaned(following::wake);
      following.start(Duration.ZERO);
    }
    for (MountIssuers each : mounts.values()) {
      Following following = followers.follow(each);
      followings.put(each, following);
      following.start(interval);
    }
  }

  /** The bundles by name, in the order of configuration. */
  public Map<String, LiveBundle> bundles() {
    Map<String, LiveBundle> live = new LinkedHashMap<>();
    bundles.forEach((name, each) -> live.put(name, each.bundle()));
    return live;
  }

  @Override
  public Map<String, CertificateDescriptor> status() {
    Map<String, CertificateDescriptor> status = new LinkedHashMap<>();
    bundles.forEach((name, each) -> status.put(name, each.status()));
    return status;
  }

  @Override
  public List<Problem> problems() {
    return bundles.entrySet().stream()
        .flatMap(
            each ->
                each.getValue().problems().stream()
                    .map(it -> it.about(Subject.certificate(each.getKey()))))
        .toList();
  }

  /** The ends of the CAs on which a bundle depends. */
  List<CaEnd> caEnds(String name) {
    return requireNonNull(bundles.get(name)).caEnds();
  }

  /** Returns the renewal of a bundle, or empty for a bundle that only trusts. */
  Optional<Renewal> renewal(String name) {
    return Optional.ofNullable(renewals.get(name));
  }

  @Override
  public void rotate(String name) {
    ManagedBundle bundle = bundles.get(name);
    if (bundle == null) {
      throw new IllegalArgumentException("There is no certificate named '%s'".formatted(name));
    }
    bundle.rotate();
    renewal(name).map(followings::get).ifPresent(Following::wake);
  }

  @Override
  public void close() {
    Following.await(
        Duration.ofSeconds(1), followings.values().stream().map(each -> each.stop(() -> {})));
  }
}
