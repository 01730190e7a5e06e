package dev.latchkey.command.internal.edit;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A list in one document of a configuration file.
 *
 * @param elements one setting with commas, or one setting for each element
 */
public record ListProperty(TextFile file, String name, List<Setting> elements) {

  /** Adds an element at the end. Returns false if the file cannot be changed safely. */
  public boolean append(String element, Changes changes) throws IOException {
    TextFile now = TextFile.read(file.path().toRealPath(), file.name());
    Optional<LoadedProperties> before = LoadedProperties.of(now, now.text());
    for (String text : candidates(now.text(), element).toList()) {
      Optional<LoadedProperties> after = LoadedProperties.of(now, text);
      if (before.isPresent()
          && after.isPresent()
          && before.get().gainOnly(name, element, after.get())) {
        return write(new ChangedFile(now, text, List.of()), changes);
      }
    }
    return false;
  }

  private static boolean write(ChangedFile changed, Changes changes) throws IOException {
    try {
      changed.check();
    } catch (LatchkeyException ex) {
      return false; // the caller prints the change instead
    }
    changes.write(changed);
    return true;
  }

  private Stream<String> candidates(String text, String element) {
    Setting last = elements.getLast();
    String lineBreak = text.contains("\r\n") ? "\r\n" : "\n";
    String indent = text.substring(text.lastIndexOf('\n', last.start()) + 1, last.start());
    int endOfLine = (text + lineBreak).indexOf(lineBreak, last.end());
    return Stream.of(
        inserted(text, last.end(), "," + element),
        inserted(text, last.end() - 1, "," + element), // before a closing quote
        inserted(text, last.end(), ", \"" + element + "\""),
        inserted(
            text,
            endOfLine,
            lineBreak
                + indent.replace("[" + (elements.size() - 1) + "]", "[" + elements.size() + "]")
                + element));
  }

  private static String inserted(String text, int offset, String more) {
    return text.substring(0, offset) + more + text.substring(offset);
  }
}
