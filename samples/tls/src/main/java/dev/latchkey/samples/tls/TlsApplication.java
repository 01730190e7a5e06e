package dev.latchkey.samples.tls;

import jakarta.servlet.http.HttpServletRequest;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.restclient.autoconfigure.RestClientSsl;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/**
 * Serves HTTPS, and calls itself with a client certificate. In production, it calls another
 * application.
 */
@SpringBootApplication
@RestController
public class TlsApplication {

  private final RestClient client;

  TlsApplication(RestClient.Builder builder, RestClientSsl ssl) {
    this.client = builder.apply(ssl.fromBundle("client")).build();
  }

  public static void main(String[] args) {
    SpringApplication.run(TlsApplication.class, args);
  }

  /**
   * Says who calls. A trusted certificate authenticates: the application decides what it may do.
   */
  @GetMapping("/")
  String caller(HttpServletRequest request) {
    return request.getAttribute("jakarta.servlet.request.X509Certificate")
            instanceof X509Certificate[] chain
        ? "Hello %s, with certificate %x\n"
            .formatted(chain[0].getSubjectX500Principal(), chain[0].getSerialNumber())
        : "Hello, without a client certificate\n";
  }

  @GetMapping("/call")
  @Nullable String call(HttpServletRequest request) {
    return client
        .get()
        .uri("https://localhost:{port}/", request.getLocalPort())
        .retrieve()
        .body(String.class);
  }
}
