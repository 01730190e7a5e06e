package dev.latchkey.key.document.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.KeyTemplates;
import dev.latchkey.key.KeysetTemplate;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeysetPreloadingTests {

  private final List<Runnable> tasks = new ArrayList<>();

  @Test
  void registersAllTemplatesInOneTask() throws GeneralSecurityException {
    begin("AES256_GCM", "AES256_SIV");

    assertThat(tasks).hasSize(1);
    tasks.get(0).run();
    assertThat(KeyTemplates.get("AES256_GCM").toParameters().hasIdRequirement()).isTrue();
    assertThat(KeyTemplates.get("AES256_SIV").toParameters().hasIdRequirement()).isTrue();
  }

  @Test
  void startsNothingWithoutAKeyset() {
    begin();

    assertThat(tasks).isEmpty();
  }

  @Test
  void startsNothingWhenATemplateNeedsAProvider() {
    begin("AES256_GCM", "AES256_GCM_SIV");

    assertThat(tasks).isEmpty();
  }

  private void begin(String... templates) {
    KeysetPreloading.begin(Stream.of(templates).map(KeysetTemplate::of).toList(), tasks::add);
  }
}
