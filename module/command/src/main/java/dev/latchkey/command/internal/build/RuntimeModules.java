package dev.latchkey.command.internal.build;

import java.nio.file.Path;
import java.util.List;

/**
 * The other modules of a build on the runtime class path of an application.
 *
 * @param certain those that the application always has
 * @param possible the same, and those that only a profile or a plugin of Maven packages
 * @param warnings the build files that may name further modules, but cannot be read
 */
public record RuntimeModules(List<Path> certain, List<Path> possible, List<String> warnings) {}
