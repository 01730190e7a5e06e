package dev.latchkey.file.internal;

import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.warmup.internal.WarmUp;
import java.nio.charset.StandardCharsets;
import org.springframework.core.env.Environment;

/** Derives a key and parses the contents of a store, without a file. */
final class FileStoreWarmUp implements WarmUp {

  private static final String TYPE = "latchkey.store.type";

  private static final String CONTENTS =
      """
      {"documents": {"warm-up": {"content": "", "generation": 1, "createdAt": "1970-01-01T00:00:00Z"}},
       "secrets": {}}
      """;

  @Override
  public boolean isUseful(Environment environment) {
    return EffectiveProperty.existsBelow("latchkey.keysets", environment)
        && (EffectiveProperty.find(TYPE, environment).isPresent()
            ? EffectiveProperty.isSetTo(TYPE, "file", environment)
            : !EffectiveProperty.existsBelow("latchkey.vault", environment));
  }

  @Override
  public void run() {
    StoreHeader.parse(new StoreHeader("0".repeat(16), 1, StoreKey.random().id()).line());
    StoreContents.parse(CONTENTS.getBytes(StandardCharsets.UTF_8));
  }
}
