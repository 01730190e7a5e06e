package dev.latchkey.command;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The archive that the build makes. */
final class Archive {

  static final String VERSION = System.getProperty("command.version");

  private Archive() {}

  /** Unpacks it, and returns the directory of the launchers. */
  static Path unpack(Path directory) throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(
            Path.of(System.getProperty("command.archive")),
            Map.of("enablePosixFileAttributes", true))) {
      for (String name : List.of("bin/latchkey", "bin/latchkey.cmd", "lib/latchkey.jar")) {
        Path entry = zip.getPath("latchkey-" + VERSION, name);
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.copy(entry, file);
        Files.setPosixFilePermissions(file, Files.getPosixFilePermissions(entry));
      }
    }
    return directory.resolve("bin");
  }
}
