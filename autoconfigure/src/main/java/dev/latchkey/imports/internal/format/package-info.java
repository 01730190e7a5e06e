/** Reads existing keys in their formats: Tink keysets, PEM, DER, JWK, key stores and secrets. */
@NullMarked
package dev.latchkey.imports.internal.format;

import org.jspecify.annotations.NullMarked;
