/** What the compiled classes of an application say about its encrypted attributes. */
@NullMarked
package dev.latchkey.command.encryptcolumn.mapping.internal;

import org.jspecify.annotations.NullMarked;
