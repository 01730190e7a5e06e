package dev.latchkey.test;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.test.internal.process.JavaProcess;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BaoServerIntegrationTests {

  @Test
  void servesSecretsAsSoonAsItIsStarted() {
    BaoServer server = BaoServer.shared();

    server.post("secret/data/harness", Map.of("data", Map.of("field", "value")));

    assertThat(server.get("secret/data/harness").at("/data/data/field").stringValue())
        .isEqualTo("value");
    assertThat(BaoServer.shared()).isSameAs(server);
  }

  @Test
  void makesTokensThatHoldOnlyTheirPolicies() {
    BaoServer server = BaoServer.shared();
    String mount = server.mountKv(2);
    String other = server.mountKv(1);
    String token =
        server.token(server.policy("path \"%s/*\" { capabilities = [\"read\"] }".formatted(mount)));

    assertThat(server.exchange(token, "GET", mount + "/data/x", null).statusCode()).isEqualTo(404);
    assertThat(server.exchange(token, "GET", other + "/x", null).statusCode()).isEqualTo(403);
  }

  @Test
  void answersNothingWhileSealed() {
    try (BaoServer server = BaoServer.start()) {
      server.seal();
      assertThat(server.exchange(server.rootToken(), "GET", "secret/data/x", null).statusCode())
          .isEqualTo(503);

      server.unseal();
      assertThat(server.exchange(server.rootToken(), "GET", "secret/data/x", null).statusCode())
          .isEqualTo(404);
    }
  }

  @Test
  @Tag("thorough")
  void answersNothingFromTheMomentItIsPaused() throws Exception {
    byte[] request = "GET /v1/sys/health HTTP/1.0\r\n\r\n".getBytes(US_ASCII);
    AtomicBoolean done = new AtomicBoolean();
    try (BaoServer server = BaoServer.start()) {
      occupyProcessorsUntil(done); // a signal takes effect late only on a busy machine
      for (int round = 0; round < 150; round++) {
        try (Socket client =
            new Socket(InetAddress.getByName(server.uri().getHost()), server.uri().getPort())) {
          server.pause();
          client.getOutputStream().write(request);
          client.setSoTimeout(20);
          assertThatThrownBy(client.getInputStream()::read)
              .isInstanceOf(SocketTimeoutException.class);

          server.resume();
          client.setSoTimeout(60_000);
          assertThat(client.getInputStream()).asString(US_ASCII).startsWith("HTTP/1.0 200");
        }
      }
    } finally {
      done.set(true);
    }
  }

  private static void occupyProcessorsUntil(AtomicBoolean done) {
    Runnable spin =
        () -> {
          while (!done.get()) {
            Thread.onSpinWait();
          }
        };
    for (int i = 0; i < 3 * Runtime.getRuntime().availableProcessors(); i++) {
      new Thread(spin).start();
    }
  }

  @Test
  void leavesNoProcessWhenClosed() throws Exception {
    BaoServer server = BaoServer.start();
    ProcessHandle process = ProcessHandle.of(server.pid()).orElseThrow();
    server.pause();

    server.close();

    process.onExit().get(10, TimeUnit.SECONDS);
    assertThatThrownBy(() -> server.get("secret/data/x")).isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void endsWithTheJvmThatStartedIt() throws Exception {
    Process jvm =
        JavaProcess.of(Orphan.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    ProcessHandle server =
        ProcessHandle.of(Long.parseLong(jvm.inputReader().readLine())).orElseThrow();
    assertThat(server.isAlive()).isTrue();

    jvm.destroyForcibly();

    server.onExit().get(10, TimeUnit.SECONDS);
  }

  @Test
  void findsBinariesOnThePathInItsOrder(@TempDir Path first, @TempDir Path second)
      throws Exception {
    Path vault = Files.createFile(first.resolve("vault"));
    assertThat(BaoBinary.onPath(first + ":" + second)).isEmpty();

    assertThat(vault.toFile().setExecutable(true)).isTrue();
    assertThat(BaoBinary.onPath(first + "::" + second)).contains(vault);

    Path bao = Files.createFile(second.resolve("bao"));
    assertThat(bao.toFile().setExecutable(true)).isTrue();
    assertThat(BaoBinary.onPath(first + ":" + second)).contains(bao);
  }

  static final class Orphan {
    public static void main(String[] args) throws Exception {
      System.out.println(BaoServer.start().pid());
      Thread.currentThread().join();
    }
  }
}
