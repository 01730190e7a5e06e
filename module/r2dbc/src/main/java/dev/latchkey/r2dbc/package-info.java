/** R2DBC connections that log in with a rotating secret. */
@NullMarked
package dev.latchkey.r2dbc;

import org.jspecify.annotations.NullMarked;
