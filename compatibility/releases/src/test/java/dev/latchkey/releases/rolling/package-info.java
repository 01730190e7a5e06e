/** Runs a release and this build side by side. */
@NullMarked
package dev.latchkey.releases.rolling;

import org.jspecify.annotations.NullMarked;
