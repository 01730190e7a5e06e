package dev.latchkey.together;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.sun.net.httpserver.HttpServer;
import dev.latchkey.test.BaoServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.ssl.pem.PemContent;
import tools.jackson.databind.JsonNode;

/** A server that accepts each login method that needs no cloud, and the properties for each. */
final class Logins implements AutoCloseable {

  enum Method {
    APPROLE,
    TOKEN,
    USERPASS,
    JWT,
    KUBERNETES,
    CERT,
    CUBBYHOLE
  }

  private static final String ACCOUNT = "system:serviceaccount:shops:shop";

  private final BaoServer server;
  private final HttpServer kubernetes;
  private final Path directory;
  private final int tlsPort;
  private final String policy;

  private Logins(BaoServer server, HttpServer kubernetes, Path directory, int tlsPort) {
    this.server = server;
    this.kubernetes = kubernetes;
    this.directory = directory;
    this.tlsPort = tlsPort;
    this.policy =
        server.policy("path \"*\" { capabilities = [\"create\", \"read\", \"update\", \"list\"] }");
  }

  /** One key serves as that of the server, of the client, and of the issuer of JWTs. */
  static Logins start(Path directory) throws IOException {
    try (BaoServer authority = BaoServer.start()) {
      mountPki(authority, "rsa");
      JsonNode issued =
          authority
              .post(
                  "pki/issue/shop",
                  Map.of("common_name", "localhost", "private_key_format", "pkcs8"))
              .path("data");
      for (String each : List.of("certificate", "private_key", "issuing_ca")) {
        Files.writeString(directory.resolve(each), issued.path(each).stringValue());
      }
    }
    int port = BaoServer.freePort();
    String listener =
        """
        listener "tcp" {
          address = "127.0.0.1:%d"
          tls_cert_file = "%s"
          tls_key_file = "%s"
        }
        """
            .formatted(port, directory.resolve("certificate"), directory.resolve("private_key"));
    BaoServer server = BaoServer.start(Files.writeString(directory.resolve("tls.hcl"), listener));
    mountPki(server, "ec");
    return new Logins(server, tokenReviews(), directory, port);
  }

  private static void mountPki(BaoServer server, String keyType) {
    server.post("sys/mounts/pki", Map.of("type", "pki"));
    server.post(
        "pki/root/generate/internal", Map.of("common_name", "CA", "key_type", "ec", "ttl", "72h"));
    server.post("pki/roles/shop", Map.of("key_type", keyType, "ttl", "24h"));
  }

