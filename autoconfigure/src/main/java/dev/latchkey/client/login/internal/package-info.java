/** Finds the settings of a login that a secret overrides. Not for applications. */
@NullMarked
package dev.latchkey.client.login.internal;

import org.jspecify.annotations.NullMarked;
