package dev.latchkey.imports.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Shell;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.property.internal.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.io.ClassPathResource;

/** The file, class path resource or property that contains imported keys. */
@AccessesKeyMaterial
record ImportedResource(ImportFrom from, PropertyResolver properties) {

  private static final Logger logger = LoggerFactory.getLogger(ImportedResource.class);

  private static final Set<PosixFilePermission> WRITABLE =
      Set.copyOf(PosixFilePermissions.fromString("----w--w-"));

  private static final int MAX_BYTES = 1 << 20;

  /** A group may read it, since platforms mount secrets for a non-root user that way. */
  private static final Set<PosixFilePermission> FORBIDDEN =
      Set.copyOf(PosixFilePermissions.fromString("----w-rwx"));

  /**
   * All bytes; the caller wipes them after use.
   *
   * @param forTokens whether anyone may read the file. The previous version of the application
   *     already uses such a key, often from a volume with that mode
   */
  @AccessesKeyMaterial
  byte[] read(boolean forTokens) {
    if (from.kind() == ImportFrom.Kind.PROPERTY) {
      return property().getBytes(StandardCharsets.UTF_8);
    }
    if (from.kind() == ImportFrom.Kind.FILE && Files.isDirectory(from.path())) {
      throw new LatchkeyException(
          "%s is a directory".formatted(from),
          "Name the file of a Tink keyset. For an embedded store, write 'file-store:'.");
    }
    try {
      if (from.kind() == ImportFrom.Kind.FILE && from.inTheClear()) {
        refuseWhenOpenToOthers(from.path(), forTokens);
      }
      try (InputStream stream = open()) {
        byte[] bytes = stream.readNBytes(MAX_BYTES);
        if (stream.read() >= 0) {
          throw new LatchkeyException(
              "%s is larger than any Tink keyset (1 MiB)".formatted(from),
              "Name the file of a Tink keyset.");
        }
        if (bytes.length == 0) {
          throw new LatchkeyException("%s is empty".formatted(from), "Put the keyset there.");
        }
        if (TextFiles.looksWide(bytes)
            && TextFiles.decode(bytes).filter(it -> it.indexOf(0) < 0).isEmpty()) {
          throw TextFiles.notText(from.toString(), true);
        }
        return bytes;
      }
    } catch (IOException ex) {
      throw new LatchkeyException(
          ex instanceof NoSuchFileException || !from.exists(properties)
              ? "%s does not exist".formatted(from)
              : "%s cannot be read: %s".formatted(from, ex.getClass().getSimpleName()),
          "Put the keyset there, readable only by the application's user. To start with new keys"
              + " instead, remove the property.",
          ex);
    }
  }

  private String property() {
    String value;
    try {
      value = properties.getProperty(from.location());
    } catch (IllegalArgumentException ex) { // Spring's message quotes the value
      throw new LatchkeyException(
          "%s has a placeholder without a value".formatted(from),
          "Set the variable or property that its value refers to.");
    }
    if (value == null || value.isEmpty()) {
      throw new LatchkeyException(
          "%s is not set".formatted(from),
          "Write the name of a property after 'property:', without ${ and }, such as"
              + " property:app.jwt.secret. To start with new keys instead, remove import-from.");
    }
    return value;
  }

  private InputStream open() throws IOException {
    return from.kind() == ImportFrom.Kind.FILE
        ? Files.newInputStream(from.path())
        : new ClassPathResource(from.location()).getInputStream();
  }

  private void refuseWhenOpenToOthers(Path file, boolean forTokens) throws IOException {
    if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return;
    }
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
    if (mode.stream().anyMatch(forTokens ? WRITABLE::contains : FORBIDDEN::contains)) {
      throw new LatchkeyException(
          "%s contains a cleartext keyset and is accessible to other users (mode %s)"
              .formatted(file, PosixFilePermissions.toString(mode)),
          "On Kubernetes, give the volume 'defaultMode: 0440' and the pod an 'fsGroup'. Elsewhere, restrict it to its owner:%n%n    chmod 600 %s"
              .formatted(Shell.quote(file)));
    }
    if (mode.contains(PosixFilePermission.OTHERS_READ)) {
      logger.warn(
          "{} is readable by other users (mode {}). Unless it is in a container of its own, rotate the keyset soon",
          from,
          PosixFilePermissions.toString(mode));
    }
  }
}