  private static HttpServer tokenReviews() throws IOException {
    byte[] review =
        """
        {"kind": "TokenReview", "apiVersion": "authentication.k8s.io/v1",
         "status": {"authenticated": true, "audiences": ["vault"],
                    "user": {"username": "%s", "uid": "u-1"}}}
        """
            .formatted(ACCOUNT)
            .getBytes(UTF_8);
    HttpServer api =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    api.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(201, review.length);
            exchange.getResponseBody().write(review);
          }
        });
    api.start();
    return api;
  }

  BaoServer server() {
    return server;
  }

  /** Enables a method at a new path, and returns the properties that log in with it. */
  String propertiesOf(Method method) throws IOException, JOSEException {
    String ofMethod =
        switch (method) {
          case TOKEN -> "latchkey.vault.token=" + server.token(policy);
          case CUBBYHOLE ->
              "latchkey.vault.token="
                  + server.wrap("5m", "auth/token/create", Map.of("policies", List.of(policy)));
          case APPROLE -> appRole(enable("approle"));
          case USERPASS -> userpass(enable("userpass"));
          case JWT -> jwt(enable("jwt"));
          case KUBERNETES -> kubernetes(enable("kubernetes"));
          case CERT -> certificate(enable("cert"));
        };
    return """
        latchkey.vault.uri=https://localhost:%d
        latchkey.vault.ssl.bundle=vault
        spring.ssl.bundle.pem.vault.keystore.certificate=%2$scertificate
        spring.ssl.bundle.pem.vault.keystore.private-key=%2$sprivate_key
        spring.ssl.bundle.pem.vault.truststore.certificate=%2$sissuing_ca
        latchkey.vault.authentication=%3$s
        %4$s
        """
        .formatted(tlsPort, directory.toUri(), method, ofMethod);
  }

  private String enable(String type) {
    String path = server.newName(type);
    server.post("sys/auth/" + path, Map.of("type", type));
    return path;
  }

  private String appRole(String path) {
    String role = "auth/%s/role/shop".formatted(path);
    server.post(role, Map.of("token_policies", policy));
    return """
        latchkey.vault.app-role.app-role-path=%s
        latchkey.vault.app-role.role-id=%s
        latchkey.vault.app-role.secret-id=%s
        """
        .formatted(
            path,
            server.get(role + "/role-id").at("/data/role_id").stringValue(),
            server.post(role + "/secret-id", Map.of()).at("/data/secret_id").stringValue());
  }

  private String userpass(String path) {
    server.post(
        "auth/%s/users/shop".formatted(path), Map.of("password", "open", "token_policies", policy));
    return """
        latchkey.vault.userpass.userpass-path=%s
        latchkey.vault.userpass.username=shop
        latchkey.vault.userpass.password=open
        """
        .formatted(path);
  }

  private String jwt(String path) throws IOException, JOSEException {
    byte[] key =
        PemContent.load(directory.resolve("certificate"))
            .getCertificates()
            .get(0)
            .getPublicKey()
            .getEncoded();
    server.post(
        "auth/%s/config".formatted(path),
        Map.of(
            "jwt_validation_pubkeys",
            "-----BEGIN PUBLIC KEY-----\n%s\n-----END PUBLIC KEY-----"
                .formatted(Base64.getEncoder().encodeToString(key))));
    server.post(
        "auth/%s/role/shop".formatted(path),
        Map.of(
            "role_type", "jwt",
            "user_claim", "sub",
            "bound_audiences", "vault",
            "token_policies", policy));
    return """
        latchkey.vault.jwt.jwt-path=%s
        latchkey.vault.jwt.role=shop
        latchkey.vault.jwt.token-file=%s
        """
        .formatted(path, serviceAccountToken());
  }

  private String kubernetes(String path) throws IOException, JOSEException {
    server.post(
        "auth/%s/config".formatted(path),
        Map.of(
            "kubernetes_host",
            "http://127.0.0.1:" + kubernetes.getAddress().getPort(),
            "disable_local_ca_jwt",
            true,
            "token_reviewer_jwt",
            Files.readString(serviceAccountToken()),
            "kubernetes_ca_cert",
            Files.readString(directory.resolve("issuing_ca"))));
    server.post(
        "auth/%s/role/shop".formatted(path),
        Map.of(
            "bound_service_account_names", "shop",
            "bound_service_account_namespaces", "shops",
            "token_policies", policy));
    return """
        latchkey.vault.kubernetes.kubernetes-path=%s
        latchkey.vault.kubernetes.role=shop
        latchkey.vault.kubernetes.service-account-token-file=%s
        """
        .formatted(path, serviceAccountToken());
  }

  private String certificate(String path) throws IOException {
    server.post(
        "auth/%s/certs/shop".formatted(path),
        Map.of(
            "certificate",
            Files.readString(directory.resolve("issuing_ca")),
            "token_policies",
            policy));
    return "latchkey.vault.cert.cert-path=" + path;
  }

  private Path serviceAccountToken() throws IOException, JOSEException {
    Map<String, Object> account =
        Map.of("namespace", "shops", "serviceaccount", Map.of("name", "shop", "uid", "u-1"));
    long expiry = Instant.now().plusSeconds(600).getEpochSecond();
    JWSObject token =
        new JWSObject(
            new JWSHeader(JWSAlgorithm.RS256),
            new Payload(
                Map.of(
                    "sub", ACCOUNT,
                    "aud", List.of("vault"),
                    "nbf", expiry - 900,
                    "exp", expiry,
                    "kubernetes.io", account)));
    PrivateKey key = PemContent.load(directory.resolve("private_key")).getPrivateKey();
    token.sign(new RSASSASigner(Objects.requireNonNull(key)));
    return Files.writeString(directory.resolve("jwt"), token.serialize());
  }

  @Override
  public void close() {
    kubernetes.stop(0);
    server.close();
  }
}
