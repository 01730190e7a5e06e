package dev.latchkey.autoconfigure.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.web.filter.OncePerRequestFilter;

/** Refuses a large request to the rotation endpoint, which Spring MVC would read into memory. */
final class RequestLimitFilter extends OncePerRequestFilter {

  private static final int MAX_BYTES = 64 * 1024;

  private static final String REFUSAL =
      "{\"error\":\"The request is larger than 64 KiB\","
          + "\"fix\":\"Send one action, such as {\\\"action\\\": \\\"rotate\\\"}.\"}";

  private final Supplier<@Nullable String> endpointPath;

  /**
   * @param endpointPath the path of the endpoint within its servlet; null if it is not exposed
   */
  RequestLimitFilter(Supplier<@Nullable String> endpointPath) {
    this.endpointPath = endpointPath;
  }

  @Override
  protected boolean shouldNotFilter(HttpServletRequest request) {
    String endpoint = endpointPath.get();
    String withinServlet = Objects.requireNonNullElse(request.getPathInfo(), "");
    return endpoint == null
        || !(isAt(endpoint, withinServlet)
            || isAt(endpoint, request.getServletPath() + withinServlet));
  }

  private static boolean isAt(String endpoint, String path) {
    return path.equals(endpoint) || path.startsWith(endpoint + "/");
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    long length = request.getContentLengthLong();
    if (length > MAX_BYTES) {
      refuse(response);
    } else if (length >= 0) {
      chain.doFilter(request, response);
    } else {
      byte[] body = request.getInputStream().readNBytes(MAX_BYTES + 1);
      if (body.length > MAX_BYTES) {
        refuse(response);
      } else {
        chain.doFilter(new Buffered(request, body), response);
      }
    }
  }

  private static void refuse(HttpServletResponse response) throws IOException {
    response.setStatus(HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE);
    response.setContentType("application/json");
    response.getOutputStream().write(REFUSAL.getBytes(UTF_8));
  }

  /** A request of unknown length, whose body has been read. */
  private static final class Buffered extends HttpServletRequestWrapper {

    private final ByteArrayInputStream body;

    private Buffered(HttpServletRequest request, byte[] body) {
      super(request);
      this.body = new ByteArrayInputStream(body);
    }

    @Override
    public ServletInputStream getInputStream() {
      return new ServletInputStream() {
        @Override
        public int read() {
          return body.read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
          return body.read(bytes, offset, length);
        }

        @Override
        public boolean isFinished() {
          return body.available() == 0;
        }

        @Override
        public boolean isReady() {
          return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
          throw new IllegalStateException("Endpoints do not read asynchronously");
        }
      };
    }
  }
}
