package dev.latchkey.benchmarks.growth;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Each case does its work, which checks its own result. */
class GrowthIntegrationTests {

  @TestFactory
  Stream<DynamicTest> doesTheWorkOfEachCaseTwice() throws IOException {
    Applications applications = new Applications();
    return Growth.SUBJECTS.stream()
        .flatMap(subject -> subject.apply(applications).stream())
        .map(each -> DynamicTest.dynamicTest(each.name(), () -> runTwice(each)))
        .onClose(applications::close);
  }

  private static void runTwice(Case measured) throws Exception {
    Case.Work work = measured.work().at(2);
    work.run();
    work.run();
    if (measured.kind() == Case.Kind.TWIN) {
      measured.baseline().at(2).run();
    }
  }

  @Test
  void printsARowWithRatios() throws Exception {
    Case hashing =
        Case.constant(
            "hash",
            1000,
            "bytes",
            size -> () -> Case.require("x".repeat(size).hashCode() != 1, size));

    assertThat(Meter.measure(hashing, 1))
        .matches("\\| `hash` \\| 1,000 bytes \\| .* and .* \\| \\d+\\.\\d \\| .*");
  }

  @Test
  void subtractsFixedCosts() {
    Case growing = Case.growing("any", 20, "items", size -> () -> {});

    assertThat(growing.ratio(1000 + 200, 1000 + 20, 1000 + 1)).isEqualTo(10);
    assertThat(growing.ratio(1000 + 200 * 200, 1000 + 20 * 20, 1000 + 1)).isGreaterThan(90);
  }

  @Test
  void hasNoRatioIfTheFixedCostHidesTheWork() {
    Case growing = Case.growing("any", 20, "items", size -> () -> {});

    assertThat(growing.ratio(1200, 1000, 1000)).isNaN();
    assertThat(growing.ratio(1200, 990, 1000)).isNaN();
  }
}
