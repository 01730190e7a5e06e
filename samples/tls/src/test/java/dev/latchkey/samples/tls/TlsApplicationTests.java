package dev.latchkey.samples.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.actuate.RotatingCertificates;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

class TlsApplicationTests {

  @Test
  void callsItselfWithACertificateThatIsRenewed(@TempDir Path directory) {
    try (ConfigurableApplicationContext context =
        SpringApplication.run(
            TlsApplication.class,
            "--server.port=0",
            "--latchkey.certificates.client.ttl=1h",
            "--latchkey.certificates.web.ttl=1h",
            "--latchkey.store.file.directory=" + directory.resolve("store"),
            "--latchkey.store.file.key=" + directory.resolve("key"))) {
      RestClient curl = trusting(directory.resolve("store/development-ca.pem"), context);
      String first = curl.get().uri("/call").retrieve().body(String.class);

      context.getBean(RotatingCertificates.class).rotate("client");

      assertThat(curl.get().uri("/call").retrieve().body(String.class))
          .startsWith("Hello CN=billing.example.org, with certificate")
          .isNotEqualTo(first);
      assertThat(curl.get().uri("/").retrieve().body(String.class))
          .contains("without a client certificate");
      assertThat(curl.get().uri("/actuator/rotation/web").retrieve().body(String.class))
          .contains("the development CA");
    }
  }

  private static RestClient trusting(Path ca, ConfigurableApplicationContext server) {
    SslBundle bundle =
        SslBundle.of(
            new PemSslStoreBundle(null, PemSslStoreDetails.forCertificate(ca.toUri().toString())));
    return RestClient.builder()
        .requestFactory(
            ClientHttpRequestFactoryBuilder.jdk().build(HttpClientSettings.ofSslBundle(bundle)))
        .baseUrl("https://localhost:" + server.getEnvironment().getProperty("local.server.port"))
        .build();
  }
}
