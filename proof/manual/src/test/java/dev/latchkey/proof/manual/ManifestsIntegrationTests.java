package dev.latchkey.proof.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.process.Python;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validates the manifests of the manual against the schema of Kubernetes. */
@Tag("thorough")
final class ManifestsIntegrationTests {

  private static final String VALIDATE =
      """
      import sys, yaml, kubernetes_validate
      for each in yaml.safe_load_all(sys.stdin):
          kubernetes_validate.validate(each, "1.34", strict=True)
      print("all are valid")
      """;

  @TempDir Path directory;

  @Test
  void acceptsEachManifestButNoMistypedField() throws Exception {
    String manifests =
        Stream.of("start", "secrets", "stores", "operate", "reference")
            .flatMap(Page::in)
            .flatMap(page -> page.blocks().stream())
            .map(Page.Block::text)
            .filter(text -> text.lines().anyMatch(it -> it.startsWith("apiVersion:")))
            .collect(Collectors.joining("---\n"));

    assertThat(manifests).contains("kind: CronJob", "kind: Job", "kind: Deployment");
    assertThat(validate(manifests)).contains("all are valid");
    assertThat(validate(manifests.replace("fsGroup", "fsgroup")))
        .contains("fsgroup")
        .doesNotContain("all are valid");
  }

  private String validate(String manifests) throws Exception {
    Process python =
        Python.with(
                Python.install("kubernetes-validate", "kubernetes-validate==1.37.0"),
                "-c",
                VALIDATE)
            .redirectInput(Files.writeString(directory.resolve("all.yaml"), manifests).toFile())
            .redirectErrorStream(true)
            .start();
    return new String(python.getInputStream().readAllBytes(), UTF_8);
  }
}
