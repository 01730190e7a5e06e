package dev.latchkey.soak;

import dev.latchkey.soak.shop.Census;
import dev.latchkey.soak.shop.Request.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Whether what one process holds stays flat. The first quarter of the samples is its warm-up. Pools
 * and buffers come and go, whereas a leak raises the minimum: that of the last quarter is compared
 * with that of the second.
 */
final class Footprint {

  /** Room for the keys that each rotation adds, and for classes that only a rare fault loads. */
  private static final long HEAP_KILOBYTES = 2048;

  /** Idle threads and connections of the last fault may remain throughout a quarter. */
  private static final long THREADS = 5;

  private static final long FILES = 10;

  private final Jvm jvm;
  private final Report report;
  private final Log log = Log.named("census");
  private final List<Census> samples = new ArrayList<>();

  Footprint(Jvm jvm, Report report) {
    this.jvm = jvm;
    this.report = report;
  }

  void sample() {
    Census census = jvm.ask(Command.CENSUS, Census.class);
    samples.add(census);
    report.note(
        "  heap %s KB, %s threads, %s files"
            .formatted(census.heap() / 1024, census.threads().size(), census.files()));
    log.add(
        "Sample %s%n%s%n%s"
            .formatted(samples.size(), census.threads(), String.join("\n", census.histogram())));
  }

  void conclude() {
    compare("Heap in KB", census -> census.heap() / 1024, HEAP_KILOBYTES);
    compare("Threads", census -> census.threads().size(), THREADS);
    compare("Open files", Census::files, FILES);
  }

  private void compare(String what, ToLongFunction<Census> figure, long allowed) {
    long early = minimum(1, figure);
    long late = minimum(3, figure);
    String change = "%s: %s in the second quarter, %s in the last".formatted(what, early, late);
    report.note(change);
    if (late - early > allowed) {
      report.violation(
          "%s grew by more than %s".formatted(what, allowed), change + "; see " + log.file());
    }
  }

  private long minimum(int quarter, ToLongFunction<Census> figure) {
    return samples
        .subList(samples.size() * quarter / 4, samples.size() * (quarter + 1) / 4)
        .stream()
        .mapToLong(figure)
        .min()
        .orElseThrow();
  }
}
