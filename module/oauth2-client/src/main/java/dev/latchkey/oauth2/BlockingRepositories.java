package dev.latchkey.oauth2;

import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;

/** Keeps a repository {@link Iterable}, as the login page requires, and Spring Boot's its type. */
final class BlockingRepositories extends Repositories<ClientRegistrationRepository> {

  BlockingRepositories(Registrations registrations) {
    super(registrations);
  }

  @Override
  public Class<ClientRegistrationRepository> type() {
    return ClientRegistrationRepository.class;
  }

  @Override
  @Nullable ClientRegistration find(ClientRegistrationRepository repository, String id) {
    return repository.findByRegistrationId(id);
  }

  @Override
  ClientRegistrationRepository rotating(
      ClientRegistrationRepository repository, @Nullable Supplier<Stream<ClientRegistration>> all) {
    ClientRegistrationRepository current =
        id -> Optional.ofNullable(find(repository, id)).map(registrations::current).orElse(null);
    return all == null ? current : new InMemoryClientRegistrationRepository(new View(current, all));
  }

  private static final class View extends AbstractMap<String, ClientRegistration> {

    private final ClientRegistrationRepository current;
    private final Supplier<Stream<ClientRegistration>> all;

    View(ClientRegistrationRepository current, Supplier<Stream<ClientRegistration>> all) {
      this.current = current;
      this.all = all;
    }

    @Override
    public @Nullable ClientRegistration get(Object id) {
      return current.findByRegistrationId((String) id);
    }

    @Override
    public Set<Map.Entry<String, ClientRegistration>> entrySet() {
      Map<String, ClientRegistration> now = new LinkedHashMap<>();
      all.get().forEach(each -> now.put(each.getRegistrationId(), each));
      return now.entrySet();
    }
  }
}
