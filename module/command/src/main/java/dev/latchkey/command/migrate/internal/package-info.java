/**
 * Moves plaintext secrets from configuration files to a store.
 *
 * <p>{@link Plan} decides what moves where, and {@link Migration} performs the plan.
 */
@NullMarked
package dev.latchkey.command.migrate.internal;

import org.jspecify.annotations.NullMarked;
