package dev.latchkey.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.store.Backend;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;

/** Clients whose beans are replaced, as a whole or for the sake of their parts. */
@ExtendWith(OutputCaptureExtension.class)
class ReplacedBeansTests {

  private final List<String> closed = new ArrayList<>();

  private final ApplicationContextRunner empty =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class,
                  RotatingKeyAutoConfiguration.class,
                  RotatingSecretAutoConfiguration.class,
                  SecretClientAutoConfiguration.class))
          .withUserConfiguration(Clients.class)
          .withPropertyValues(
              "latchkey.store.type=memory",
              "latchkey.secrets.broker.reference=vault@secret/broker");

  private final ApplicationContextRunner withParts =
      empty.withBean(Accounts.class, () -> new Accounts(Map.of("git-hub", "own", "google", "own")));

  @Test
  void closesTheReplacementAfterTheBeansThatUseIt() {
    empty
        .withBean("link", Link.class, () -> new Link("original", closed))
        .withBean(LinkUser.class)
        .withPropertyValues("app.link.secret=broker")
        .run(context -> assertThat(context.getBean(LinkUser.class).link().user()).isEqualTo("app"));

    assertThat(closed).containsExactly("user", "original", "app");
  }

  @Test
  void warnsOnlyIfNoClientOfAPrefixHasABean(CapturedOutput output) {
    ApplicationContextRunner runner = empty.withPropertyValues("app.link.secret=broker");
    runner
        .withBean(Link.class, () -> new Link("original", closed))
        .run(context -> assertThat(output).doesNotContain("is not used"));
    runner.run(
        context -> assertThat(output).containsOnlyOnce("app.link.secret=broker is not used"));
  }

  @Test
  void connectsOnlyThePartsThatAreNamed() {
    withParts
        .withPropertyValues("app.accounts.github.secret=broker")
        .run(
            context -> {
              assertThat(context.getBean(Accounts.class).users())
                  .isEqualTo(Map.of("git-hub", "app", "google", "own"));
              assertThat(context.getBean(SecretClients.class).secrets()).containsExactly("broker");
            });
  }

  @Test
  void failsWhenNoPartHasThatName() {
    fails(
        withParts.withPropertyValues("app.accounts.gogle.secret=broker"),
        "app.accounts.gogle: there is no account named 'gogle' (found git-hub, google)",
        "Did you mean app.accounts.google?");
  }

  @Test
  void failsWhenNoBeanHasParts() {
    fails(
        empty.withPropertyValues("app.accounts.google.secret=broker"),
        "app.accounts.google: there is no account named 'google' (found none)",
        "Add the account, or remove these properties.");
  }

  @Test
  void failsWhenNoClientUsesThePropertyOfAPart() {
    fails(
        empty.withPropertyValues("latchkey.ldap.clients.hr.secret=broker"),
        "latchkey.ldap.clients.hr.secret=broker: no client uses it",
        "Add a SecretClient bean for it, or remove latchkey.ldap.clients.hr.secret.");
  }

  private static void fails(ApplicationContextRunner runner, String message, String action) {
    runner.run(
        context ->
            assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                .hasMessage(message)
                .isInstanceOfSatisfying(
                    LatchkeyException.class,
                    failure -> assertThat(failure.action()).isEqualTo(action)));
  }

  record Link(String user, List<String> closed) implements AutoCloseable {

    @Override
    public void close() {
      closed.add(user);
    }
  }

  record LinkUser(Link link) implements AutoCloseable {

    @Override
    public void close() {
      link.closed().add("user");
    }
  }

  record Accounts(Map<String, String> users) {}

  record Replacing<T>(String prefix, Class<T> type, BiFunction<T, String, T> withUser)
      implements ReplacingSecretClient<T> {

    @Override
    public T replace(T client, String bean, RotatingCredentials credentials) {
      return withUser.apply(client, credentials.current().username());
    }
  }

  record Composite(String prefix, Class<Accounts> type, String partName)
      implements CompositeSecretClient<Accounts> {

    @Override
    public Collection<String> parts(Accounts accounts, Set<String> configured) {
      return accounts.users().keySet();
    }

    @Override
    public Accounts replace(
        Accounts accounts, String bean, Map<String, RotatingCredentials> credentials) {
      Map<String, String> users = new TreeMap<>(accounts.users());
      credentials.forEach((part, each) -> users.put(part, each.current().username()));
      return new Accounts(users);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Clients {

    @Bean
    static SecretClient<StringBuilder> otherLinks() {
      return new Replacing<>("app.link", StringBuilder.class, StringBuilder::append);
    }

    @Bean
    static SecretClient<Link> links() {
      return new Replacing<>("app.link", Link.class, (link, user) -> new Link(user, link.closed()));
    }

    @Bean
    static CompositeSecretClient<Accounts> composite() {
      return new Composite("app.accounts", Accounts.class, "account");
    }

    @Bean
    Backend backend(ConfigurableEnvironment environment) {
      Backend backend = Backend.create(environment);
      backend
          .secrets()
          .write("secret/broker", new TreeMap<>(Map.of("username", "app", "password", "first")), 0);
      return backend;
    }
  }
}
