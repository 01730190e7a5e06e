package dev.latchkey.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The command and the adapters only translate. If one of them needs a further internal type of
 * another module, the new code often belongs in that module.
 */
class InternalTypesTests {

  private static final Pattern INTERNAL_TYPE =
      Pattern.compile("dev\\.latchkey\\.([a-z0-9.]*\\binternal\\.[a-z0-9.]*[A-Z]\\w*)");

  @ParameterizedTest
  @ValueSource(strings = {"command", "jpa", "data-jdbc"})
  void namesOnlyTheListedTypesOfOtherModules(String module) throws IOException {
    Path allowed = Path.of("src/test/resources/dev/latchkey/architecture", module + ".txt");

    assertThat(namedBy(module))
        .as("the types in starter/%s", allowed)
        .isNotEmpty()
        .isSubsetOf(Files.readAllLines(allowed));
  }

  private static Set<String> namedBy(String module) throws IOException {
    Set<String> types = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("../module", module, "src/main/java"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
        INTERNAL_TYPE
            .matcher(Files.readString(file))
            .results()
            .forEach(type -> types.add(type.group(1)));
      }
    }
    types.removeIf(type -> type.startsWith(module.replace("-", "") + "."));
    return types;
  }
}
