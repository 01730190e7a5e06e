/** Reads the version of Spring Boot from the files of a Maven or Gradle build. */
@NullMarked
package dev.latchkey.command.migrate.internal.boot;

import org.jspecify.annotations.NullMarked;
