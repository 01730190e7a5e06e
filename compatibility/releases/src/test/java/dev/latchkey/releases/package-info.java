/** Tests that open what each release stored, and the program that records it. */
@NullMarked
package dev.latchkey.releases;

import org.jspecify.annotations.NullMarked;
