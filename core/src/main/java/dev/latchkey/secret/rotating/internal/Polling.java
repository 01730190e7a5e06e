package dev.latchkey.secret.rotating.internal;

import dev.latchkey.follow.internal.Followers;
import dev.latchkey.secret.SecretSource;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Function;

/**
 * How an application polls its sources.
 *
 * @param sources returns the source of a prefix
 * @param interval how long until the next poll after a change
 * @param maxInterval how long it may become while nothing changes
 */
public record Polling(
    Function<String, SecretSource> sources,
    Duration interval,
    Duration maxInterval,
    Followers followers,
    Clock clock) {}
