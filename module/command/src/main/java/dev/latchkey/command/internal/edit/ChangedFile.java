package dev.latchkey.command.internal.edit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.internal.BusyFiles;
import dev.latchkey.internal.Shell;
import dev.latchkey.property.internal.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A file with edits. Everything else in it stays as it is.
 *
 * @param text the text after the edits
 * @param diff shows every edit, without a secret
 * @param isNew whether the file does not exist yet
 */
public record ChangedFile(TextFile file, String text, List<String> diff, boolean isNew) {

  public ChangedFile(TextFile file, String text, List<String> diff) {
    this(file, text, diff, false);
  }

  static ChangedFile unchanged(TextFile file) {
    boolean isNew = Files.notExists(file.path(), LinkOption.NOFOLLOW_LINKS);
    return new ChangedFile(file, file.text(), List.of(file.name()), isNew);
  }

  /**
   * @param early whether a setting is read before references can be resolved
   * @throws LatchkeyException if the application would see another configuration than intended
   */
  public static ChangedFile of(TextFile file, List<Edit> edits, Predicate<Setting> early) {
    LoadedProperties before =
        LoadedProperties.of(file, file.text())
            .orElseThrow(
                () ->
                    new LatchkeyException(
                        "%s cannot be edited safely, since Spring Boot cannot load it"
                            .formatted(file),
                        "Nothing was changed. Correct the file, for example a duplicate key, an"
                            + " unknown tag or an invalid \\u escape, and run the command again."));
    if (isSafe(file, before, edits, early)) {
      return new ChangedFile(file, text(file, edits), diff(file, edits));
    }
    String where =
        edits.stream()
            .filter(each -> !isSafe(file, before, List.of(each), early))
            .findFirst()
            .map(each -> " at line " + each.setting().line())
            .orElse("");
    throw new LatchkeyException(
        "%s cannot be edited safely%s".formatted(file, where),
        "The application would read other values. Write the property as a plain value, without a"
            + " tag, an anchor or [], and #--- without spaces after it, or replace it by hand.");
  }

  private static boolean isSafe(
      TextFile file, LoadedProperties before, List<Edit> edits, Predicate<Setting> early) {
    String text = text(file, edits);
    return LoadedProperties.of(file, text)
            .filter(after -> before.become(after, edits, early))
            .isPresent()
        && (file.kind() != FileKind.PROPERTIES || before.agreeOnDocuments(file.settings(), edits))
        && hasSettings(file, edits, text);
  }

  private static String text(TextFile file, List<Edit> edits) {
    StringBuilder text = new StringBuilder(file.text());
    edits.stream()
        .sorted(Comparator.comparing((Edit edit) -> edit.setting().start()).reversed())
        .forEach(edit -> edit.apply(text));
    return text.toString();
  }

  private static boolean hasSettings(TextFile file, List<Edit> edits, String text) {
    Map<Setting, Edit> edited =
        edits.stream().collect(Collectors.toMap(Edit::setting, each -> each));
    List<String> expected =
        file.settings().stream()
            .map(each -> edited.getOrDefault(each, new Edit(each, each.name(), each.value())))
            .map(each -> line(each.setting(), each.name(), each.value()))
            .sorted()
            .toList();
    List<String> actual =
        file.withText(text).settings().stream()
            .map(each -> line(each, each.name(), each.value()))
            .sorted()
            .toList();
    return actual.equals(expected);
  }

  private static String line(Setting setting, String name, String value) {
    return setting.document() + name + "=" + value;
  }

  /** Fails if the file was changed since it was read, may not be changed, or would lose bytes. */
  public void check() throws IOException {
    if (isNew) {
      return;
    }
    Path path = file.path();
    if (isPosix() && !Files.getPosixFilePermissions(path).contains(PosixFilePermission.OWNER_WRITE)
        || !Files.isWritable(path)) {
      throw new LatchkeyException(
          "%s is read-only".formatted(file),
          "Make it writable: `%s`."
              .formatted(
                  isPosix()
                      ? Shell.command("chmod u+w %s", file)
                      : Shell.command("attrib -r %s", path)));
    }
    boolean isWide = file.text().lastIndexOf(0, 3) >= 0;
    if (isWide || !file.isExact()) {
      throw TextFiles.notText(file.name(), isWide);
    }
    if (!Arrays.equals(FileLimit.read(path), file.text().getBytes(file.charset()))) {
      throw new LatchkeyException(
          "%s was changed by another program".formatted(file), "Run the command again.");
    }
  }

  /** Replaces the file in one step. The next run removes what a crash in between leaves. */
  void replace(String content) throws IOException {
    Path path = file.path();
    Path temporary = path.resolveSibling("." + path.getFileName() + ".latchkey");
    Files.deleteIfExists(temporary);
    try {
      if (isPosix()) {
        Files.createFile(
            temporary,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.setOwner(temporary, Files.getOwner(path));
      }
      Files.writeString(temporary, content, file.charset(), CREATE, WRITE, SYNC);
      if (isPosix()) {
        Files.setPosixFilePermissions(temporary, Files.getPosixFilePermissions(path));
      }
      BusyFiles.replace(temporary, path);
    } catch (IOException ex) {
      BusyFiles.deleteIfExists(temporary);
      throw ex;
    }
  }

  private boolean isPosix() {
    return Files.getFileAttributeView(file.path(), PosixFileAttributeView.class) != null;
  }

  private static List<String> diff(TextFile file, List<Edit> edits) {
    List<String> lines = new ArrayList<>(List.of(file.name()));
    for (Edit edit : edits) {
      lines.add("%5s - %s: ****".formatted(edit.setting().line(), edit.setting().name()));
      lines.add("      + %s: %s".formatted(edit.name(), edit.masked()));
    }
    return lines;
  }
}
