package dev.latchkey.benchmarks.growth;

import static java.util.stream.Collectors.toMap;

import dev.latchkey.sealed.internal.MasterKey;
import dev.latchkey.sealed.internal.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Creates secrets with the fields {@code v0}, {@code v1} and so on, and returns their properties.
 */
final class Secrets {

  private Secrets() {}

  static String value(int number) {
    return "secret-%08x".formatted(number * 0x9E3779B9);
  }

  /** Mounts the secrets {@code s0}, {@code s1} and so on, each with the same number of fields. */
  static String mounted(Path root, int secrets, int fields) throws IOException {
    for (int i = 0; i < secrets * fields; i++) {
      Applications.write(root.resolve("s" + i / fields).resolve("v" + i), value(i));
    }
    return "latchkey.directory.root=%s\nlatchkey.directory.settle=0s\n"
        .formatted(Applications.spelled(root));
  }

  /** Returns the properties that refer to mounted secrets. */
  static String references(int secrets, int fields) {
    return Applications.lines(
        secrets * fields, i -> "app.values.v%d=${dir@s%d#v%d}".formatted(i, i / fields, i));
  }

  /** Seals the secret {@code secret/shop}. */
  static String sealed(Path directory, int fields) {
    Map<String, String> values =
        IntStream.range(0, fields).boxed().collect(toMap(i -> "v" + i, Secrets::value));
    Path file = directory.resolve("shop.sealed");
    Path keyFile = directory.resolve("shop.key");
    MasterKey key = MasterKey.generate();
    key.save(keyFile);
    SealedFileWriter.create(file, key);
    SealedFileWriter.update(file, it -> it.with("secret/shop", values));
    return "latchkey.sealed-file=%s\nlatchkey.master-key-file=%s\n"
        .formatted(file.toUri(), Applications.spelled(keyFile));
  }
}
