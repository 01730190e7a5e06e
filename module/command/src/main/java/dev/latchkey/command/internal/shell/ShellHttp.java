package dev.latchkey.command.internal.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.vault.internal.shell.ShellVariables;
import dev.latchkey.vault.internal.shell.Variable;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The proxy, the headers and the timeout with which Vault's command sends requests to an address.
 */
record ShellHttp(ShellVariables shell, String address) {

  private static final String DISABLED_FOR_TUNNELS = "jdk.http.auth.tunneling.disabledSchemes";

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

  /** The variables that take effect. */
  List<Variable> variables() {
    return Stream.of(
            shell.proxyFor(address),
            shell.find("HEADERS"),
            shell.find("MFA"),
            shell.find("CLIENT_TIMEOUT"))
        .flatMap(Optional::stream)
        .toList();
  }

  Optional<InetSocketAddress> proxy() {
    return proxyUri()
        .map(uri -> InetSocketAddress.createUnresolved(uri.getHost(), ShellVariables.port(uri)));
  }

  private Optional<URI> proxyUri() {
    return shell.proxyFor(address).map(ShellHttp::parseProxy);
  }

  private static URI parseProxy(Variable proxy) {
    String text = proxy.value().contains("://") ? proxy.value() : "http://" + proxy.value();
    // Go allows this character in a password
    URI uri =
        ShellVariables.parse(text.replaceAll("@(?=.*@)", "%40"))
            .orElseThrow(
                () ->
                    proxy.invalid(
                        "it is not a URL",
                        "Set it to a URL such as http://proxy.example.org:3128."));
    if (!uri.getScheme().equalsIgnoreCase("http")) {
      throw proxy.invalid(
          "Java's HTTP client does not support %s:// proxies".formatted(uri.getScheme()),
          "Use an http:// proxy. Alternatively, forward a local port to Vault, set VAULT_ADDR and LATCHKEY_VAULT_URI to that port, and VAULT_TLS_SERVER_NAME to the server's name.");
    }
    return uri;
  }

  /**
   * Lets the JDK's HTTP client send the password in a request for a tunnel. The client reads the
   * property once, when it is first used. The property is then removed, since the JVM may be
   * Maven's.
   */
  void allowProxyPassword() {
    if (hasPasswordForTunnel()
        && System.getProperties().putIfAbsent(DISABLED_FOR_TUNNELS, "") == null) {
      try {
        HttpRequest.newBuilder().header("Accept", "*/*");
      } finally {
        System.clearProperty(DISABLED_FOR_TUNNELS);
      }
    }
  }

  /** The advice for a JVM that has used its HTTP client before the command; may be empty. */
  String proxyAdvice() {
    return hasPasswordForTunnel()
        ? " If the proxy gets no password from Maven, add -D%s= to MAVEN_OPTS."
            .formatted(DISABLED_FOR_TUNNELS)
        : "";
  }

  private boolean hasPasswordForTunnel() {
    return isTls(address) && proxyUri().map(URI::getUserInfo).isPresent();
  }

  static boolean isTls(String address) {
    return address.strip().toLowerCase(Locale.ROOT).startsWith("https:");
  }

  Map<String, String> headers() {
    Map<String, String> headers = new HashMap<>();
    shell.find("HEADERS").ifPresent(each -> headers.putAll(parseHeaders(each)));
    shell
        .find("MFA")
        .ifPresent(each -> headers.put("X-Vault-MFA", checked(each, "X-Vault-MFA", each.value())));
    proxyUri()
        .map(URI::getUserInfo)
        .map(login -> (login.contains(":") ? login : login + ":").getBytes(UTF_8))
        .ifPresent(
            login ->
                headers.put(
                    "Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(login)));
    return headers;
  }

  private static Map<String, String> parseHeaders(Variable variable) {
    String example = "Set it to an object of strings, such as {\"X-Team\": \"shop\"}.";
    JsonNode json;
    try {
      json = JsonMapper.shared().readTree(variable.value());
    } catch (JacksonException ex) {
      throw variable.invalid("it is not JSON", example);
    }
    if (!json.isObject() || !json.values().stream().allMatch(JsonNode::isString)) {
      throw variable.invalid("it is not an object of strings", example);
    }
    Map<String, String> headers = new HashMap<>();
    json.forEachEntry(
        (name, value) -> headers.put(name, checked(variable, name, value.asString())));
    if (headers.keySet().stream()
        .anyMatch(name -> name.toLowerCase(Locale.ROOT).startsWith("x-vault-"))) {
      throw variable.invalid("headers that start with X-Vault- are reserved", "Remove them.");
    }
    return headers;
  }

  private static String checked(Variable variable, String name, String value) {
    try {
      HttpRequest.newBuilder().header(name, value);
      return value;
    } catch (IllegalArgumentException ex) {
      throw variable.invalid(
          "Java's HTTP client refuses a header",
          "Remove line breaks, and headers that the client sets, such as Host.");
    }
  }

  Duration timeout() {
    return shell
        .find("CLIENT_TIMEOUT")
        .map(ShellHttp::parseTime)
        .filter(each -> !each.isZero())
        .orElse(DEFAULT_TIMEOUT);
  }

  private static Duration parseTime(Variable time) {
    try {
      return DurationFormatterUtils.detectAndParse(time.value(), DurationFormat.Unit.SECONDS);
    } catch (IllegalArgumentException ex) {
      throw time.invalid(
          "it is not a duration in whole units", "Set it to a duration such as 90 or 1m30s.");
    }
  }
}
