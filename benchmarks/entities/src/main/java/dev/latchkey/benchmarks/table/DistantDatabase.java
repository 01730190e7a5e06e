package dev.latchkey.benchmarks.table;

import dev.latchkey.internal.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Makes a local PostgreSQL seem to be on a network: counts the round trips, and delays each. A
 * round trip begins whenever a client sends something after it has received something.
 */
final class DistantDatabase implements AutoCloseable {

  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("distant-database"));

  private final AtomicLong roundTrips = new AtomicLong();
  private final ServerSocket entrance;
  private final Duration latency;

  private DistantDatabase(ServerSocket entrance, Duration latency) {
    this.entrance = entrance;
    this.latency = latency;
  }

  static DistantDatabase before(int port, Duration latency) throws IOException {
    DistantDatabase distant =
        new DistantDatabase(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()), latency);
    distant.threads.execute(() -> distant.accept(port));
    return distant;
  }

  String url() {
    return "jdbc:postgresql://localhost:%d/postgres?user=postgres"
        .formatted(entrance.getLocalPort());
  }

  long roundTrips() {
    return roundTrips.get();
  }

  private void accept(int port) {
    try (entrance) {
      while (true) {
        Socket client = entrance.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
        AtomicBoolean isAnswered = new AtomicBoolean(true);
        threads.execute(() -> copy(client, server, () -> request(isAnswered)));
        threads.execute(() -> copy(server, client, () -> isAnswered.set(true)));
      }
    } catch (IOException ex) {
      // closed; or the server is gone, which its client reports
    }
  }

  private void request(AtomicBoolean isAnswered) {
    if (isAnswered.getAndSet(false)) {
      roundTrips.incrementAndGet();
      LockSupport.parkNanos(latency.toNanos());
    }
  }

  private static void copy(Socket from, Socket to, Runnable beforeSending) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[256 * 1024];
      for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
        beforeSending.run();
        to.getOutputStream().write(buffer, 0, length);
      }
    } catch (IOException ex) {
      // the other side has closed the connection
    }
  }

  @Override
  public void close() throws IOException {
    entrance.close();
    threads.shutdownNow();
  }
}
