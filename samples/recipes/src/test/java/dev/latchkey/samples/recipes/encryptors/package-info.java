/** Encrypts the tokens of OAuth2 clients, and the attributes of HTTP sessions. */
@NullMarked
package dev.latchkey.samples.recipes.encryptors;

import org.jspecify.annotations.NullMarked;
