/** Import of the key that signs an application's tokens today, from the formats of other tools. */
@NullMarked
package dev.latchkey.imports.internal.jwt;

import org.jspecify.annotations.NullMarked;
