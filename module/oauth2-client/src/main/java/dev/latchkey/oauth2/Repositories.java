package dev.latchkey.oauth2;

import dev.latchkey.client.CompositeSecretClient;
import dev.latchkey.client.RotatingCredentials;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.client.registration.ClientRegistration;

/** Replaces repositories of client registrations with ones that return the current secrets. */
abstract class Repositories<R> implements CompositeSecretClient<R> {

  final Registrations registrations;

  Repositories(Registrations registrations) {
    this.registrations = registrations;
  }

  /** Looks a registration up during startup. */
  abstract @Nullable ClientRegistration find(R repository, String id);

  /**
   * The replacement.
   *
   * @param all null if the repository cannot list its registrations
   */
  abstract R rotating(R repository, @Nullable Supplier<Stream<ClientRegistration>> all);

  @Override
  public String prefix() {
    return "latchkey.oauth2.clients";
  }

  @Override
  public String partName() {
    return "client registration";
  }

  @Override
  public Collection<String> parts(R repository, Set<String> configured) {
    return repository instanceof Iterable<?> all
        ? stream(all).map(ClientRegistration::getRegistrationId).toList()
        : configured.stream().filter(id -> find(repository, id) != null).toList();
  }

  @Override
  public R replace(R repository, String bean, Map<String, RotatingCredentials> credentials) {
    credentials.forEach(
        (id, each) -> registrations.connect(Objects.requireNonNull(find(repository, id)), each));
    return rotating(
        repository,
        repository instanceof Iterable<?> all
            ? () -> stream(all).map(registrations::current)
            : null);
  }

  private static Stream<ClientRegistration> stream(Iterable<?> all) {
    return StreamSupport.stream(all.spliterator(), false).map(ClientRegistration.class::cast);
  }
}
