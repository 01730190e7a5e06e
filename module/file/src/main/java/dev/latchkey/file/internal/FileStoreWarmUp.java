package dev.latchkey.file.internal;

import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.warmup.internal.WarmUp;
import java.time.Instant;
import org.springframework.core.env.Environment;

/** Derives a key and parses the contents of a store, without a file. */
final class FileStoreWarmUp implements WarmUp {

  private static final String TYPE = "latchkey.store.type";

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
    StoreContents.parse(
        StoreContents.EMPTY
            .with("warm-up", new StoreContents.Document("", 1, Instant.EPOCH))
            .toJson());
  }
}
