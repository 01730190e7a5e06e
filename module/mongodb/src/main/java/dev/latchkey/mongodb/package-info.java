/** MongoDB clients, blocking and reactive, that log in with a rotating secret. */
@NullMarked
package dev.latchkey.mongodb;

import org.jspecify.annotations.NullMarked;
