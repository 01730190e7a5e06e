/** What stores and the registry of sources share. */
@NullMarked
package dev.latchkey.store.internal;

import org.jspecify.annotations.NullMarked;
