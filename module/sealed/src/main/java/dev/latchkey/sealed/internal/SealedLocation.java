package dev.latchkey.sealed.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.property.internal.TextFiles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ResourceUtils;

/** Reads the text of a sealed file from the class path or the file system. */
final class SealedLocation {

  private final String location;

  /** Later reads may run on threads that have another class loader. */
  private final @Nullable ClassLoader classLoader = ClassUtils.getDefaultClassLoader();

  SealedLocation(String location) {
    this.location = location;
  }

  /** Whether the file can change while the application runs. */
  boolean isFile() {
    return location.startsWith(ResourceUtils.FILE_URL_PREFIX);
  }

  String read() {
    try {
      if (isFile()) {
        return read(UserPaths.of(ResourceUtils.getFile(location).getPath()).toAbsolutePath());
      }
      String path = location.substring(ResourceUtils.CLASSPATH_URL_PREFIX.length());
      try (InputStream stream = new ClassPathResource(path, classLoader).getInputStream()) {
        return TextFiles.read(stream, "The sealed file " + location);
      }
    } catch (IOException | InvalidPathException ex) {
      throw unreadable(location, ex);
    }
  }

  static String read(Path file) {
    try {
      if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
        throw new LatchkeyException(
            "The sealed file %s is not a regular file".formatted(file),
            "Correct latchkey.sealed-file, or the mount: Docker creates a directory if its source is missing.");
      }
      return TextFiles.read(file, "The sealed file " + file);
    } catch (IOException ex) {
      throw unreadable(file.toString(), ex);
    }
  }

  static LatchkeyException unreadable(String location, Exception failure) {
    return failure instanceof NoSuchFileException || failure instanceof FileNotFoundException
        ? new LatchkeyException(
            "The sealed file %s does not exist".formatted(location),
            "Correct latchkey.sealed-file, and check that the file is committed and deployed. If this environment never had one, run `latchkey secret keygen`.")
        : new LatchkeyException(
            "The sealed file %s cannot be read (%s)"
                .formatted(location, failure.getClass().getSimpleName()),
            "Check latchkey.sealed-file, and that this user may read the file.");
  }

  @Override
  public String toString() {
    return location;
  }
}
