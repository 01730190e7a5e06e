package dev.latchkey.secret.rotating.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.follow.internal.Following;
import dev.latchkey.internal.NearestName;
import dev.latchkey.internal.Parallel;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.RotatingValue;
import dev.latchkey.secret.SecretEvent;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretStatus;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.LineBreaks;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The rotating secrets of one application: those with a configured name, and those at a path that a
 * property refers to. A secret is read when it is first used; {@link #openUsed} reads those that
 * are going to be.
 */
public final class RotatingSecrets implements ProblemSource, AutoCloseable {

  /** How long closing waits for all leases to be revoked. Those that are not expire later. */
  private static final Duration REVOCATION_TIMEOUT = Duration.ofSeconds(5);

  private final Function<String, ? extends SecretSource> opener;
  private final Duration interval;
  private final Duration maxInterval;
  private final Followers followers;
  private final Clock clock;
  private final Consumer<? super SecretEvent> events;
  private final RandomGenerator random = new SecureRandom();
  private final Map<String, RotatingSecretDefinition> definitions = new LinkedHashMap<>();
  private final Map<String, OpenableSecret> secrets = new LinkedHashMap<>();
  private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
  private final Map<String, SecretSource> sources = new HashMap<>();
  private boolean closed;

  /**
   * @param definitions the configured secrets
   * @param sources opens the source of a prefix, with the first secret that is read from it
   * @param interval how often to poll the sources
   */
  public RotatingSecrets(
      List<RotatingSecretDefinition> definitions,
      Function<String, ? extends SecretSource> sources,
      Duration interval,
      Followers followers,
      Clock clock,
      Consumer<? super SecretEvent> events) {
    this(definitions, sources, interval, interval, followers, clock, events);
  }

  /**
   * @param definitions the configured secrets
   * @param sources opens the source of a prefix, with the first secret that is read from it
   * @param interval how often to poll the sources after a change
   * @param maxInterval the longest interval for a key-value secret that does not change
   */
  public RotatingSecrets(
      List<RotatingSecretDefinition> definitions,
      Function<String, ? extends SecretSource> sources,
      Duration interval,
      Duration maxInterval,
      Followers followers,
      Clock clock,
      Consumer<? super SecretEvent> events) {
    definitions.forEach(each -> this.definitions.put(each.name(), each));
    this.opener = sources;
    this.interval = interval;
    this.maxInterval = maxInterval;
    this.followers = followers;
    this.clock = clock;
    this.events = events;
  }

  /**
   * The secret of this name: the same object for every call. It is read when it is first used.
   *
   * @throws LatchkeyException if there is none
   */
  public RotatingSecret get(String name) {
    return used(name).follower().live();
  }

  /**
   * One field of the secret of this name: the configured or the only one. A missing field is
   * reported when the secret is read.
   *
   * @param field overrides the configured one, unless it is null
   * @throws LatchkeyException if there is no such secret
   */
  public RotatingValue field(String name, @Nullable String field) {
    SecretFollower follower = used(name).follower();
    RotatingValue value =
        new FieldOfSecret(follower.live(), field != null ? field : follower.definition().field());
    onOpen(opened -> Optional.of(opened).filter(name::equals).ifPresent(read -> value.get()));
    return value;
  }

  public RotatingValue value(String name) {
    return field(name, null);
  }

  /**
   * The secret at a path: the one that is configured for it, otherwise one without a name. It is
   * read now. The same object for every call.
   *
   * @param reference a whole path
   * @throws LatchkeyException if it cannot be read
   */
  public RotatingSecret at(SecretReference reference) {
    OpenableSecret secret =
        used(
            each -> each.reference().equals(reference),
            () -> RotatingSecretDefinition.unnamed(reference));
    secret.open();
    return secret.follower().live();
  }

  private OpenableSecret used(String name) {
    return used(
        each -> each.name().equals(name),
        () -> {
          throw unknown(name);
        });
  }

  private OpenableSecret used(
      Predicate<RotatingSecretDefinition> wanted, Supplier<RotatingSecretDefinition> otherwise) {
    synchronized (secrets) {
      return secrets.values().stream()
          .filter(each -> wanted.test(each.follower().definition()))
          .findFirst()
          .orElseGet(
              () ->
                  add(
                      definitions.values().stream()
                          .filter(wanted)
                          .findFirst()
                          .orElseGet(otherwise)));
    }
  }

  private OpenableSecret add(RotatingSecretDefinition definition) {
    String name = definition.name();
    if (closed) {
      throw new LatchkeyException(
          "Cannot read %s: the application has stopped".formatted(definition.reference()),
          "Read it while the application runs.");
    }
    if (secrets.containsKey(name)) {
      throw new LatchkeyException(
          "There are two secrets named '%s'".formatted(name),
          "Configure a secret with another name and the reference %s."
              .formatted(definition.reference()));
    }
    SecretFollower follower =
        new SecretFollower(
            definition,
            () -> source(definition.reference().prefix()),
            interval,
            maxInterval,
            clock,
            random,
            new SecretEvents(name, events));
    OpenableSecret secret =
        new OpenableSecret(
            follower, followers, () -> listeners.forEach(listener -> listener.accept(name)));
    secrets.put(name, secret);
    return secret;
  }

  /** What answers the references with a prefix, opened on first need. */
  public SecretSource source(String prefix) {
    synchronized (sources) {
      SecretSource source = sources.get(prefix);
      if (source == null) {
        source = opener.apply(prefix);
        source.onLogin(previousEndsAt -> loggedInAgain(prefix, previousEndsAt));
        sources.put(prefix, source);
      }
      return source;
    }
  }

  private void loggedInAgain(String prefix, Instant previousEndsAt) {
    all().stream()
        .filter(each -> each.follower().definition().reference().prefix().equals(prefix))
        .forEach(each -> each.loggedInAgain(previousEndsAt));
  }

  /**
   * Reads, in parallel, the secrets that have been handed out and not been read yet.
   *
   * @throws LatchkeyException the first failure, in the order in which the secrets were handed out;
   *     all leases have been revoked then
   */
  public void openUsed(Executor readers) {
    List<OpenableSecret> unopened = all().stream().filter(secret -> !secret.isOpen()).toList();
    List<RuntimeException> failures =
        Parallel.failuresOf(unopened, OpenableSecret::open, readers).toList();
    if (!failures.isEmpty()) {
      close();
      throw failures.get(0);
    }
  }

  /** Calls {@code listener} with the name of each secret once it has been read, now or later. */
  public void onOpen(Consumer<String> listener) {
    listeners.add(listener);
    all().stream().filter(OpenableSecret::isOpen).map(OpenableSecret::name).forEach(listener);
  }

  /** Lets {@code lineBreaks} examine each version of each secret that is read, now or later. */
  public RotatingSecrets examinedBy(LineBreaks lineBreaks) {
    onOpen(
        name -> {
          SecretFollower follower = used(name).follower();
          Consumer<SecretValue> examine =
              value -> lineBreaks.examine(follower.definition().reference(), value);
          follower.live().onRotation(examine);
          Optional.ofNullable(follower.live().held()).ifPresent(examine);
        });
    return this;
  }

  /** The status of all secrets that have been read, by name. */
  public Map<String, SecretStatus> status() {
    Map<String, SecretStatus> status = new LinkedHashMap<>();
    all().stream()
        .filter(OpenableSecret::isOpen)
        .forEach(each -> status.put(each.name(), each.follower().status()));
    return status;
  }

  /** The status of one secret, if there is one of this name and it has been read. */
  public Optional<SecretStatus> status(String name) {
    return all().stream()
        .filter(each -> each.name().equals(name) && each.isOpen())
        .findFirst()
        .map(each -> each.follower().status());
  }

  @Override
  public List<Problem> problems() {
    return all().stream()
        .filter(OpenableSecret::isOpen)
        .flatMap(each -> each.follower().problems().stream())
        .toList();
  }

  /** The names of all secrets, read or not. */
  public Set<String> names() {
    synchronized (secrets) {
      Set<String> names = new LinkedHashSet<>(definitions.keySet());
      names.addAll(secrets.keySet());
      return names;
    }
  }

  /**
   * Reads a secret again now, which requests other credentials if it is leased. Runs on the calling
   * thread.
   *
   * @throws LatchkeyException if no secret has this name, or it cannot be read; the last good value
   *     stays in use
   */
  public void rotate(String name) {
    used(name).rotate();
  }

  /** Revokes all leases, and follows no longer. The last values stay in use. */
  @Override
  public void close() {
    List<OpenableSecret> last;
    synchronized (secrets) {
      closed = true;
      last = all();
    }
    Following.await(REVOCATION_TIMEOUT, last.stream().map(OpenableSecret::close));
  }

  private List<OpenableSecret> all() {
    synchronized (secrets) {
      return new ArrayList<>(secrets.values());
    }
  }

  private LatchkeyException unknown(String name) {
    Set<String> names = names();
    return new LatchkeyException(
        "There is no secret named '%s'".formatted(name),
        NearestName.of(name, names)
            .map("Did you mean '%s'?"::formatted)
            .orElse(
                names.isEmpty()
                    ? "Configure it: there are no secrets."
                    : "Configure it, or use one of %s.".formatted(String.join(", ", names))));
  }

  /**
   * The logins that were rejected last, for a process that ends before a rejection could repeat.
   */
  public List<Problem> lastRejections() {
    return all().stream()
        .flatMap(each -> each.follower().live().lastRejections().stream())
        .toList();
  }
}
