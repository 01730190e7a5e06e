package dev.latchkey.command.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.internal.rule.PropertyMetadata;
import dev.latchkey.command.internal.rule.SecretRules;
import dev.latchkey.command.internal.scan.Scan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CorpusTests {

  @TempDir private Path directory;

  @Test
  void findsNearlyAllSecretsAndHardlyAnythingElse() throws Exception {
    Corpus corpus = Corpus.writeTo(directory);
    Scan scan =
        Scan.of(
            directory,
            false,
            new SecretRules(
                PropertyMetadata.on(Path.of(""), System.getProperty("java.class.path"))));
    List<String> found =
        scan.hits().stream()
            .map(hit -> hit.finding(null))
            .map(finding -> finding.file() + ":" + finding.line())
            .distinct()
            .toList();
    List<String> missed = new ArrayList<>(corpus.secrets());
    missed.removeAll(found);
    List<String> wrong = new ArrayList<>(found);
    wrong.removeAll(corpus.secrets());

    assertThat(scan.notes()).containsOnlyKeys("chat/deploy/chat/templates/secret.yaml");
    assertThat(corpus.files()).hasSizeGreaterThanOrEqualTo(20);
    assertThat(corpus.secrets()).hasSizeGreaterThanOrEqualTo(200).doesNotHaveDuplicates();
    assertThat(corpus.lookalikes()).isGreaterThanOrEqualTo(400);
    assertThat(missed).as("missed").hasSizeLessThanOrEqualTo(corpus.secrets().size() / 20);
    assertThat(wrong).as("wrong").hasSizeLessThanOrEqualTo(found.size() / 20);
  }
}
