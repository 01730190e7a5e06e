package dev.latchkey.oauth2;

import java.util.Iterator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ReactiveClientRegistrationRepository;
import reactor.core.publisher.Mono;

/** Keeps a reactive repository {@link Iterable}, as the login page requires. */
final class ReactiveRepositories extends Repositories<ReactiveClientRegistrationRepository> {

  ReactiveRepositories(Registrations registrations) {
    super(registrations);
  }

  @Override
  public Class<ReactiveClientRegistrationRepository> type() {
    return ReactiveClientRegistrationRepository.class;
  }

  @Override
  @Nullable ClientRegistration find(ReactiveClientRegistrationRepository repository, String id) {
    return repository.findByRegistrationId(id).block();
  }

  @Override
  ReactiveClientRegistrationRepository rotating(
      ReactiveClientRegistrationRepository repository,
      @Nullable Supplier<Stream<ClientRegistration>> all) {
    ReactiveClientRegistrationRepository current =
        id -> repository.findByRegistrationId(id).map(registrations::current);
    return all == null ? current : new Listing(current, all);
  }

  private record Listing(
      ReactiveClientRegistrationRepository current, Supplier<Stream<ClientRegistration>> all)
      implements ReactiveClientRegistrationRepository, Iterable<ClientRegistration> {

    @Override
    public Mono<ClientRegistration> findByRegistrationId(String id) {
      return current.findByRegistrationId(id);
    }

    @Override
    public Iterator<ClientRegistration> iterator() {
      return all.get().iterator();
    }
  }
}
