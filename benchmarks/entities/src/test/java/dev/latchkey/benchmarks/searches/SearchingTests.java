package dev.latchkey.benchmarks.searches;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The benchmark runs to its end. The numbers are meaningless. */
@Tag("thorough")
@ExtendWith(OutputCaptureExtension.class)
class SearchingTests {

  @Test
  void measuresASearchWithThreeKeys(CapturedOutput output) throws Exception {
    Searching.main(new String[] {"1200", "10"});

    assertThat(output.getOut())
        .containsPattern("findByEmail with 3 index keys: .* by hand \\d")
        .containsPattern("ratio to Hibernate alone \\d");
  }
}
