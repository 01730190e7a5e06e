package dev.latchkey.property.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file that contains a credential, which other users should not be able to read. */
public final class CredentialFile {

  private static final Logger logger = LoggerFactory.getLogger(CredentialFile.class);

  private final Path file;
  private final String kind;
  private final AtomicBoolean checked = new AtomicBoolean();

  /**
   * @param kind what it contains, such as "token"
   */
  public CredentialFile(Path file, String kind) {
    this.file = file;
    this.kind = kind;
  }

  /**
   * The text of the file.
   *
   * @throws LatchkeyException if it is a pipe or a device, which could block startup indefinitely
   */
  public String read() throws IOException {
    if (Files.readAttributes(file, BasicFileAttributes.class).isOther()) {
      throw new LatchkeyException(
          "The %s file %s is not a regular file".formatted(kind, file),
          "Write the %s to a file: Latchkey does not wait for a pipe or a device.".formatted(kind));
    }
    return TextFiles.read(file, "The %s file %s".formatted(kind, file));
  }

  /**
   * Returns whether a message may show the path that a property names. What is neither a file, nor
   * absolute, nor below a directory that exists may be the credential itself, pasted by mistake.
   */
  public static boolean mayShow(Path written) {
    return written.getRoot() != null || Files.exists(written.getName(0));
  }

  /** Returns the advice for a property whose value {@linkplain #mayShow may not be shown}. */
  public static String adviceOnHiddenPath(String property, String kind) {
    return "Set %s to the path of a file that contains the %s, not to the %2$s itself. A relative path starts at %s."
        .formatted(property, kind, Path.of("").toAbsolutePath());
  }

  /** Call after the file was read. Warns once. */
  public void warnIfOpenToOthers() {
    if (!checked.getAndSet(true) && isOpenToOthers()) {
      logger.warn(
          "Other users of this machine can read the {} file {}. Restrict it: chmod 0400 {}",
          kind,
          file,
          Shell.quote(file));
    }
  }

  /**
   * Whether a file is readable by more than its owner. In a container, what the platform mounts is
   * readable by all users there: Kubernetes links such a file to a directory that begins with two
   * dots, and Docker has a directory of its own. A group may read a file of root, as with {@code
   * fsGroup}.
   */
  private boolean isOpenToOthers() {
    try {
      Path real = file.toRealPath();
      if (real.toString().contains("/..") || real.startsWith("/run/secrets")) {
        return false;
      }
      PosixFileAttributes attributes = Files.readAttributes(real, PosixFileAttributes.class);
      Set<PosixFilePermission> permissions = attributes.permissions();
      return permissions.contains(PosixFilePermission.OTHERS_READ)
          || permissions.contains(PosixFilePermission.GROUP_READ)
              && !attributes.owner().getName().equals("root");
    } catch (IOException | UnsupportedOperationException ex) {
      return false; // the file system has no such permissions
    }
  }
}
