package dev.latchkey.sealed.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.HybridEncrypt;
import dev.latchkey.LatchkeyException;
import dev.latchkey.sealed.internal.SealedFileParser.Contents;
import dev.latchkey.sealed.internal.SealedFileParser.Entry;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The text of a well-formed sealed file. Adding a value needs no key, and leaves all other lines as
 * they are, so that Git merges changes of different secrets.
 *
 * <p>Paths are percent-encoded, as in a reference. Fields are not.
 */
public final class SealedFile {

  /** The most that {@link TextFiles} reads. */
  private static final int MAX_BYTES = 1 << 20;

  private final String text;

  private final String location;

  private final Contents contents;

  private SealedFile(String text, String location) {
    this.text = text;
    this.location = location;
    this.contents = SealedFileParser.parse(text.lines().toList(), location);
  }

  /** A file without secrets. {@code location} names it in messages. */
  public static SealedFile empty(MasterKey key, String location) {
    return parse(header(key) + "\n", location);
  }

  /** A file for the same master key, without secrets. */
  public SealedFile emptied() {
    return parse(SealedFileParser.HEADER + " " + contents.header().key().base64() + "\n", location);
  }

  /** Parses a file, and refuses it if any line is malformed, repeated, or for another key. */
  public static SealedFile parse(String text, String location) {
    return new SealedFile(text, location);
  }

  public static SealedFile read(Path file) {
    return parse(SealedLocation.read(file), file.toString());
  }

  public String text() {
    return text;
  }

  public String location() {
    return location;
  }

  /** The ID of the master key that opens the file. */
  public String keyId() {
    return contents.header().key().id();
  }

  public Set<String> paths() {
    return contents.entries().values().stream()
        .map(entry -> entry.line().path())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  public Set<String> fields(String path) {
    return entriesOf(path).stream()
        .map(entry -> entry.line().field())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Collection<Entry> entriesOf(String path) {
    return contents.entries().subMap(path + "#", path + "#" + Character.MAX_VALUE).values();
  }

  public boolean isOpenedBy(MasterKeys keys) {
    return keys.find(this::isSealedFor).isPresent();
  }

  boolean isSealedFor(MasterKey key) {
    return key.sealingKey().equals(contents.header().key());
  }

  /** Decrypts the fields of one path. Fails without the file's key, even if there are none. */
  public Map<String, String> open(String path, MasterKeys keys) {
    return decrypt(entriesOf(path), keys).getOrDefault(path, Map.of());
  }

  /** Decrypts all fields, by path. */
  public Map<String, Map<String, String>> openAll(MasterKeys keys) {
    return decrypt(contents.entries().values(), keys);
  }

  private Map<String, Map<String, String>> decrypt(Collection<Entry> entries, MasterKeys keys) {
    HybridDecrypt key = unsealing(keys);
    Map<String, Map<String, String>> paths = new LinkedHashMap<>();
    for (Entry entry : entries) {
      paths
          .computeIfAbsent(entry.line().path(), path -> new LinkedHashMap<>())
          .put(entry.line().field(), value(entry, key));
    }
    return paths;
  }

  private HybridDecrypt unsealing(MasterKeys keys) {
    return keys.find(this::isSealedFor)
        .orElseThrow(() -> keys.lack(subject(), keyId()))
        .unsealing();
  }

  private String value(Entry entry, HybridDecrypt key) {
    return entry
        .line()
        .open(key)
        .orElseThrow(
            () ->
                SealedFileParser.refused(
                    location,
                    entry.index(),
                    "is damaged: its name or its ciphertext was changed",
                    "Restore the line from Git. Or delete it, and run `%s`. A value opens only under the name that it was sealed with."
                        .formatted(entry.line().putCommand())));
  }

  /** Adds or replaces fields. A new line follows the line whose name sorts before its own. */
  public SealedFile with(String path, Map<String, String> fields) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    List<SealedLine> added = new ArrayList<>();
    try {
      HybridEncrypt key = contents.header().key().encryption();
      for (Map.Entry<String, String> field : fields.entrySet()) {
        SealedLine line = SealedLine.seal(path, field.getKey(), field.getValue(), key);
        Entry replaced = contents.entries().get(line.name());
        if (replaced != null) {
          lines.set(replaced.index(), line.text());
        } else {
          added.add(line);
        }
      }
    } catch (GeneralSecurityException ex) {
      throw SealedFileParser.damagedHeader(location, contents.header().index());
    }
    // from the end, so that the indexes of earlier lines stay valid
    added.sort(Comparator.comparingInt(this::indexFor).thenComparing(SealedLine::name).reversed());
    added.forEach(line -> lines.add(indexFor(line), line.text()));
    return of(lines);
  }

  private int indexFor(SealedLine added) {
    Map.Entry<String, Entry> before = contents.entries().lowerEntry(added.name());
    return 1 + (before == null ? contents.header().index() : before.getValue().index());
  }

  /** Removes those of these fields that the file has. */
  public SealedFile without(String path, Set<String> fields) {
    List<String> lines = new ArrayList<>(text.lines().toList());
    entriesOf(path).stream()
        .filter(entry -> fields.contains(entry.line().field()))
        .sorted(Comparator.comparingInt(Entry::index).reversed())
        .forEach(entry -> lines.remove(entry.index()));
    return of(lines);
  }

  /** Seals all values for another key. */
  public SealedFile rekeyed(MasterKeys current, MasterKey next) {
    HybridDecrypt from = unsealing(current);
    List<String> lines = new ArrayList<>(text.lines().toList());
    lines.set(contents.header().index(), header(next));
    try {
      HybridEncrypt to = next.sealingKey().encryption();
      for (Entry entry : contents.entries().values()) {
        SealedLine line = entry.line();
        lines.set(
            entry.index(),
            SealedLine.seal(line.path(), line.field(), value(entry, from), to).text());
      }
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException("Tink could not encrypt for " + next, ex);
    }
    return of(lines);
  }

  private SealedFile of(List<String> lines) {
    // a checkout on Windows has two bytes at the end of each line, and must open too
    if (lines.stream().mapToLong(line -> line.getBytes(UTF_8).length + 2L).sum() > MAX_BYTES) {
      throw new LatchkeyException(
          subject() + " would be larger than 1 MiB, its limit",
          "Delete the lines of unused secrets. Mount large values as files, and refer to them with dir@.");
    }
    String end = text.contains("\r\n") ? "\r\n" : "\n";
    return parse(String.join(end, lines) + end, location);
  }

  private static String header(MasterKey key) {
    return SealedFileParser.HEADER + " " + key.sealingKey().base64();
  }

  /** Names the file at the beginning of a message. */
  String subject() {
    return "The sealed file " + location;
  }
}
