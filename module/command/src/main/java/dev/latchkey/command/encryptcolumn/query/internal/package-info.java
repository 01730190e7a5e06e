/** What the queries of repositories do with an attribute, as far as their text shows. */
@NullMarked
package dev.latchkey.command.encryptcolumn.query.internal;

import org.jspecify.annotations.NullMarked;
