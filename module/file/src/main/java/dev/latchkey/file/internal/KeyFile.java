package dev.latchkey.file.internal;

import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.FileErrors;
import dev.latchkey.internal.Shell;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.property.internal.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/**
 * The file that contains a store's key: one line, the Base64 encoding of 256 random bits.
 *
 * @param path path of the file
 * @param forbidden permissions that its mode must not grant
 * @param inHome whether its directory may be created
 */
@AccessesKeyMaterial
record KeyFile(Path path, Set<PosixFilePermission> forbidden, boolean inHome) {

  static KeyFile inHome(Path path) {
    return new KeyFile(path, PosixFilePermissions.fromString("---rwxrwx"), true);
  }

  static KeyFile given(Path path) {
    return new KeyFile(path, PosixFilePermissions.fromString("---rwxrwx"), false);
  }

  /**
   * A systemd credential. If systemd grants access by an access control list, the mask of that list
   * appears in place of the group's mode.
   */
  static KeyFile credential(Path path) {
    return new KeyFile(path, Set.of(OTHERS_READ, OTHERS_WRITE), false);
  }

  /** Reads the key; empty only if the file does not exist. */
  Optional<StoreKey> read() {
    if (Files.notExists(path)) {
      return Optional.empty();
    }
    if (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path)) {
      throw new LatchkeyException(
          "Key file %s is not a regular file".formatted(path),
          "Write the key to a file: Latchkey does not wait for a pipe or a device.");
    }
    try (InputStream stream = Files.newInputStream(path)) {
      if (OwnerOnly.belongsToAnother(path)) {
        throw new LatchkeyException(
            "Key file %s belongs to another user (%s)"
                .formatted(path, Files.getOwner(path).getName()),
            "Change its owner to the application's user:%n%n    chown \"$(id -u)\" %s"
                .formatted(Shell.quote(path)));
      }
      if (OwnerOnly.grantsAnyOf(path, forbidden) && !OwnerOnly.isMountedForGroup(path)) {
        throw new LatchkeyException(
            "Key file %s is accessible to other users (mode %s)"
                .formatted(path, OwnerOnly.mode(path)),
            OwnerOnly.howToRestrict(path, "chmod 600", "latchkey.store.file.key"));
      }
      StoreKey key =
          StoreKey.parse(TextFiles.read(stream, "Key file " + path))
              .orElseThrow(
                  () ->
                      new LatchkeyException(
                          "Key file %s does not contain a key".formatted(path),
                          "It must contain one line: the Base64 encoding of 32 random bytes. Restore"
                              + " the key that the store was created with. Only if there is no store"
                              + " yet, create one:%n%n    (umask 077; openssl rand -base64 32 > %s)"
                                  .formatted(Shell.quote(path))));
      return Optional.of(key);
    } catch (IOException ex) {
      throw new LatchkeyException(
          "Key file %s cannot be read: %s".formatted(path, FileErrors.reason(ex)),
          "Make it readable only by the application's user.",
          ex);
    }
  }

  /** False if the file is gone or has other content. One that cannot be read may be intact. */
  boolean mayContain(StoreKey key) {
    if (!Files.isRegularFile(path)) {
      return !Files.exists(path) && !Files.notExists(path);
    }
    try {
      return StoreKey.parse(TextFiles.read(path, "Key file " + path))
          .filter(found -> found.id().equals(key.id()))
          .isPresent();
    } catch (LatchkeyException ex) {
      return false;
    } catch (IOException ex) {
      return true;
    }
  }

  /** Creates a new key; never replaces a file. */
  StoreKey create() {
    StoreKey key = StoreKey.random();
    try {
      if (inHome) {
        OwnerOnly.createDirectoryOf(path);
      }
      OwnerOnly.createFile(path, key.encoded());
      return key;
    } catch (FileAlreadyExistsException ex) {
      throw new LatchkeyException(
          "Key file %s was just created by another process".formatted(path),
          "Start the application again.",
          ex);
    } catch (IOException ex) {
      throw new LatchkeyException(
          "Key file %s cannot be created: %s".formatted(path, FileErrors.reason(ex)),
          "Make its directory writable by the application's user, or set latchkey.store.file.key to the"
              + " absolute path of a file in another directory.",
          ex);
    }
  }
}
