package dev.latchkey.directory;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.property.internal.TextFiles;
import dev.latchkey.secret.SecretValue;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of one secret at one moment. Two are equal if no file changed in between.
 *
 * @param root the directory that no file may be outside of, with all links resolved
 * @param place the file or directory of the secret, with all links resolved
 * @param isDirectory whether each file is a field
 * @param replacedAtOnce whether the platform replaces all files by replacing one link
 * @param placeChanged when the place itself changed, as a directory does when a file is removed
 */
record MountedFiles(
    Path root,
    Path place,
    boolean isDirectory,
    boolean replacedAtOnce,
    FileTime placeChanged,
    List<MountedFile> files) {

  /** The link that Kubernetes replaces, to a directory whose name also begins with two dots. */
  private static final String LINK = "..data";

  private static final String HIDDEN = "..";

  private static final String NO_VALUE = "<no value>";

  /**
   * @return null if there is nothing at the path
   */
  static @Nullable MountedFiles at(String path, Path configuredRoot) throws IOException {
    if (!Files.isDirectory(configuredRoot)) {
      throw new StoreUnavailableException(
          "latchkey.directory.root is %s, which is not a directory".formatted(configuredRoot),
          "Mount the secrets there, or set latchkey.directory.root to the directory that contains"
              + " them.");
    }
    Path root = configuredRoot.toRealPath();
    Path secret = root.resolve(path.startsWith("/") ? path.substring(1) : path);
    Path link = secret.resolve(LINK);
    try {
      Path place = (Files.exists(link) ? link : secret).toRealPath();
      requireInside(place, secret, root);
      BasicFileAttributes attributes = Files.readAttributes(place, BasicFileAttributes.class);
      if (attributes.isOther()) {
        throw new LatchkeyException( // reading a pipe would wait for a writer
            "%s is not a regular file".formatted(secret), "Write the secret to a file.");
      }
      boolean replacedAtOnce =
          Stream.iterate(place, each -> !each.equals(root), Path::getParent)
              .anyMatch(each -> each.getFileName().toString().startsWith(HIDDEN));
      MountedFile itself = MountedFile.of(place, attributes);
      List<MountedFile> files = attributes.isDirectory() ? list(place) : List.of(itself);
      return new MountedFiles(
          root, place, attributes.isDirectory(), replacedAtOnce, itself.changed(), files);
    } catch (NoSuchFileException ex) {
      return Files.exists(secret) ? at(path, configuredRoot) : null; // replaced meanwhile
    }
  }

  private static List<MountedFile> list(Path directory) throws IOException {
    List<MountedFile> files = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path each : entries.sorted().toList()) {
        if (!each.getFileName().toString().startsWith(HIDDEN)) {
          MountedFile.ifFile(each).ifPresent(files::add);
        }
      }
    }
    return files;
  }

  /** How much longer the files must stay unchanged until they can be read. */
  Duration unsettledFor(Duration settle, Instant now) {
    if (replacedAtOnce) {
      return Duration.ZERO;
    }
    Instant lastChange = Collections.max(List.of(changedAt(), placeChanged.toInstant()));
    Duration left = settle.minus(Duration.between(lastChange, now));
    return left.isNegative() ? Duration.ZERO : left.compareTo(settle) > 0 ? settle : left;
  }

  private Instant changedAt() {
    return files.stream()
        .map(each -> each.changed().toInstant())
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  String revision() {
    return place + " " + files;
  }

  /**
   * Reads all files. A file that is denied or invalid does not prevent using the others.
   *
   * @param name what messages call the secret
   */
  SecretValue read(String name) {
    if (!isDirectory) {
      Map<String, @Nullable Object> values =
          new LinkedHashMap<>(SecretValue.ofText(name, text(place), changedAt()).values());
      values.replaceAll(
          (field, value) ->
              NO_VALUE.equals(value) ? noValue("Field '%s' of %s".formatted(field, place)) : value);
      return SecretValue.keyValue(name, values, 0, changedAt(), true).withRevision(revision());
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    for (MountedFile each : files) {
      fields.put(each.path().getFileName().toString(), textOrFailure(each.path()));
    }
    return SecretValue.keyValue(name, fields, 0, changedAt(), true).withRevision(revision());
  }

  private Object textOrFailure(Path file) {
    try {
      return text(file);
    } catch (StoreUnavailableException ex) {
      throw ex; // as a field, it would stay until the files change
    } catch (LatchkeyException ex) {
      return ex;
    }
  }

  private String text(Path file) {
    try {
      requireInside(file.toRealPath(), file, root);
      String text = withoutNewline(TextFiles.read(file, file.toString()));
      if (text.isEmpty()) {
        throw new LatchkeyException("%s is empty".formatted(file), "Write the secret to it.");
      }
      if (text.strip().equals(NO_VALUE)) {
        throw noValue(file.toString());
      }
      return text;
    } catch (IOException ex) {
      throw unreadable(file, ex);
    }
  }

  private static LatchkeyException noValue(String subject) {
    return new LatchkeyException(
        "%s contains only %s, which a template renders for a missing field"
            .formatted(subject, NO_VALUE),
        "Correct the field's name in the template, or add the field to the secret. With"
            + " error_on_missing_key = true, Vault Agent reports that itself.");
  }

  /** As Spring Boot's configuration trees do: a text of several lines keeps its last newline. */
  private static String withoutNewline(String text) {
    int newline = text.indexOf('\n');
    if (newline < 0 || newline < text.length() - 1) {
      return text;
    }
    return text.substring(0, text.endsWith("\r\n") ? newline - 1 : newline);
  }

  private static void requireInside(Path target, Path file, Path root) {
    if (!target.startsWith(root)) {
      throw new LatchkeyException(
          "%s is a link to %s, outside of %s".formatted(file, target, root),
          "Set latchkey.directory.root to a directory that contains both the link and its"
              + " target, or mount the file itself.");
    }
  }

  static LatchkeyException unreadable(Path file, IOException cause) {
    return cause instanceof AccessDeniedException
        ? new LatchkeyException(
            "%s is not readable by the user of the application".formatted(file),
            "Change its owner or mode. In Kubernetes, set securityContext.fsGroup of the pod.",
            cause)
        : new StoreUnavailableException(
            "Cannot read %s: %s".formatted(file, cause.getClass().getSimpleName()),
            "Check the volume that is mounted there.",
            cause);
  }

  Optional<Path> readableByOthers() {
    return files.stream()
        .filter(MountedFile::isReadableByOthers)
        .map(MountedFile::path)
        .findFirst();
  }

  /**
   * One file, without its content.
   *
   * @param key identifies the file, so that another one in its place differs
   */
  record MountedFile(Path path, @Nullable Object key, long size, FileTime changed) {

    private static MountedFile of(Path path, BasicFileAttributes file) throws IOException {
      return new MountedFile(path, file.fileKey(), file.size(), changed(path, file));
    }

    /** What cannot be examined counts as a file, not as absent: reading it shows why. */
    static Optional<MountedFile> ifFile(Path path) {
      try {
        BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
        return file.isRegularFile() ? Optional.of(of(path, file)) : Optional.empty();
      } catch (NoSuchFileException ex) {
        return Optional.empty();
      } catch (IOException ex) {
        return Optional.of(new MountedFile(path, null, 0, FileTime.from(Instant.EPOCH)));
      }
    }

    /** A copy may keep the time of modification, but not that of the change. */
    private static FileTime changed(Path path, BasicFileAttributes file) throws IOException {
      return path.getFileSystem().supportedFileAttributeViews().contains("unix")
          ? (FileTime) Files.getAttribute(path, "unix:ctime")
          : file.lastModifiedTime();
    }

    boolean isReadableByOthers() {
      try {
        PosixFileAttributeView view =
            Files.getFileAttributeView(path, PosixFileAttributeView.class);
        return view != null
            && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_READ);
      } catch (IOException ex) {
        return false;
      }
    }
  }
}
