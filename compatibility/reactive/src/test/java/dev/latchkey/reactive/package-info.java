/** Tests of every module in a WebFlux application, on a class path without servlets. */
@NullMarked
package dev.latchkey.reactive;

import org.jspecify.annotations.NullMarked;
