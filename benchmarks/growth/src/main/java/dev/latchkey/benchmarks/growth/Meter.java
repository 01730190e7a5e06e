package dev.latchkey.benchmarks.growth;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import dev.latchkey.benchmarks.growth.Case.Kind;
import dev.latchkey.benchmarks.growth.Case.Work;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * Runs the sizes of a case in turns. It measures the whole process, since a startup and the command
 * work on threads that end before they can be asked.
 */
final class Meter {

  static final String HEADING =
      """
      | Case | Size | Milliseconds | Ratio of times | Its range | Ratio of bytes |
      |---|---|---|---|---|---|""";

  /** The clock of a process advances in steps of 10 ms. */
  private static final Duration TURN = Duration.ofMillis(100);

  private static final OperatingSystemMXBean SYSTEM =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  private record Cost(double nanos, double bytes) {}

  private record Round(Cost large, Cost usual, Cost ofOne) {}

  private Meter() {}

  /** Returns the row of a case, with the medians of some rounds after one to warm up. */
  static String measure(Case measured, int rounds) throws Exception {
    Work large = measured.work().at(measured.largeSize());
    Work usual = measured.baseline().at(measured.size());
    Work ofOne = measured.kind() == Kind.GROWING ? measured.baseline().at(1) : null;
    List<Round> all = new ArrayList<>();
    for (int round = 0; round <= rounds; round++) {
      all.add(new Round(cost(large), cost(usual), ofOne == null ? new Cost(0, 0) : cost(ofOne)));
    }
    List<Round> warm = all.subList(1, all.size());
    // other processes only add to a time, and an error in this one would distort every ratio
    double fixed = sorted(warm, it -> it.ofOne.nanos)[0];
    double[] times = sorted(warm, it -> measured.ratio(it.large.nanos, it.usual.nanos, fixed));
    double[] bytes =
        sorted(warm, it -> measured.ratio(it.large.bytes, it.usual.bytes, it.ofOne.bytes));
    return String.format(
        Locale.ROOT,
        "| `%s` | %,d %s | %s and %s | %s | %s to %s | %s |",
        measured.name(),
        measured.size(),
        measured.unit(),
        millis(sorted(warm, it -> it.usual.nanos)[rounds / 2]),
        millis(sorted(warm, it -> it.large.nanos)[rounds / 2]),
        text(times[rounds / 2]),
        text(times[0]),
        text(times[rounds - 1]),
        text(bytes[rounds / 2]));
  }

  private static String text(double ratio) {
    return Double.isNaN(ratio) ? "unknown" : String.format(Locale.ROOT, "%.1f", ratio);
  }

  private static Cost cost(Work work) throws Exception {
    long bytes = allocated();
    long start = nextTick();
    long spent;
    int runs = 0;
    do {
      work.run();
      runs++;
      spent = SYSTEM.getProcessCpuTime() - start;
    } while (spent < TURN.toNanos());
    return new Cost((double) spent / runs, (double) (allocated() - bytes) / runs);
  }

  private static long nextTick() {
    long last = SYSTEM.getProcessCpuTime();
    long now = last;
    while (now == last) {
      now = SYSTEM.getProcessCpuTime();
    }
    return now;
  }

  private static long allocated() {
    return ManagementFactory.getPlatformMXBean(ThreadMXBean.class).getTotalThreadAllocatedBytes();
  }

  private static double[] sorted(List<Round> rounds, ToDoubleFunction<Round> figure) {
    double[] figures = rounds.stream().mapToDouble(figure).toArray();
    Arrays.sort(figures);
    return figures;
  }

  private static String millis(double nanos) {
    return String.format(
        Locale.ROOT, nanos < 1e6 ? "%.2f" : nanos < 1e7 ? "%.1f" : "%,.0f", nanos / 1e6);
  }
}
