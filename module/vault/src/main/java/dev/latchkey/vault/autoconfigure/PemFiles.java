package dev.latchkey.vault.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.internal.TextFiles;
import java.io.IOException;
import org.springframework.boot.io.ApplicationResourceLoader;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.Resource;

/**
 * Loads PEM files, and names their encoding if Spring Boot cannot read it. Converting them would
 * not help, since Spring Boot loads the same bundle again.
 */
final class PemFiles extends DefaultResourceLoader {

  private static final String BEGIN = "-----BEGIN";

  @Override
  public Resource getResource(String location) {
    Resource file = ApplicationResourceLoader.get().getResource(location);
    if (isWide(file)) {
      throw new IllegalStateException(
          "%s is in UTF-16 or UTF-32. Save it as UTF-8".formatted(location));
    }
    return file;
  }

  private static boolean isWide(Resource file) {
    try {
      if (!file.isFile() || !file.getFile().isFile()) {
        return false; // a pipe can be read only once
      }
      byte[] bytes = file.getContentAsByteArray();
      return !new String(bytes, UTF_8).contains(BEGIN)
          && TextFiles.decode(bytes).filter(text -> text.contains(BEGIN)).isPresent();
    } catch (IOException ex) {
      return false; // Spring Boot reports it
    }
  }
}
