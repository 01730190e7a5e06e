package dev.latchkey.vault.autoconfigure;

import dev.latchkey.property.internal.TextFiles;
import java.io.IOException;
import org.springframework.boot.io.ApplicationResourceLoader;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.Resource;

/**
 * Loads PEM files, and names their encoding if Spring Boot cannot read it. Converting them would
 * not help, since Spring Boot loads the same bundle again.
 */
final class PemFiles extends DefaultResourceLoader {

  @Override
  public Resource getResource(String location) {
    Resource file = ApplicationResourceLoader.get().getResource(location);
    if (isWide(file)) {
      throw new IllegalStateException(
          "%s is in UTF-16 or UTF-32. Convert it, as with `iconv -f UTF-16 -t UTF-8 OLD > NEW`"
              .formatted(location));
    }
    return file;
  }

  private static boolean isWide(Resource file) {
    try {
      return file.isFile()
          && file.getFile().isFile() // a pipe can be read only once
          && TextFiles.looksWide(file.getContentAsByteArray());
    } catch (IOException ex) {
      return false; // Spring Boot reports it
    }
  }
}
