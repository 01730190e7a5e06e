package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.command.internal.build.PomXml;
import dev.latchkey.command.internal.file.FileLimit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.w3c.dom.Element;

/** The named queries in Spring Data's properties files, and in JPA's mapping files. */
record NamedQueries(Properties ofSpringData, Map<String, String> jpql, Map<String, String> sql) {

  static NamedQueries in(List<Path> files, Environment environment) throws IOException {
    List<String> resources =
        Binder.get(environment)
            .bind("spring.jpa.mapping-resources", Bindable.listOf(String.class))
            .orElseGet(List::of);
    NamedQueries all = new NamedQueries(new Properties(), new HashMap<>(), new HashMap<>());
    for (Path file : files) {
      String path = StringUtils.cleanPath(file.toString());
      if (file.endsWith("META-INF/jpa-named-queries.properties")
          || file.endsWith("META-INF/jdbc-named-queries.properties")) {
        all.ofSpringData.load(new ByteArrayInputStream(FileLimit.read(file)));
      } else if (file.endsWith("META-INF/orm.xml")
          || resources.stream().anyMatch(it -> path.endsWith("/" + it))) {
        for (Element mappings : PomXml.read(PomXml.open(file, path)).stream().toList()) {
          add(mappings, "named-query", all.jpql);
          add(mappings, "named-native-query", all.sql);
        }
      }
    }
    return all;
  }

  private static void add(Element mappings, String element, Map<String, String> queries) {
    for (Element each : PomXml.all(mappings.getElementsByTagName(element)).toList()) {
      PomXml.text(each, "query").ifPresent(it -> queries.put(each.getAttribute("name"), it));
    }
  }

  /** Returns the query of a name. Spring Data prefers its own files. */
  @Nullable String find(String name, boolean isNative) {
    return ofSpringData.getProperty(name, (isNative ? sql : jpql).get(name));
  }
}
