/**
 * Actuator endpoint {@code rotation}, and the health and meters of keysets and secrets.
 *
 * <p>The status flows one way: {@code RotationOperations} turns it into descriptors, {@code
 * internal.digest} adds what to do, and {@code internal.page} or a terminal draws both.
 */
@NullMarked
package dev.latchkey.actuate;

import org.jspecify.annotations.NullMarked;
