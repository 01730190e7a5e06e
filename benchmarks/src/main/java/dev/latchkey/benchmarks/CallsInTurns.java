package dev.latchkey.benchmarks;

import com.google.crypto.tink.internal.ConscryptUtil;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToDoubleFunction;

/**
 * Runs the variants of {@link CallBenchmark} in short turns, and prints the medians of their ratios
 * to Tink. JMH runs them one after another, so that a machine whose speed drifts hides differences
 * of a percent. The arguments are the numbers of threads (default: 1) and of rounds (default: 300).
 */
public final class CallsInTurns {

  private static final List<String> VARIANTS = List.of("tink", "injected", "rotating");
  private static final long TURN_NANOS = 5_000_000;
  private static final int CALLS_PER_CLOCK_READ = 32;

  private final int threads;
  private final int rounds;
  private final ExecutorService executor;

  private CallsInTurns(int threads, int rounds) {
    this.threads = threads;
    this.rounds = rounds;
    this.executor = Executors.newFixedThreadPool(threads);
  }

  public static void main(String[] arguments) throws Exception {
    CallsInTurns turns =
        new CallsInTurns(
            arguments.length > 0 ? Integer.parseInt(arguments[0]) : 1,
            arguments.length > 1 ? Integer.parseInt(arguments[1]) : 300);
    // Tink takes its random nonces from Conscrypt if it can load it
    System.out.printf(
        "Threads: %d, Conscrypt: %s%n%n",
        turns.threads, ConscryptUtil.providerWithReflectionOrNull() == null ? "no" : "yes");
    System.out.println(
        "| Call | Time relative to Tink | The same, rotating | Calls/s |\n|---|---|---|---|");
    try {
      for (int size : List.of(16, 256, 4096, 65536)) {
        turns.measure(size);
      }
    } finally {
      turns.executor.shutdownNow();
    }
  }

  private void measure(int size) throws Exception {
    List<CallBenchmark> variants = new ArrayList<>();
    try {
      for (String through : VARIANTS) {
        CallBenchmark variant = new CallBenchmark();
        variant.size = size;
        variant.through = through;
        variants.add(variant);
        variant.setUp();
      }
      compare("encrypt, %d B".formatted(size), variants, CallBenchmark::encrypt);
      compare("decrypt, %d B".formatted(size), variants, CallBenchmark::decrypt);
    } finally {
      variants.forEach(CallBenchmark::tearDown);
    }
  }

  private void compare(String name, List<CallBenchmark> variants, Call call) throws Exception {
    double[][] rates = new double[rounds][variants.size()];
    for (int round = 0; round < 2 * rounds; round++) { // the second half replaces the warm-up
      for (int turn = 0; turn < variants.size(); turn++) {
        int variant = (round + turn) % variants.size();
        rates[round % rounds][variant] = rate(variants.get(variant), call);
      }
    }
    System.out.printf(
        Locale.ROOT,
        "| %s | %.3f | %.3f | %,.0f |%n",
        name,
        median(rates, each -> each[0] / each[1]),
        median(rates, each -> each[0] / each[2]),
        median(rates, each -> each[1] * 1e9));
  }

  private double median(double[][] rates, ToDoubleFunction<double[]> figure) {
    return Arrays.stream(rates).mapToDouble(figure).sorted().toArray()[rounds / 2];
  }

  /** Returns the calls per nanosecond of all threads in one turn. */
  private double rate(CallBenchmark variant, Call call) throws Exception {
    Callable<Double> turn =
        () -> {
          long start = System.nanoTime();
          long calls = 0;
          do {
            for (int i = 0; i < CALLS_PER_CLOCK_READ; i++) {
              calls += Math.min(1, call.on(variant).length); // uses the result
            }
          } while (System.nanoTime() - start < TURN_NANOS);
          return (double) calls / (System.nanoTime() - start);
        };
    double sum = 0;
    for (Future<Double> each : executor.invokeAll(Collections.nCopies(threads, turn))) {
      sum += each.get();
    }
    return sum;
  }

  private interface Call {
    byte[] on(CallBenchmark variant) throws GeneralSecurityException;
  }
}
