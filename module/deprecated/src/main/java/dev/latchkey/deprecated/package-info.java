/** Provides the beans and events of the deprecated types. */
@NullMarked
package dev.latchkey.deprecated;

import org.jspecify.annotations.NullMarked;
