package dev.latchkey.command.internal;

import java.nio.file.Path;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.boot.context.config.StandardConfigDataResource;
import org.springframework.core.io.FileSystemResource;

/**
 * Applies the command's limits to the files that a wildcard matches. Spring Boot opens those
 * without {@link FilteredResources}, but offers each to all loaders first. This loader accepts
 * none.
 */
final class WildcardImports implements ConfigDataLoader<StandardConfigDataResource> {

  @Override
  public boolean isLoadable(ConfigDataLoaderContext context, StandardConfigDataResource resource) {
    FilteredResources files =
        context.getBootstrapContext().getOrElse(FilteredResources.class, null);
    if (files != null
        && resource.getResource() instanceof FileSystemResource matched
        && matched.isReadable()) {
      files.check(Path.of(matched.getPath()));
    }
    return false;
  }

  @Override
  public ConfigData load(ConfigDataLoaderContext context, StandardConfigDataResource resource) {
    throw new IllegalStateException("Spring Boot's own loader loads " + resource);
  }
}
