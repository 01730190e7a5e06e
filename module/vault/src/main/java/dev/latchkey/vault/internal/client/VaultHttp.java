package dev.latchkey.vault.internal.client;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.internal.problem.Outage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpClient.Version;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.http.MediaType;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.vault.client.SimpleVaultEndpointProvider;
import org.springframework.vault.client.VaultClients;
import org.springframework.vault.client.VaultEndpoint;
import org.springframework.vault.client.VaultHttpHeaders;
import org.springframework.vault.support.VaultToken;
import org.springframework.web.client.RestClient;

/**
 * Sends HTTP requests to one Vault server. Bodies are bytes, so that no HTTP library can log them,
 * and a redirect is followed only within the origin that the token is meant for.
 */
final class VaultHttp implements AutoCloseable {

  private static final Logger logger = LoggerFactory.getLogger(VaultHttp.class);

  /** Vault Agent can require it, since a forged request of a browser cannot have it. */
  private static final String REQUEST = "X-Vault-Request";

  /**
   * Differs for each request. The cache of Vault Agent answers a request that it has seen before
   * with the same lease. Unlike a query parameter, a header does not reach policies and engines.
   */
  private static final String NONCE = "X-Latchkey-Nonce";

  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 307, 308);
  private static final int MAX_REDIRECTS = 3;

  private final VaultAddress address;
  private final VaultEndpoint endpoint;
  private final HttpRequests requests;
  private final VaultSettings.Transport transport;
  private final Consistency consistency = new Consistency();
  private final UseLimit useLimit;
  private volatile boolean answered;
  private volatile boolean closed;
  private volatile @Nullable String loginPath;

  VaultHttp(VaultAddress address, VaultSettings settings) {
    new WireLogging().refuse(address.isTls());
    this.address = address;
    this.useLimit = new UseLimit(address);
    this.transport = settings.transport();
    this.endpoint = address.endpoint();
    this.requests = new HttpRequests(client(settings, address), settings.readTimeout());
  }

  void startupIsOver() {
    requests.startupIsOver();
  }

  @Override
  public void close() {
    closed = true;
    requests.close();
  }

  UseLimit useLimit() {
    return useLimit;
  }

  private Map<String, String> defaultHeaders() {
    String namespace = address.namespace();
    return namespace == null
        ? Map.of(REQUEST, "true")
        : Map.of(REQUEST, "true", VaultHttpHeaders.VAULT_NAMESPACE, namespace);
  }

  private static HttpClient client(VaultSettings settings, VaultAddress address) {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(Version.HTTP_1_1)
            .followRedirects(Redirect.NEVER)
            .executor(shortLivedThreads())
            .connectTimeout(settings.connectTimeout());
    InetSocketAddress proxy = settings.transport().proxy();
    if (proxy != null) {
      builder.proxy(ProxySelector.of(proxy));
    } else {
      ProxyLogin.of(address.endpoint().getScheme()).ifPresent(builder::authenticator);
    }
    SslBundle bundle = settings.sslBundle();
    if (bundle != null) {
      SSLParameters parameters = new SSLParameters();
      parameters.setCipherSuites(bundle.getOptions().getCiphers());
      parameters.setProtocols(bundle.getOptions().getEnabledProtocols());
      builder.sslContext(bundle.createSslContext()).sslParameters(parameters);
    }
    Optional.ofNullable(settings.transport().tls()).ifPresent(builder::sslContext);
    return builder.build();
  }

  /** As the client's default, whose threads stay for a minute after many concurrent requests. */
  private static Executor shortLivedThreads() {
    return new ThreadPoolExecutor(
        0,
        Integer.MAX_VALUE,
        1,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        DaemonThreads.named("latchkey-http"));
  }

  /** Creates what sends logins: relative paths, no token, and no body in any log. */
  RestClient logins() {
    return SilentRestClient.of(
        VaultClients.createRestClient(
            SimpleVaultEndpointProvider.of(endpoint),
            requests,
            client ->
                client
                    .bufferContent((_, _) -> false) // a response is whole, and wipes its only copy
                    .defaultHeaders(headers -> headers.setAll(transport.headers()))
                    .defaultHeaders(headers -> headers.setAll(defaultHeaders()))
                    .requestInterceptor(this::withoutRedirect)
                    .requestInterceptor(this::noticingLogin)));
  }

  /** A login follows no redirect. Spring Vault would take one for a success without a token. */
  private ClientHttpResponse withoutRedirect(
      HttpRequest request, byte[] body, ClientHttpRequestExecution execution) throws IOException {
    ClientHttpResponse response = execution.execute(request, body);
    int status = response.getStatusCode().value();
    if (REDIRECTS.contains(status)) {
      VaultAnswer answer = VaultAnswer.of(status, response.getHeaders(), new byte[0]);
      response.close();
      throw notFollowed(request.getURI(), answer);
    }
    return response;
  }

  /** Returns the path of the last request of a login, without the username that may end it. */
  Optional<String> loginPath() {
    return Optional.ofNullable(loginPath)
        .map(it -> it.replaceFirst("^.*?/v1/", "").replaceFirst("^(auth/.+?/login)/.*", "$1"));
  }

  /** Spring Vault keeps neither the path of a failed login, nor the number of a token's uses. */
  private ClientHttpResponse noticingLogin(
      HttpRequest request, byte[] body, ClientHttpRequestExecution execution) throws IOException {
    // Spring Vault 4.1 encodes the slashes of a nested mount, which the server decodes.
    loginPath = request.getURI().getRawPath().replace("%2F", "/");
    ClientHttpResponse response = execution.execute(request, body);
    if (response instanceof HttpRequests.Response whole) {
      useLimit.noticeLogin(whole.answer());
    }
    return response;
  }

  /** Whether the server ever responded, with whatever status. */
  boolean hasAnswered() {
    return answered;
  }

  /** Sends a request whose response holds no stored data. */
  VaultAnswer exchange(
      HttpMethod method,
      String path,
      byte @Nullable [] body,
      @Nullable String index,
      @Nullable VaultToken token) {
    return exchange(method, path, body, index, token, ResponseLimit.STATUS);
  }

  /**
   * Sends a request and follows redirects.
   *
   * @param path path with an optional query, relative to {@code /v1}
   * @param index replication index that the responding node must have reached, or null
   * @param token null for an endpoint that needs none
   */
  VaultAnswer exchange(
      HttpMethod method,
      String path,
      byte @Nullable [] body,
      @Nullable String index,
      @Nullable VaultToken token,
      ResponseLimit limit) {
    return exchange(method, path, body, index, token, limit, Map.of());
  }

  /** The same with further headers. */
  VaultAnswer exchange(
      HttpMethod method,
      String path,
      byte @Nullable [] body,
      @Nullable String index,
      @Nullable VaultToken token,
      ResponseLimit limit,
      Map<String, String> more) {
    URI target = address.resolve(path);
    for (int redirects = 0; ; redirects++) {
      URI uri = target;
      VaultAnswer answer =
          consistency.of(forward -> send(method, uri, body, index, forward, token, limit, more));
      if (answer.location() == null || !REDIRECTS.contains(answer.status())) {
        useLimit.notice(path, answer);
        return answer;
      }
      target = redirect(method, target, answer, redirects == MAX_REDIRECTS);
    }
  }

  private URI redirect(HttpMethod method, URI from, VaultAnswer answer, boolean isLast) {
    URI location = from.resolve(Objects.requireNonNull(answer.location()));
    boolean keepsMethod = method == HttpMethod.GET || answer.status() >= 307;
    if (isElsewhere(from, location) || !keepsMethod || isLast) {
      throw notFollowed(from, answer);
    }
    return location;
  }

  private LatchkeyException notFollowed(URI from, VaultAnswer answer) {
    URI location = answer.location() == null ? from : from.resolve(answer.location());
    boolean elsewhere = isElsewhere(from, location);
    if (isFromStandby(answer, from, location)) {
      return standby(elsewhere ? origin(location) : "itself");
    }
    if (elsewhere) {
      return new LatchkeyException(
          "%s redirects to %s, which must not receive the token"
              .formatted(address, origin(location)),
          "Set latchkey.vault.uri to the active node or to a load balancer that routes to it.");
    }
    return new LatchkeyException(
        "%s sends a redirect that cannot be followed (status %s)"
            .formatted(address, answer.status()),
        "Check that latchkey.vault.uri is the server's own address.");
  }

  private static boolean isElsewhere(URI from, URI location) {
    return location.getHost() == null || !VaultAddress.isSameOrigin(from, location);
  }

  /** Whether a standby that does not forward requests redirects to the active node. */
  private static boolean isFromStandby(VaultAnswer answer, URI target, URI location) {
    return answer.status() == 307
        && Objects.equals(location.getScheme(), target.getScheme())
        && Objects.equals(location.getPath(), target.getPath());
  }

  private StoreUnavailableException standby(String active) {
    return new StoreUnavailableException(
        Outage.unavailable(
                address, "it is a standby and redirects to %s as the active node".formatted(active))
            .text(),
        "During a leader election, wait. Otherwise this standby cannot forward requests: check the"
            + " cluster addresses, or set latchkey.vault.uri to a load balancer that routes to the"
            + " active node. Latchkey sends the token nowhere else.");
  }

  private static String origin(URI uri) {
    return uri.getScheme() + "://" + uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
  }

  private VaultAnswer send(
      HttpMethod method,
      URI uri,
      byte @Nullable [] body,
      @Nullable String index,
      boolean forward,
      @Nullable VaultToken token,
      ResponseLimit limit,
      Map<String, String> more) {
    HttpHeaders headers = new HttpHeaders();
    headers.setAll(transport.headers());
    headers.setAll(more);
    headers.setAll(defaultHeaders());
    headers.set(NONCE, Long.toHexString(ThreadLocalRandom.current().nextLong()));
    if (token == null) {
      headers.remove(VaultHttpHeaders.VAULT_NAMESPACE); // a node's status is in the root namespace
    } else if (token != VaultSettings.TOKEN_OF_AGENT) {
      headers.set(VaultHttpHeaders.VAULT_TOKEN, token.getToken());
    }
    if (index != null) {
      headers.set(VaultAnswer.INDEX, index);
      if (forward) {
        headers.set("X-Vault-Inconsistent", "forward-active-node");
      }
    }
    if (body != null) {
      headers.setContentType(MediaType.APPLICATION_JSON);
    }
    try (HttpRequests.Response response =
        requests.send(method, uri, headers, body != null ? body : new byte[0], limit)) {
      if (response.getStatusCode().value() == ProxyLogin.REQUIRED) {
        throw transport.advised(ProxyLogin.rejected(address, response.getHeaders(), null));
      }
      VaultAnswer answer = response.answer();
      answered = true;
      logger.debug("{} {} returned status {}", method, uri.getRawPath(), answer.status());
      return answer;
    } catch (IOException ex) {
      throw closed ? Unreachable.stopped() : transport.advised(Unreachable.because(ex, address));
    }
  }
}
