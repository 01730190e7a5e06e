package dev.latchkey.sealed.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.NewerFormatException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Checks the form of a sealed file, without its key. No message quotes a line that it does not
 * understand, since that may be a secret in plaintext.
 */
final class SealedFileParser {

  static final String HEADER = "latchkey-sealed-1";

  private static final Pattern NEWER_HEADER = Pattern.compile("latchkey-sealed-([2-9]|[1-9]\\d)");

  private static final Pattern CONFLICT = Pattern.compile("<{7}|={7}|>{7}|\\|{7}");

  private static final Pattern WORD = Pattern.compile("[^\\h\\v]+");

  private final String location;

  private final NavigableMap<String, Entry> entries = new TreeMap<>();

  private @Nullable Header header;

  /** The header, and the index of its line. */
  record Header(SealingKey key, int index) {}

  /** A field, and the index of its line. */
  record Entry(SealedLine line, int index) {}

  /** The header of a file, and its fields by name. */
  record Contents(Header header, NavigableMap<String, Entry> entries) {}

  private SealedFileParser(String location) {
    this.location = location;
  }

  static Contents parse(List<String> lines, String location) {
    SealedFileParser parser = new SealedFileParser(location);
    for (int index = 0; index < lines.size(); index++) {
      parser.accept(
          WORD.matcher(lines.get(index)).results().map(MatchResult::group).toList(), index);
    }
    if (parser.header == null) {
      throw parser.noHeader();
    }
    return new Contents(parser.header, parser.entries);
  }

  private void accept(List<String> words, int index) {
    if (words.isEmpty() || words.get(0).startsWith("#")) {
      return;
    }
    if (CONFLICT.matcher(words.get(0)).lookingAt()) {
      throw refused(
          index,
          "is a conflict marker",
          "Finish the merge: keep one header and one line for each name, and delete the markers. That needs no key.");
    }
    if (header == null) {
      header = new Header(key(words, index), index);
    } else if (words.get(0).equals(HEADER)) {
      throw refused(
          index,
          "repeats the header",
          "Keep only the header and the lines of the current master key.");
    } else {
      add(words, index, header.key());
    }
  }

  private SealingKey key(List<String> words, int index) {
    Matcher newer = NEWER_HEADER.matcher(words.get(0));
    if (newer.matches()) {
      throw new NewerFormatException(
          "The sealed file %s has format %s; this version of Latchkey reads format 1"
              .formatted(location, newer.group(1)));
    }
    if (!words.get(0).equals(HEADER)) {
      throw noHeader();
    }
    return SealedLine.decode(words.size() == 2 ? words.get(1) : "")
        .filter(bytes -> bytes.length == SealingKey.BYTES)
        .map(SealingKey::of)
        .orElseThrow(() -> damagedHeader(location, index));
  }

  private void add(List<String> words, int index, SealingKey key) {
    SealedLine line =
        SealedLine.parse(words)
            .orElseThrow(
                () ->
                    refused(
                        index,
                        "is damaged: expected PATH#FIELD and a whole ciphertext",
                        "Restore the line from Git. Or delete it, and seal its value with `latchkey secret put PATH FIELD`."));
    if (!line.keyId().equals(key.id())) {
      throw refused(
          index,
          "is sealed for master key %s, but the header has key %s"
              .formatted(line.keyId(), key.id()),
          "If the line is from another environment, or from a branch before `latchkey secret rekey`, delete it and run `%s`. If the header was changed, restore it from Git."
              .formatted(line.putCommand()));
    }
    Entry earlier = entries.putIfAbsent(line.name(), new Entry(line, index));
    if (earlier != null) {
      throw refused(
          index,
          "repeats %s from line %s".formatted(line.name(), earlier.index() + 1),
          "Delete the outdated line. `git blame` shows when each was written.");
    }
  }

  private LatchkeyException noHeader() {
    return new LatchkeyException(
        "The sealed file %s has no header".formatted(location),
        "Check that it is the right file, or restore it from Git. Its first line begins with %s."
            .formatted(HEADER));
  }

  static LatchkeyException damagedHeader(String location, int index) {
    return refused(location, index, "has a damaged public key", "Restore the header from Git.");
  }

  private LatchkeyException refused(int index, String finding, String fix) {
    return refused(location, index, finding, fix);
  }

  static LatchkeyException refused(String location, int index, String finding, String fix) {
    return new LatchkeyException(
        "The sealed file %s: line %s %s".formatted(location, index + 1, finding), fix);
  }
}
