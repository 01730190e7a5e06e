package dev.latchkey.command.internal.rule;

import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.internal.UserPaths;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the configuration metadata on a class path says about properties. */
public final class PropertyMetadata {

  private static final List<String> FILES =
      List.of(
          "META-INF/spring-configuration-metadata.json",
          "META-INF/additional-spring-configuration-metadata.json");

  /** The beginning of a description says what the value is; the rest, what it is for. */
  private static final Pattern SECRET =
      Pattern.compile(
          "(?i)(?:\\S+ ){0,4}?(?:password|passphrase|secret|token|ticket|API key|private"
              + " key)\\b.*");

  private static final List<String> TEXTS =
      List.of("java.lang.String", "char[]", "java.lang.Object", "java.lang.CharSequence");

  private final Map<String, JsonNode> properties = new HashMap<>();

  private final Map<String, String> skipped = new TreeMap<>();

  /**
   * Reads the metadata of jars and directories. One that has none, or does not exist, is not an
   * error.
   *
   * @param classPath entries relative to the directory
   */
  public static PropertyMetadata on(Path directory, String classPath) throws IOException {
    PropertyMetadata metadata = new PropertyMetadata();
    List<URL> urls = new ArrayList<>();
    for (String each : classPath.split(File.pathSeparator)) {
      urls.add(UserPaths.in(directory, each).toUri().toURL());
    }
    try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), null)) {
      for (String file : FILES) {
        for (URL url : Collections.list(loader.findResources(file))) {
          metadata.read(url);
        }
      }
    }
    return metadata;
  }

  private void read(URL url) throws IOException {
    try {
      byte[] json = FileLimit.OTHER.read(url.openStream(), url.toString());
      for (JsonNode each : JsonMapper.shared().readTree(json).path("properties")) {
        properties.put(uniform(each.path("name").asString("")), each);
      }
    } catch (JacksonException ex) {
      // a broken file of a dependency changes nothing
    } catch (FileLimit.Exceeded ex) {
      skipped.put(url.toString(), ex.reason() + ", so its properties are judged without it");
    }
  }

  /** Returns why some metadata was not read, by its location. */
  public Map<String, String> skipped() {
    return skipped;
  }

  Stream<String> names() {
    return properties.values().stream().map(each -> each.path("name").asString(""));
  }

  /** Whether the property holds a number, a duration or the like; false if it is not known. */
  boolean isNoText(String property) {
    JsonNode found = find(property);
    String type = found == null ? "" : found.path("type").asString("");
    return !type.isEmpty() && !type.startsWith("java.util.") && !TEXTS.contains(type);
  }

  /** The description of a property whose value is a secret. */
  Optional<String> describesSecret(String property) {
    return Optional.ofNullable(find(property))
        .map(each -> each.path("description").asString(""))
        .filter(each -> SECRET.matcher(each).lookingAt());
  }

  private @Nullable JsonNode find(String property) {
    return properties.isEmpty() ? null : properties.get(uniform(property));
  }

  /** Environment variables and all other spellings of a name are the same property. */
  private static String uniform(String property) {
    return String.join("", Words.of(property));
  }
}
