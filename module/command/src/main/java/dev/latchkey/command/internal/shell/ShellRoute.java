package dev.latchkey.command.internal.shell;

import static dev.latchkey.command.internal.shell.ShellHttp.isTls;

import dev.latchkey.LatchkeyException;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.client.VaultSettings;
import dev.latchkey.vault.internal.shell.ShellVariables;
import dev.latchkey.vault.internal.shell.Variable;
import dev.latchkey.vault.internal.shell.VaultRoute;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.util.function.SingletonSupplier;

/**
 * Connects as Vault's command does. If the shell's variables do not reach the server, such as a
 * proxy that is meant for the internet, it connects as the project does. A request without a token
 * decides, so no write is sent twice.
 *
 * @param notes receives a line if the shell and the project disagree
 */
public record ShellRoute(ShellVariables shell, Purpose purpose, Consumer<String> notes)
    implements VaultRoute {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** What a connection is for. */
  public enum Purpose {
    /** An operator's command, with a token or with a login that does not depend on the route. */
    OPERATOR,
    /** An operator's command without a token, which the agent adds. */
    AGENT_LOGIN,
    /** An operator's command that logs in with the certificate of the project's SSL bundle. */
    CERTIFICATE_LOGIN,
    /** A check of the application, in which the shell only supplies what the project lacks. */
    CHECK
  }

  /** One way to reach the server, with the variables that it depends on. */
  private record Way(List<Variable> variables, Supplier<VaultSettings> settings) {

    String name() {
      return variables.isEmpty() ? "the settings of the project" : names(variables);
    }
  }

  @Override
  public VaultSettings choose(VaultSettings settings, Supplier<Optional<SslBundle>> loader) {
    Supplier<Optional<SslBundle>> bundle = SingletonSupplier.of(loader)::obtain;
    Way ofShell = ofShell(settings, Optional.empty(), bundle);
    List<Way> ways = new ArrayList<>(List.of(ofShell));
    // a proxy, a header or a client certificate may fail where the shell's authority is still
    // needed
    Optional<Variable> authority = shell.find("CACERT").filter(each -> isTls(settings.uri()));
    if (authority.isPresent()
        && !ofShell.variables().equals(List.of(authority.get()))
        && purpose != Purpose.CERTIFICATE_LOGIN
        && !hasBundleToCheck(bundle)) {
      ways.add(
          new Way(
              List.of(authority.get()),
              () -> settings.withBundle(ShellTls.authoritiesIn(List.of(authority.get())))));
    }
    if (!ofShell.variables().isEmpty()) {
      ways.add(new Way(List.of(), () -> VaultRoute.configured().choose(settings, bundle)));
    }
    // an agent may serve another cluster, so it comes last unless it has the only token
    Optional<Variable> agent = shell.find("AGENT_ADDR").filter(this::isUsableAgent);
    if (agent.isPresent()) {
      ways.add(purpose == Purpose.AGENT_LOGIN ? 0 : ways.size(), ofShell(settings, agent, bundle));
    }
    Way chosen = ways.size() == 1 ? ofShell : firstThatReaches(ways);
    if (!chosen.variables().isEmpty()) {
      notes.accept("Connecting to Vault with this shell's " + chosen.name());
    }
    new ShellTls(shell)
        .skipVerify()
        .filter(chosen.variables()::contains)
        .ifPresent(
            each ->
                notes.accept(
                    "Warning: %s is set, so the server's certificate is not verified. Set VAULT_CACERT instead."
                        .formatted(each)));
    return chosen.settings().get();
  }

  /**
   * A status other than 200 may be the error of a proxy, or a gateway's that hides only this path.
   */
  private Way firstThatReaches(List<Way> ways) {
    List<String> failures = new ArrayList<>();
    Way best = ways.get(0);
    int bestStatus = Integer.MAX_VALUE;
    for (Way each : ways) {
      try {
        int status = VaultConnection.probe(each.settings().get());
        failures.add("The response has status " + status);
        if (status / 100 < bestStatus / 100) {
          best = each;
          bestStatus = status;
        }
        if (status == 200) {
          break;
        }
      } catch (LatchkeyException ex) {
        failures.add(String.valueOf(ex.getMessage()));
      }
    }
    if (!best.equals(ways.get(0))) {
      notes.accept(
          "Warning: the connection with %s failed, so the command uses %s. %s"
              .formatted(ways.get(0).name(), best.name(), failures.get(0)));
    }
    return best;
  }

  private boolean hasBundleToCheck(Supplier<Optional<SslBundle>> bundle) {
    return purpose == Purpose.CHECK && bundle.get().isPresent();
  }

  private boolean isUsableAgent(Variable agent) {
    boolean hasHost = ShellVariables.parse(agent.value()).isPresent();
    if (!hasHost) {
      notes.accept(
          "Warning: %s is not used. Set it to an http or https address: Unix sockets are not supported."
              .formatted(agent));
    }
    return hasHost;
  }

  private Way ofShell(
      VaultSettings settings, Optional<Variable> agent, Supplier<Optional<SslBundle>> bundle) {
    String address = agent.map(Variable::value).orElse(settings.uri());
    ShellHttp http = new ShellHttp(shell, address);
    List<Variable> variables = new ArrayList<>(agent.stream().toList());
    if (isTls(address) && !hasBundleToCheck(bundle)) {
      variables.addAll(new ShellTls(shell).variables());
    }
    variables.addAll(http.variables());
    return new Way(
        variables, SingletonSupplier.of(() -> settings(settings, http, bundle, variables))::obtain);
  }

  private VaultSettings settings(
      VaultSettings configured,
      ShellHttp http,
      Supplier<Optional<SslBundle>> bundle,
      List<Variable> variables) {
    http.allowProxyPassword();
    SslBundle own = available(bundle).orElse(null);
    VaultSettings.Transport transport =
        new VaultSettings.Transport(
            isTls(http.address()) ? tls(own) : null,
            http.proxy().orElse(null),
            http.headers(),
            purpose == Purpose.CHECK && variables.isEmpty()
                ? null
                : advice(variables, http.address()) + http.proxyAdvice());
    return purpose == Purpose.CHECK
        ? configured.withBundle(own).via(http.address(), transport, Duration.ZERO, Duration.ZERO)
        : configured
            .withBundle(own)
            .via(http.address(), transport, CONNECT_TIMEOUT, http.timeout());
  }

  private static String advice(List<Variable> variables, String address) {
    return "Check %s. `vault status` shows whether this shell reaches the server."
            .formatted(variables.isEmpty() ? "latchkey.vault.uri" : names(variables))
        + (isTls(address)
            ? " The server may need VAULT_CACERT, VAULT_CLIENT_CERT and VAULT_CLIENT_KEY, or HTTPS_PROXY."
            : "");
  }

  private @Nullable SSLContext tls(@Nullable SslBundle own) {
    ShellTls tls = new ShellTls(shell);
    if (purpose == Purpose.CHECK && (own != null || tls.variables().isEmpty())) {
      return null;
    }
    return tls.context(own, purpose == Purpose.CERTIFICATE_LOGIN);
  }

  /** The files of the project's bundle may exist only where the application runs. */
  private Optional<SslBundle> available(Supplier<Optional<SslBundle>> bundle) {
    try {
      return bundle.get();
    } catch (LatchkeyException ex) {
      if (purpose == Purpose.CHECK || purpose == Purpose.CERTIFICATE_LOGIN) {
        throw ex;
      }
      notes.accept(
          "Warning: the command connects without the project's SSL bundle. " + ex.getMessage());
      return Optional.empty();
    }
  }

  private static String names(List<Variable> variables) {
    return variables.stream().map(Variable::name).collect(Collectors.joining(", "));
  }
}
