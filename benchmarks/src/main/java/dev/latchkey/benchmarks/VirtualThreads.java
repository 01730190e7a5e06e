package dev.latchkey.benchmarks;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.internal.ConscryptUtil;
import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToDoubleFunction;

/**
 * Measures the first encryption on a new virtual thread, for which Tink creates a cipher and a
 * source of random bytes. If Conscrypt is on the class path, it measures before and after
 * registering that provider. The argument is the number of rounds (default: 50).
 */
public final class VirtualThreads {

  private static final int THREADS_PER_TURN = 500;
  private static final int LATER_CALLS = 8;
  private static final byte[] PLAINTEXT = new byte[256];
  private static final byte[] ASSOCIATED_DATA = new byte[8];

  /** The nanoseconds of a thread's first call, and of each of its later calls. */
  private record Cost(double first, double later) {}

  private record Round(Cost tink, Cost injected) {}

  private VirtualThreads() {}

  public static void main(String[] arguments) throws Exception {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 50;
    System.out.println(
        """
        | Conscrypt | First call, µs | Relative to a later call | Relative to Tink's first call |
        |---|---|---|---|""");
    Provider conscrypt = ConscryptUtil.providerWithReflectionOrNull();
    if (conscrypt == null) {
      measure("Absent", rounds);
    } else {
      measure("On the class path", rounds);
      Security.addProvider(conscrypt);
      measure("Registered", rounds);
    }
  }

  private static void measure(String name, int rounds) throws Exception {
    List<Round> all = new ArrayList<>();
    try (Keyset keyset = new Keyset()) {
      Aead tink = Keyset.ofTink();
      for (int round = 0; round < 2 * rounds; round++) {
        all.add(new Round(turn(tink), turn(keyset.injected())));
      }
    }
    List<Round> warm = all.subList(rounds, all.size());
    System.out.printf(
        "| %s | %s | %s | %s |%n",
        name,
        median(warm, it -> it.injected.first / 1000),
        median(warm, it -> it.injected.first / it.injected.later),
        median(warm, it -> it.injected.first / it.tink.first));
  }

  /** Returns the mean costs of some threads, which run one after another. */
  private static Cost turn(Aead aead) throws Exception {
    double first = 0;
    double later = 0;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < THREADS_PER_TURN; i++) {
        Cost cost = threads.submit(() -> new Cost(nanos(aead, 1), nanos(aead, LATER_CALLS))).get();
        first += cost.first;
        later += cost.later;
      }
    }
    return new Cost(first / THREADS_PER_TURN, later / THREADS_PER_TURN);
  }

  private static double nanos(Aead aead, int calls) throws GeneralSecurityException {
    long start = System.nanoTime();
    for (int i = 0; i < calls; i++) {
      var _ = aead.encrypt(PLAINTEXT, ASSOCIATED_DATA);
    }
    return (double) (System.nanoTime() - start) / calls;
  }

  private static String median(List<Round> rounds, ToDoubleFunction<Round> figure) {
    double[] sorted = rounds.stream().mapToDouble(figure).sorted().toArray();
    return String.format(
        Locale.ROOT,
        "%.2f (%.2f to %.2f)",
        sorted[sorted.length / 2],
        sorted[0],
        sorted[sorted.length - 1]);
  }
}
