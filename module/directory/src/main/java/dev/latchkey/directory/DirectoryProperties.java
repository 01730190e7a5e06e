package dev.latchkey.directory;

import java.nio.file.Path;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Secrets in mounted files.
 *
 * @param root Directory that contains the secrets. Each secret is either a single file, or a
 *     subdirectory with a file for each field.
 * @param settle How long files must have been unchanged before they are read. Not needed where
 *     Kubernetes replaces all files of a volume together.
 */
@ConfigurationProperties(DirectoryProperties.PREFIX)
record DirectoryProperties(
    @DefaultValue("/run/secrets") Path root, @DefaultValue("2s") Duration settle) {

  static final String PREFIX = "latchkey.directory";
}
