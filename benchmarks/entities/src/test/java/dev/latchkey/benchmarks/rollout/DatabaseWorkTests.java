package dev.latchkey.benchmarks.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The figures of this benchmark are counts, which do not depend on the machine. */
@Tag("thorough")
@ExtendWith(OutputCaptureExtension.class)
class DatabaseWorkTests {

  @Test
  void readsFewRowsInEachModeAndSendsThreeStatementsForARow(CapturedOutput output)
      throws IOException {
    // a run also sends almost 200 statements for the table as a whole, and their number varies
    DatabaseWork.main(new String[] {"4000"});

    assertThat(output.getOut().lines().filter(line -> line.contains("a search reads")))
        .hasSize(10)
        .allMatch(line -> line.matches(".* reads 1?\\d rows"));
    assertThat(output.getOut().lines().filter(line -> line.contains("The run sends")))
        .hasSize(2)
        .allMatch(line -> line.contains("sends 3.0"));
  }
}
