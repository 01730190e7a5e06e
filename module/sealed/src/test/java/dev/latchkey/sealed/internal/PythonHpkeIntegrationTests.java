package dev.latchkey.sealed.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.process.Programs;
import dev.latchkey.test.internal.process.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The manual's program, with an HPKE library that shares no code with Tink. */
class PythonHpkeIntegrationTests {

  @Test
  void opensWhatLatchkeySealed(@TempDir Path directory) throws IOException {
    MasterKey key = MasterKey.generate();
    key.save(directory.resolve("prod.key"));
    Map<String, String> fields =
        Map.of("empty", "", "block", "x".repeat(32), "a b#[0]", "é🔑\r\n\u0080\0");
    Files.writeString(
        directory.resolve("prod.sealed"),
        "# production\n\n" + SealedFile.empty(key, "f").with("secret/shop", fields).text());
    Files.writeString(directory.resolve("unseal.py"), FormatsPage.find("(?s)```python\n(.*?)```"));

    String output =
        Programs.run(
            Python.with(
                    Python.install("pyhpke", "pyhpke==0.6.5"),
                    "unseal.py",
                    "prod.key",
                    "prod.sealed")
                .directory(directory.toFile()));

    assertThat(JsonMapper.shared().readValue(output, Object.class))
        .isEqualTo(Map.of("secret/shop", fields));
  }
}
