/** Recognizes and decrypts the values that jasypt encrypted. */
@NullMarked
package dev.latchkey.command.migrate.internal.jasypt;

import org.jspecify.annotations.NullMarked;
