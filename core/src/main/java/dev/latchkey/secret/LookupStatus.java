package dev.latchkey.secret;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A secret that a property looked up at startup. Holds no value.
 *
 * <p>Only Latchkey creates this record and those in it. A later version can add components, so read
 * them by name, and use neither a constructor nor a record pattern.
 *
 * @param property the property that refers to it
 * @param reference the reference
 * @param version the store's version of the path; null if the store keeps none
 * @param changedAt when the source stored that version of the path; null if that is unknown
 * @param readAt when it was read
 * @param generated whether this startup generated it
 * @since 0.1
 */
public record LookupStatus(
    String property,
    SecretReference reference,
    @Nullable Long version,
    @Nullable Instant changedAt,
    Instant readAt,
    boolean generated) {}
