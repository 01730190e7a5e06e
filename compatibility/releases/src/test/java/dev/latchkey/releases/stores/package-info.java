/** Stores whose content can be saved to files and loaded from them. */
@NullMarked
package dev.latchkey.releases.stores;

import org.jspecify.annotations.NullMarked;
