package dev.latchkey.sealed.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.store.internal.PutCommand;
import dev.latchkey.test.SecretSourceContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SealedSecretSourceTests extends SecretSourceContract {

  private Path file;

  private SecretSource source;

  @BeforeEach
  void create(@TempDir Path directory) {
    MasterKey key = MasterKey.generate();
    file = directory.resolve("my prod.sealed");
    SealedFileWriter.create(file, key);
    source = SealedSecretSource.at("file:" + file, () -> MasterKeys.of(key), PutCommand.PLAIN);
  }

  @Override
  protected SecretSource source() {
    return source;
  }

  @Override
  protected String newPath() {
    return "secret/" + super.newPath();
  }

  @Override
  protected void put(String path, Map<String, String> fields) {
    SealedFileWriter.update(file, it -> it.with(path, fields));
  }

  @Test
  void reportsNoChangeWhenAnotherSecretChanged() {
    put(path, Map.of("password", "one"));
    SecretValue held = source.readNewest(path).orElseThrow();
    put(newPath(), Map.of("password", "two"));

    assertThat(source.check(path, held)).isEqualTo(SecretSource.News.UNCHANGED);
  }

  @Test
  void keepsItsValuesWhenTheFileIsDamagedLater() throws IOException {
    put(path, Map.of("password", "one"));
    source.open();
    Files.writeString(file, "");

    assertThatThrownBy(() -> source.readNewest(path)).hasMessageContaining("has no header");
    assertThat(source.read(path, null).orElseThrow().get("password")).isEqualTo("one");
  }
}
