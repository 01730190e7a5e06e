package dev.latchkey.benchmarks;

import java.util.Collection;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Runs the benchmarks of calls, and prints each result with its ratio to the first one of its kind:
 * to Tink, or to a keyset with one key. Accepts JMH options.
 */
public final class Calls {

  private Calls() {}

  public static void main(String[] arguments) throws CommandLineOptionException, RunnerException {
    Collection<RunResult> results =
        new Runner(
                new OptionsBuilder()
                    .parent(new CommandLineOptions(arguments))
                    .addProfiler(GCProfiler.class)
                    .build())
            .run();
    System.out.println(
        "\n| | op/s, or 99th percentile in ns | relative time | B/op |\n|---|---|---|---|");
    for (RunResult each : results) {
      double first =
          results.stream()
              .filter(other -> kind(other).equals(kind(each)))
              .mapToDouble(Calls::time)
              .findFirst()
              .orElseThrow();
      System.out.printf(
          "| %s %s | %,.0f | %.3f | %.1f |%n",
          kind(each), compared(each), figure(each), time(each) / first, allocated(each));
    }
  }

  private static String kind(RunResult result) {
    BenchmarkParams parameters = result.getParams();
    String name = parameters.getBenchmark();
    return "%s, %s%d thread(s), %s"
        .formatted(
            name.substring(name.lastIndexOf('.') + 1),
            parameters.getParam("size") == null ? "" : parameters.getParam("size") + " B, ",
            parameters.getThreads(),
            parameters.getMode().shortLabel());
  }

  private static String compared(RunResult result) {
    String through = result.getParams().getParam("through");
    return through != null ? through : result.getParams().getParam("keys") + " key(s)";
  }

  private static double time(RunResult result) {
    return result.getParams().getMode() == Mode.Throughput ? 1 / figure(result) : figure(result);
  }

  private static double figure(RunResult result) {
    return result.getParams().getMode() == Mode.SampleTime
        ? result.getPrimaryResult().getStatistics().getPercentile(99) * 1e9
        : result.getPrimaryResult().getStatistics().getPercentile(50);
  }

  @SuppressWarnings("rawtypes") // JMH declares its results so
  private static double allocated(RunResult result) {
    return result.getSecondaryResults().entrySet().stream()
        .filter(each -> each.getKey().endsWith("gc.alloc.rate.norm"))
        .mapToDouble(each -> ((Result<?>) each.getValue()).getScore())
        .findFirst()
        .orElse(Double.NaN);
  }
}
