/**
 * Edits a Maven build for {@code add-to --apply}. That script starts {@link AddTo} from the
 * runnable jar, and passes the lines that it would otherwise print, so both have one source.
 *
 * <p>{@link Reactor} reads the POMs of the build, and {@link Versions} and {@link Entries} decide
 * what changes in them. {@link Pom} makes each change twice: in the text, which keeps the file's
 * layout, and in the parsed elements. No file is written unless each edited text parses to exactly
 * those elements.
 */
@NullMarked
package dev.latchkey.command.internal.addto;

import org.jspecify.annotations.NullMarked;
