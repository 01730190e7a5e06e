package dev.latchkey.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.compatibility.Twin.Jasypt;
import dev.latchkey.compatibility.Twin.Secrets;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** A secret of one line keeps its final line break, and the log names the secret once. */
@ExtendWith(OutputCaptureExtension.class)
final class LineBreakWarningTests {

  @Test
  void warnsOfLookupsImportsAndRotatingSecrets(@TempDir Path directory, CapturedOutput output) {
    Twin twin =
        new Twin(directory, Secrets.REFERENCES, Jasypt.ABSENT)
            .secret("app.unix", "canary\n")
            .secret("app.windows", "canary\r\n")
            .secret("app.plain", "canary")
            .secret("app.pem", "canary\ncanary\n")
            .imported("key", "canary\n")
            .lines("latchkey.secrets.db.reference=vault@secret/db", "latchkey.lookups.follow=true");
    twin.store.with("secret/app", "unused", "canary\n").with("secret/db", "password", "canary\n");
    twin.store.with("secret/late", "key", "canary\n");

    try (ConfigurableApplicationContext context = twin.start(Application.class)) {
      RotatingSecrets rotating = context.getBean(RotatingSecrets.class);
      assertThat(context.getEnvironment().getProperty("app.windows")).isEqualTo("canary\r\n");
      assertThat(context.getEnvironment().getProperty("vault@secret/late#key")).endsWith("\n");
      assertThat(rotating.get("db").current().get("password")).isEqualTo("canary\n");
      twin.store.with("secret/db", "username", "canary\n");
      rotating.rotate("db");
      assertThat(rotating.problems()).isEmpty();
    }

    assertThat(warned(output))
        .containsExactlyInAnyOrder(
            "app#APP_UNIX",
            "app#APP_WINDOWS",
            "imported#key",
            "late#key",
            "db#password",
            "db#username");
    assertThat(output)
        .contains("only if the secret is rejected, and never from a key that has encrypted or sign")
        .doesNotContain("canary");
  }

  private static Stream<String> warned(CapturedOutput output) {
    return output
        .getAll()
        .lines()
        .filter(line -> line.contains("WARN") && line.contains("ends with a line break"))
        .map(line -> line.replaceFirst(".*Secret vault@secret/(\\S+) .*", "$1"));
  }

  @EnableAutoConfiguration
  static class Application {}
}
