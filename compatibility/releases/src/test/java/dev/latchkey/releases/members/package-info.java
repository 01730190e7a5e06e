/** An entity whose index columns no attribute maps, and the jobs that rewrite its rows. */
@NullMarked
package dev.latchkey.releases.members;

import org.jspecify.annotations.NullMarked;
