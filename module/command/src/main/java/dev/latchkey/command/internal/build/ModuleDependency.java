package dev.latchkey.command.internal.build;

import java.nio.file.Path;
import java.util.Set;

/**
 * A dependency at run time on another module of the build.
 *
 * @param name the name by which an exclusion refers to the module
 * @param exclusions the modules that this dependency does not bring with it, or {@code *}
 * @param isCertain false if it depends on how the application is packaged
 */
record ModuleDependency(Path module, String name, Set<String> exclusions, boolean isCertain) {}
