package dev.latchkey.proof.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.test.BaoServer;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.regex.Pattern;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServer;

/**
 * A proxy through which days can pass for a real server. It uses Tomcat, because the JDK's server
 * overwrites the header {@code Date}.
 */
final class LaterVault implements AutoCloseable {

  private static final Pattern TIME = Pattern.compile("(?<=_time\":\")\\d{4}-[^\"]+");

  final BaoServer server = BaoServer.start();

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final WebServer proxy;
  private volatile Instant jumpedAt = Instant.MAX;
  private volatile Duration ahead = Duration.ZERO;

  LaterVault() {
    TomcatServletWebServerFactory tomcat = new TomcatServletWebServerFactory(0);
    tomcat.setAddress(InetAddress.getLoopbackAddress());
    proxy = tomcat.getWebServer(it -> it.addServlet("proxy", new Forwarder()).addMapping("/*"));
    proxy.start();
  }

  String address() {
    return "http://127.0.0.1:" + proxy.getPort();
  }

  /** Moves the clock forward, once. What the server has stored before keeps its time. */
  void jump(Duration time) {
    ahead = time;
    jumpedAt = Instant.now();
  }

  private Instant shown(Instant real) {
    return real.isAfter(jumpedAt) ? real.plus(ahead) : real;
  }

  @Override
  public void close() {
    try (server) {
      proxy.stop();
      proxy.destroy();
    }
  }

  @SuppressWarnings("serial") // it is never serialized
  private final class Forwarder extends HttpServlet {

    @Override
    protected void service(HttpServletRequest in, HttpServletResponse out) throws IOException {
      String query = in.getQueryString() == null ? "" : "?" + in.getQueryString();
      HttpRequest.Builder request =
          HttpRequest.newBuilder(server.uri().resolve(in.getRequestURI() + query))
              .method(
                  in.getMethod(),
                  HttpRequest.BodyPublishers.ofByteArray(in.getInputStream().readAllBytes()));
      Collections.list(in.getHeaderNames()).stream()
          .filter(name -> name.matches("(?i)x-.*|content-type"))
          .forEach(name -> request.header(name, in.getHeader(name)));
      HttpResponse<String> response =
          client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
      out.setStatus(response.statusCode());
      out.setContentType("application/json");
      out.setDateHeader("Date", shown(Instant.now()).toEpochMilli());
      String body =
          TIME.matcher(response.body())
              .replaceAll(it -> shown(OffsetDateTime.parse(it.group()).toInstant()).toString());
      out.getOutputStream().write(body.getBytes(UTF_8));
    }
  }
}
