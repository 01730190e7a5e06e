package dev.latchkey.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.util.ReflectionTestUtils;

@ExtendWith(OutputCaptureExtension.class)
class AuditMojoTests {

  @Test
  void passesItsParametersToTheCommand(@TempDir Path project, CapturedOutput output)
      throws IOException, MojoFailureException {
    Files.writeString(project.resolve("a.properties"), "a.password=changeme");
    Files.writeString(project.resolve("dump.sql"), " ".repeat(6 << 20));
    AuditMojo goal = new AuditMojo();
    ReflectionTestUtils.setField(goal, "directory", project.toFile());
    ReflectionTestUtils.setField(goal, "failOnSkipped", true);
    ReflectionTestUtils.setField(goal, "showExamples", true);

    assertThatExceptionOfType(MojoFailureException.class).isThrownBy(goal::execute);
    assertThat(output.getOut()).contains("a.properties:1  a.password");

    ReflectionTestUtils.setField(goal, "excludes", List.of("*.sql"));
    goal.execute();
    assertThat(output.getOut()).contains("Not read: dump.sql.");
  }
}
