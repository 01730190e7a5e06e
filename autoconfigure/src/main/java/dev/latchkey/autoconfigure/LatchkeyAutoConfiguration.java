package dev.latchkey.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * The former name of the auto-configuration of keysets.
 *
 * @deprecated test slices need no import; elsewhere, use {@code KeysetAutoConfiguration}
 */
@Deprecated(since = "0.1")
@AutoConfiguration
@ImportAutoConfiguration
public final class LatchkeyAutoConfiguration {}
