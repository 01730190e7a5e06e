package dev.latchkey.key.document.internal;

import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.KekVersion;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A {@link KeysetReading} without key material.
 *
 * @param isVerified false if the document was not unwrapped, so that its metadata may be forged
 */
public record KeysetDescription(
    KeysetMetadata metadata,
    long generation,
    @Nullable KekVersion wrappedBy,
    Instant readAt,
    int size,
    @Nullable Instant provedAt,
    boolean isVerified) {

  public static KeysetDescription of(KeysetReading opened) {
    return new KeysetDescription(
        opened.snapshot().metadata(),
        opened.snapshot().generation(),
        opened.wrappedBy(),
        opened.readAt(),
        opened.size(),
        opened.provedAt(),
        true);
  }
}
