package dev.latchkey.autoconfigure.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.json.JsonFactory;

/**
 * The properties under {@code latchkey.} that there are, from the configuration metadata of the
 * modules on the class path.
 */
final class KnownProperties {

  private static final String METADATA = "META-INF/spring-configuration-metadata.json";

  /** Our own modules, and directories of classes while developing. */
  private static final Pattern OURS = Pattern.compile("file:.*|.*/latchkey-[^/]*\\.jar!/.*");

  private static final Pattern STORE = Pattern.compile("latchkey\\.((kms|store|vault)\\..*)");

  private KnownProperties() {}

  /** All names, with {@code [*]} for those of keysets and secrets. */
  static List<ConfigurationPropertyName> in(ClassLoader classLoader) {
    return classLoader == KnownProperties.class.getClassLoader() ? Own.KNOWN : read(classLoader);
  }

  /** Read once, for all application contexts of a process. */
  private static final class Own {
    private static final List<ConfigurationPropertyName> KNOWN =
        read(KnownProperties.class.getClassLoader());
  }

  private static List<ConfigurationPropertyName> read(ClassLoader classLoader) {
    List<ConfigurationPropertyName> known = new ArrayList<>();
    try {
      for (URL url : Collections.list(classLoader.getResources(METADATA))) {
        if (OURS.matcher(url.toString()).matches()) {
          read(url).stream()
              .filter(name -> name.startsWith("latchkey."))
              .flatMap(KnownProperties::withImported)
              .map(name -> ConfigurationPropertyName.of(name.replace(".*", "[*]")))
              .forEach(known::add);
        }
      }
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
    return List.copyOf(known);
  }

  /** What describes a store can also describe the one that a keyset is imported from. */
  private static Stream<String> withImported(String name) {
    Matcher store = STORE.matcher(name);
    return store.matches()
        ? Stream.of(name, "latchkey.keysets.*.import." + store.group(1))
        : Stream.of(name);
  }

  /** Reads tokens only: binding the JSON to a map would add a tenth of a second to startup. */
  private static List<String> read(URL url) throws IOException {
    List<String> names = new ArrayList<>();
    try (InputStream stream = url.openStream();
        JsonParser json = new JsonFactory().createParser(ObjectReadContext.empty(), stream)) {
      for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
        if (token == JsonToken.VALUE_STRING
            && "name".equals(json.currentName())
            && isInProperties(json.streamReadContext())) {
          names.add(json.getString());
        }
      }
    }
    return names;
  }

  private static boolean isInProperties(TokenStreamContext object) {
    return object.getNestingDepth() == 3
        && "properties".equals(object.getParent().getParent().currentName());
  }
}
