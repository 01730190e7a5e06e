/**
 * The only writer of a user's configuration. {@link NewProperties} adds properties, {@link Edit}
 * changes one, {@link ListProperty} continues a list, and {@link ChangedFile} replaces the file in
 * one step. Every subcommand writes its files through {@link Changes}, which takes them back after
 * a failure.
 *
 * <p>Before a file is written, its edited text is loaded with Spring Boot's own loader ({@link
 * LoadedProperties}). If the application would read a different value than before, as with the YAML
 * tag {@code !!int}, nothing is changed, and the message names the line. Nothing is changed either
 * if Spring Boot cannot load the file. Properties files are read as Spring Boot reads them: in the
 * encoding that their import names, as in {@code [encoding=utf-8]}, and with {@code #---} as a
 * document separator only if the lines before and after it are not comments.
 */
@NullMarked
package dev.latchkey.command.internal.edit;

import org.jspecify.annotations.NullMarked;
