package dev.latchkey.command.internal.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListPropertyTests {

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      properties | list=${A:a}^b=1 | list=${A:a},db/{vendor}^b=1
      properties | list[0]=a | list[0]=a^list[1]=db/{vendor}
      yml | list: "a" # ours | list: "a,db/{vendor}" # ours
      yml | list: [a] | list: [a, "db/{vendor}"]
      yml | list:^- a # ours^b: 1 | list:^- a # ours^- db/{vendor}^b: 1
      yml | list: &shared a^b: *shared | list: &shared a^b: *shared
      yml | list: a^b: 1^b: 2 | list: a^b: 1^b: 2
      """)
  void appendsOnlyIfSpringBootReadsNoOtherChange(String extension, String before, String after)
      throws IOException {
    String name = "application." + extension;
    Path path = Files.writeString(directory.resolve(name), before.replace("^", "\r\n") + "\r\n");
    TextFile file = TextFile.read(path, name);
    List<Setting> elements =
        file.settings().stream().filter(it -> it.name().startsWith("list")).toList();

    assertThat(new ListProperty(file, "list", elements).append("db/{vendor}", new Changes()))
        .isEqualTo(!before.equals(after));

    assertThat(Files.readString(path)).isEqualTo(after.replace("^", "\r\n") + "\r\n");
  }
}
