package dev.latchkey.secret.rotating.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Outage;
import dev.latchkey.secret.Lease;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.SecretValue.Kind;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A source of values that stay the same for the life of the application, such as those in
 * properties. If a value is leased, its lease is renewed for as long as the store allows, and
 * revoked when this is closed.
 */
public final class PinnedSecretSource implements SecretSource, AutoCloseable {

  private static final Logger logger = LoggerFactory.getLogger(PinnedSecretSource.class);

  /** How long closing waits for all leases to be revoked. Those that are not expire later. */
  private static final Duration REVOCATION_TIMEOUT = Duration.ofSeconds(5);

  private final SecretSource source;
  private final Followers followers;
  private final Clock clock;
  private final boolean onlyLeases;
  private final Purpose purpose;
  private final List<PinnedLease> leases = new ArrayList<>();
  private final Map<String, Supplier<Optional<String>>> endings = new ConcurrentSkipListMap<>();
  private final Map<String, PinnedLease> newest = new ConcurrentHashMap<>();
  private boolean closed;

  public PinnedSecretSource(SecretSource source, Followers followers, Clock clock) {
    this(source, followers, clock, false, Purpose.SERVICE);
  }

  /**
   * @param onlyLeases whether the caller follows all values that are not leased
   */
  public PinnedSecretSource(
      SecretSource source, Followers followers, Clock clock, boolean onlyLeases, Purpose purpose) {
    this.purpose = purpose;
    this.onlyLeases = onlyLeases;
    this.source = source;
    this.followers = followers;
    this.clock = clock;
  }

  @Override
  public String prefix() {
    return source.prefix();
  }

  @Override
  public Optional<SecretValue> read(String path, @Nullable String version) {
    Instant at = clock.instant();
    Optional<SecretValue> found = source.read(path, version);
    found.ifPresent(value -> pin(path, value, at));
    return found;
  }

  private void pin(String path, SecretValue value, Instant at) {
    if (value.kind() == Kind.STATIC_ROLE && !onlyLeases) {
      warn(path, "the credentials of a static role, which the store rotates");
      value.changesIn().map(at::plus).ifPresent(due -> endings.put(path, () -> rotation(due)));
    }
    value.lease().ifPresent(lease -> pin(path, lease, at));
  }

  private Optional<String> rotation(Instant due) {
    return clock.instant().isBefore(due)
        ? Optional.empty()
        : Optional.of("the store rotates its password, first at " + TimeText.of(due));
  }

  private void pin(String path, Lease lease, Instant at) {
    warn(path, "leased credentials (%ss)".formatted(lease.duration().toSeconds()));
    PinnedLease pinned = PinnedLease.follow(path, lease, at, source, followers, clock);
    endings.put(path, pinned::ending);
    newest.put(path, pinned);
    boolean isLate;
    synchronized (leases) {
      isLate = closed;
      leases.add(pinned);
    }
    if (isLate) {
      CompletableFuture<@Nullable Void> ignored = pinned.close();
    }
  }

  private void warn(String path, String what) {
    logger.warn(
        "{} returns {}, and was read once at startup. To follow changes, configure a rotating"
            + " secret with the reference {}@{}",
        path,
        what,
        prefix(),
        path);
  }

  /** The paths whose credentials have stopped working or soon will, each with the reason. */
  public Map<SecretReference, String> endings() {
    Map<SecretReference, String> found = new LinkedHashMap<>();
    endings.forEach(
        (path, ending) ->
            ending
                .get()
                .ifPresent(
                    how -> found.put(new SecretReference(prefix(), path, null, null, null), how)));
    return found;
  }

  /** Returns the outage that made the last renewal of a path's lease fail. */
  public Optional<Outage> outage(SecretReference path) {
    return Optional.ofNullable(newest.get(path.path())).flatMap(PinnedLease::outage);
  }

  /** Returns why the store refused the last renewal of a path's lease, which will be retried. */
  public Optional<LatchkeyException> refusal(SecretReference path) {
    return Optional.ofNullable(newest.get(path.path())).flatMap(PinnedLease::refusal);
  }

  /** It matters only while something depends on the source. */
  @Override
  public Optional<String> problem() {
    synchronized (leases) {
      if (!onlyLeases && leases.isEmpty()) {
        return Optional.empty();
      }
    }
    return source.problem();
  }

  @Override
  public void write(String path, Map<String, @Nullable Object> fields, long expectedVersion) {
    if (purpose == Purpose.ACTION || purpose == Purpose.INSPECTION) {
      throw new LatchkeyException(
          "%s in %s lacks a value, and an action does not generate secrets"
              .formatted(path, description()),
          "Use the version, profiles and environment of the deployed application. If the secret is new, start the application first. If it was lost, use `latchkey backup recover` before an instance starts and generates another value.");
    }
    source.write(path, fields, expectedVersion);
  }

  @Override
  public String description() {
    return source.description();
  }

  @Override
  public boolean mayWrite(String path) {
    return source.mayWrite(path);
  }

  @Override
  public Optional<String> howToGenerate(String path, String field) {
    return source.howToGenerate(path, field);
  }

  @Override
  public Optional<String> howToWrite(String path, String field, boolean isFirst) {
    return source.howToWrite(path, field, isFirst);
  }

  @Override
  public void close() {
    List<PinnedLease> last;
    synchronized (leases) {
      closed = true;
      last = List.copyOf(leases);
    }
    Following.await(REVOCATION_TIMEOUT, last.stream().map(PinnedLease::close));
  }
}
