/** How other modules use further secrets engines of the application's server. */
@NullMarked
package dev.latchkey.vault.internal.engine;

import org.jspecify.annotations.NullMarked;
