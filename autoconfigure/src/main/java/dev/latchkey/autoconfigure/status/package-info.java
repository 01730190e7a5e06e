/** Auto-configuration of the endpoint, the health indicator, meters and the startup summary. */
@NullMarked
package dev.latchkey.autoconfigure.status;

import org.jspecify.annotations.NullMarked;
