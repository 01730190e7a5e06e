package dev.latchkey.releases.stores;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** Copies files with the modes that Latchkey requires of keys, which Git does not preserve. */
final class PrivateFiles {

  private PrivateFiles() {}

  static void copy(Path from, Path to) throws IOException {
    FileSystemUtils.copyRecursively(from, to);
    if (!FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
      return;
    }
    try (Stream<Path> files = Files.walk(to)) {
      for (Path file : files.toList()) {
        Files.setPosixFilePermissions(
            file,
            PosixFilePermissions.fromString(Files.isDirectory(file) ? "rwx------" : "rw-------"));
      }
    }
  }
}
