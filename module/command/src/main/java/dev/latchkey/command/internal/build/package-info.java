/**
 * Reads the files of Maven and Gradle, and runs neither. {@link Build} answers for modules,
 * dependencies, resources and the version of Spring Boot.
 *
 * <p>A command has one model of its build, which {@code Project} holds. {@link BuildFiles} reads
 * each file once, {@link BuildModules} links the modules, and a {@link Build} is the view of one
 * module. The model is for one thread, and does not see later changes to the files.
 *
 * <p>{@link Build} looks for the project's version of Spring Boot in the POM and its parents, which
 * may be in the build or in {@code ~/.m2}, or in Gradle's scripts, properties and version catalog.
 * It also recognizes a property such as {@code spring-boot.version}, and can derive the version
 * from the release train of Spring Cloud. If the version stays unknown, the command asks the user
 * to check it.
 */
@NullMarked
package dev.latchkey.command.internal.build;

import org.jspecify.annotations.NullMarked;
