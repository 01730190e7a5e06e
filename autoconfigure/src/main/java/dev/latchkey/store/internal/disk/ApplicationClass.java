package dev.latchkey.store.internal.disk;

import java.io.FileNotFoundException;
import java.net.URL;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Optional;
import org.springframework.util.ResourceUtils;

/** The main class of an application, which stores find in its bootstrap context. */
public record ApplicationClass(Class<?> type) {

  /** The directory or jar that contains the class; empty if that is not a file. */
  Optional<Path> location() {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    URL root = source == null ? null : source.getLocation();
    try {
      return root == null ? Optional.empty() : Optional.of(ResourceUtils.getFile(root).toPath());
    } catch (FileNotFoundException | InvalidPathException ex) {
      return Optional.empty();
    }
  }
}
