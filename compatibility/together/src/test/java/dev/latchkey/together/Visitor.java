package dev.latchkey.together;

import java.net.http.HttpClient;
import java.time.Instant;
import java.util.Objects;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.web.client.RestClient;

/** A user of the shop, who trusts the issuer of its certificate and has one of its tokens. */
record Visitor(RestClient http) {

  static Visitor of(ApplicationContext shop, String name) {
    JwtClaimsSet claims =
        JwtClaimsSet.builder().subject(name).expiresAt(Instant.now().plusSeconds(600)).build();
    String token =
        shop.getBean(JwtEncoder.class).encode(JwtEncoderParameters.from(claims)).getTokenValue();
    HttpClient tls =
        HttpClient.newBuilder()
            .sslContext(shop.getBean(SslBundles.class).getBundle("web").createSslContext())
            .build();
    return new Visitor(
        RestClient.builder()
            .requestFactory(new JdkClientHttpRequestFactory(tls))
            .baseUrl("https://localhost:" + shop.getEnvironment().getProperty("local.server.port"))
            .defaultHeaders(headers -> headers.setBearerAuth(token))
            .build());
  }

  String get(String path) {
    return Objects.requireNonNull(http.get().uri(path).retrieve().body(String.class));
  }

  void put(String path, String text) {
    http.put().uri(path).contentType(MediaType.TEXT_PLAIN).body(text).retrieve().toBodilessEntity();
  }
}
