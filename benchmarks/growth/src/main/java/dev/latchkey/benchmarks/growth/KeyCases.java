package dev.latchkey.benchmarks.growth;

import static dev.latchkey.benchmarks.growth.Applications.LATCHKEY;
import static dev.latchkey.benchmarks.growth.Applications.WEB;
import static dev.latchkey.benchmarks.growth.Applications.lines;
import static dev.latchkey.benchmarks.growth.Case.constant;
import static dev.latchkey.benchmarks.growth.Case.growing;
import static dev.latchkey.benchmarks.growth.Case.require;

import com.google.crypto.tink.Aead;
import dev.latchkey.benchmarks.growth.Case.Sized;
import dev.latchkey.benchmarks.growth.Case.Work;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.util.StringUtils;

/** Uses an application with many keysets, and one with many keys in each of three keysets. */
final class KeyCases {

  private static final String JSON = "application/json";
  private static final byte[] DATA = new byte[256];

  private static final String SERVICE =
      """
      latchkey.store.type=memory
      latchkey.keysets.tokens.template=JWT_HS256
      latchkey.security.jwt.keyset=tokens
      latchkey.keysets.published.template=JWT_ES256
      latchkey.keysets.published.jwks.path=/jwks.json
      latchkey.keysets.published.jwks.max-age=5m
      management.endpoints.web.exposure.include=health,prometheus,rotation
      management.endpoint.rotation.access=unrestricted
      management.endpoint.health.show-details=always
      """;

  private final Applications applications;
  private final Map<String, Service> services = new HashMap<>();

  /** A running application, with a ciphertext and a token of its oldest keys. */
  private static final class Service {
    final ConfigurableApplicationContext context;
    final String keyset;
    final Aead aead;
    final byte[] ciphertext;
    final String token;

    Service(ConfigurableApplicationContext context, String keyset) throws Exception {
      this.context = context;
      this.keyset = keyset;
      this.aead = context.getBean(keyset + "Aead", Aead.class);
      this.ciphertext = aead.encrypt(DATA, DATA);
      this.token = issue(context.getBean(JwtEncoder.class));
    }
  }

  private interface Services {
    Service of(int size) throws Exception;
  }

  KeyCases(Applications applications) {
    this.applications = applications;
  }

  List<Case> all() {
    List<Case> all = new ArrayList<>();
    all.add(growing("keysets-startup", 20, "keysets", this::start));
    all.addAll(of("keysets", "keysets, secrets and references", n -> service(n, 1)));
    Services rotated = n -> service(1, n);
    all.addAll(of("keys", "keys in each keyset", rotated));
    all.add(growing("keys-jwk-set", 20, "keys", n -> jwkSet(rotated.of(n), n)));
    return all;
  }

  private List<Case> of(String name, String unit, Services sized) {
    return List.of(
        constant(name + "-calls", 20, unit, n -> calls(sized.of(n))),
        constant(name + "-tokens", 20, unit, n -> tokens(sized.of(n))),
        growing(name + "-endpoint", 20, unit, request(sized, "rotation", JSON)),
        growing(name + "-page", 20, unit, request(sized, "rotation", "text/html")),
        growing(name + "-health", 20, unit, n -> health(sized.of(n))),
        growing(name + "-scrape", 20, unit, request(sized, "prometheus", "text/plain")));
  }

  private Work start(int size) throws Exception {
    Supplier<SpringApplicationBuilder> application =
        applications.configure(LATCHKEY, "latchkey.store.type=memory\n" + keysets(size));
    return () -> {
      try (ConfigurableApplicationContext context = application.get().run()) {
        require(context.getBeansOfType(Aead.class).size() == size, "a keyset is missing");
      }
    };
  }

  private static Work calls(Service service) {
    return () -> {
      for (int i = 0; i < 100; i++) {
        require(service.aead.encrypt(DATA, DATA).length > DATA.length, "nothing was encrypted");
        require(Arrays.equals(service.aead.decrypt(service.ciphertext, DATA), DATA), "other data");
      }
    };
  }

  private static Work tokens(Service service) {
    JwtEncoder encoder = service.context.getBean(JwtEncoder.class);
    JwtDecoder decoder = service.context.getBean(JwtDecoder.class);
    return () -> {
      for (String token : List.of(service.token, issue(encoder))) {
        require("alice".equals(decoder.decode(token).getSubject()), "another subject");
      }
    };
  }

  private Work jwkSet(Service service, int keys) {
    return () -> {
      String set = applications.get(service.context, "/jwks.json", "*/*");
      require(StringUtils.countOccurrencesOf(set, "\"kid\"") >= keys, set);
    };
  }

  private Work health(Service service) {
    return () -> {
      String health = applications.get(service.context, "/actuator/health", JSON);
      require(health.contains("\"latchkey\""), health);
    };
  }

  private Sized request(Services sized, String endpoint, String type) {
    return size -> {
      Service service = sized.of(size);
      return () -> {
        String body = applications.get(service.context, "/actuator/" + endpoint, type);
        require(body.contains(service.keyset), body);
      };
    };
  }

  private Service service(int keysets, int keys) throws Exception {
    String name = keysets + " keysets, " + keys + " keys";
    Service service = services.get(name);
    if (service == null) {
      String properties =
          SERVICE
              + keysets(keysets)
              + Secrets.mounted(applications.newDirectory(), keysets, 1)
              + Secrets.references(keysets, 1)
              + lines(keysets, i -> "latchkey.secrets.s%d.reference=dir@s%d".formatted(i, i));
      ConfigurableApplicationContext context =
          applications.shared(
              name, () -> applications.configure(WEB + "|" + LATCHKEY, properties).get().run());
      service = new Service(context, "orders" + (keysets - 1));
      for (int made = 1; made < keys; made++) {
        for (String keyset : List.of(service.keyset, "tokens", "published")) {
          applications.post(
              context, "/actuator/rotation/" + keyset, "{\"action\":\"rotate\",\"force\":true}");
        }
      }
      services.put(name, service);
    }
    return service;
  }

  static String keysets(int size) {
    return lines(size, i -> "latchkey.keysets.orders%d.template=AES256_GCM".formatted(i));
  }

  private static String issue(JwtEncoder encoder) {
    JwtClaimsSet claims =
        JwtClaimsSet.builder()
            .subject("alice")
            .expiresAt(Instant.now().plus(Duration.ofMinutes(30)))
            .build();
    return encoder.encode(JwtEncoderParameters.from(claims)).getTokenValue();
  }
}
