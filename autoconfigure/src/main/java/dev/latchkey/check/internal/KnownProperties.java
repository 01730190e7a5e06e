package dev.latchkey.check.internal;

import dev.latchkey.internal.NearestName;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The properties under {@code latchkey.} in the configuration metadata of the modules on the class
 * path. A name is the list of its elements, with {@code *} for that of a keyset or secret.
 *
 * @param maps those that are maps
 */
record KnownProperties(List<List<String>> all, List<List<String>> maps) {

  static final String ANY = "*";

  private static final String METADATA = "META-INF/spring-configuration-metadata.json";

  /** Our own modules, and directories of classes while developing. */
  private static final Pattern OURS = Pattern.compile("file:.*|.*/latchkey-[^/]*\\.jar!/.*");

  private static final Pattern PUNCTUATION = Pattern.compile("[^a-z0-9]");

  /** What describes a store can also describe the one that a keyset is imported from. */
  private static final Pattern OF_STORE = Pattern.compile("^latchkey\\.(?=(kms|store|vault)\\.)");

  static KnownProperties in(ClassLoader classLoader) {
    try {
      List<JsonNode> properties =
          Collections.list(classLoader.getResources(METADATA)).stream()
              .filter(url -> OURS.matcher(url.toString()).matches())
              .flatMap(KnownProperties::read)
              .toList();
      return new KnownProperties(
          names(properties.stream()),
          names(
              properties.stream()
                  .filter(each -> each.path("type").asString("").startsWith("java.util.Map<"))));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private static List<List<String>> names(Stream<JsonNode> properties) {
    return properties
        .map(each -> each.path("name").asString(""))
        .filter(name -> name.startsWith("latchkey."))
        .flatMap(
            name -> Stream.of(name, OF_STORE.matcher(name).replaceFirst("$0keysets.*.import.")))
        .distinct()
        .map(name -> List.of(name.split("\\.")))
        .toList();
  }

  private static Stream<JsonNode> read(URL url) {
    try (InputStream stream = url.openStream()) {
      return JsonMapper.shared().readTree(stream).path("properties").valueStream();
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  boolean contains(List<String> name) {
    return all.stream().anyMatch(each -> each.size() == name.size() && starts(each, name))
        || isEntry(name);
  }

  /**
   * Whether a name is the key of a value in a map. The module that reads the map checks its keys.
   */
  boolean isEntry(List<String> name) {
    return maps.stream()
        .anyMatch(
            map ->
                map.size() < name.size()
                    && starts(map, name.subList(0, map.size()))
                    && below(map).isEmpty());
  }

  /** Returns the properties in a group; none if the name is not a group. */
  List<List<String>> below(List<String> name) {
    return all.stream().filter(each -> each.size() > name.size() && starts(each, name)).toList();
  }

  /** Returns a property that differs from a name by typos. */
  Optional<String> mistyped(List<String> name) {
    Stream<List<String>> alike = all.stream().filter(each -> each.size() == name.size());
    return NearestName.of(text(name), alike.map(each -> text(named(each, name))).sorted().toList());
  }

  /** Returns a property that a name resembles if one of its groups is left out. */
  Optional<String> shortened(List<String> name) {
    Map<String, String> whole = new TreeMap<>();
    for (List<String> each : all) {
      for (int i = 1; i < name.size() && each.size() == name.size() + 1; i++) {
        List<String> rest = new ArrayList<>(each);
        String group = rest.remove(i);
        if (!group.equals(ANY)) {
          List<String> meant = named(rest, name);
          String written = text(meant);
          meant.add(i, group);
          whole.putIfAbsent(written, text(meant));
        }
      }
    }
    return NearestName.of(text(name), whole.keySet()).map(whole::get);
  }

  /** Returns the group that a name's own is nested in, such as {@code latchkey.vault.ssl}. */
  Optional<List<String>> nestedGroup(List<String> name) {
    return all.stream()
        .filter(each -> each.size() > 3 && letters(each.get(2)).equals(letters(name.get(1))))
        .map(each -> each.subList(0, 3))
        .min(Comparator.comparing(KnownProperties::text));
  }

  /** Returns a property with the keyset or secret that another name has in the same place. */
  static List<String> named(List<String> property, List<String> name) {
    return IntStream.range(0, property.size())
        .mapToObj(
            i -> property.get(i).equals(ANY) && i < name.size() ? name.get(i) : property.get(i))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  static String text(List<String> name) {
    return String.join(".", name).replace(ANY, "<name>");
  }

  /** Returns what all spellings of a name have in common. */
  static String letters(String name) {
    return PUNCTUATION.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
  }

  private static boolean starts(List<String> property, List<String> name) {
    return IntStream.range(0, name.size())
        .allMatch(
            i ->
                property.get(i).equals(ANY)
                    || property.get(i).equals(name.get(i))
                    || letters(property.get(i)).equals(letters(name.get(i))));
  }
}
