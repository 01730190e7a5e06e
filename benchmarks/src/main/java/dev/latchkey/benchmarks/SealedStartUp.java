package dev.latchkey.benchmarks;

import dev.latchkey.benchmarks.StartUpRounds.Application;
import dev.latchkey.sealed.internal.MasterKey;
import dev.latchkey.sealed.internal.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jasypt.util.text.AES256TextEncryptor;
import org.springframework.util.FileSystemUtils;

/**
 * Measures the startup of a web application with 20 secrets from a sealed file, from mounted files
 * and from jasypt-spring-boot, and with larger sealed files. The argument is the number of rounds
 * (default: 15).
 */
public final class SealedStartUp {

  private static final int SECRETS = 20;

  private static final List<String> ONLY_LATCHKEY =
      List.of("spring-cloud-", "latchkey-test-", "jasypt");

  private static final List<String> ONLY_JASYPT =
      List.of("spring-cloud-", "spring-vault-", "latchkey-", "tink-");

  private SealedStartUp() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 15;
    Path directory = Files.createTempDirectory("latchkey-sealed");
    try {
      List<Application> applications = new ArrayList<>();
      List<String> neither = Stream.concat(ONLY_JASYPT.stream(), Stream.of("jasypt")).toList();
      applications.add(application("Plaintext", neither, SealedStartUp::value));
      // only the Maven profile has it, since it would configure itself in every other benchmark
      if (System.getProperty("java.class.path").contains("jasypt-spring-boot-starter")) {
        applications.add(jasypt());
      }
      applications.add(mounted(directory));
      for (int size : List.of(SECRETS, 200, 2000)) {
        applications.add(sealed(size, directory));
      }
      new StartUpRounds(rounds, () -> 0, List.of())
          .measure(applications, applications.get(1).name());
    } finally {
      FileSystemUtils.deleteRecursively(directory);
    }
  }

  private static Application jasypt() {
    AES256TextEncryptor defaults = new AES256TextEncryptor();
    defaults.setPassword("benchmark");
    return application(
        "jasypt-spring-boot",
        ONLY_JASYPT,
        i -> "ENC(%s)".formatted(defaults.encrypt(value(i))),
        "--jasypt.encryptor.password=benchmark",
        // The defaults of version 4, which are far cheaper than those of version 7.
        "--jasypt.encryptor.algorithm=PBEWITHHMACSHA512ANDAES_256",
        "--jasypt.encryptor.key-obtention-iterations=1000");
  }

  private static Application mounted(Path directory) throws IOException {
    Path secret = Files.createDirectory(directory.resolve("shop"));
    for (int i = 0; i < SECRETS; i++) {
      Files.writeString(secret.resolve("value" + i), value(i));
    }
    return application(
        "Mounted files",
        ONLY_LATCHKEY,
        i -> "${dir@shop#value" + i + "}",
        "--latchkey.directory.root=" + directory);
  }

  /** Startup opens every line, although the application refers to only twenty. */
  private static Application sealed(int size, Path directory) {
    Map<String, String> fields = new HashMap<>();
    IntStream.range(0, size).forEach(i -> fields.put("value" + i, value(i)));
    Path keyFile = directory.resolve(size + ".key");
    Path file = directory.resolve(size + ".sealed");
    MasterKey key = MasterKey.generate();
    key.save(keyFile);
    SealedFileWriter.create(file, key);
    SealedFileWriter.update(file, it -> it.with("secret/shop", fields));
    return application(
        "Sealed file of " + size,
        ONLY_LATCHKEY,
        i -> "${vault@secret/shop#value" + i + "}",
        "--latchkey.sealed-file=file:" + file,
        "--latchkey.master-key-file=" + keyFile);
  }

  private static Application application(
      String name, List<String> without, IntFunction<String> property, String... settings) {
    List<String> arguments = new ArrayList<>(List.of(settings));
    arguments.add("--app.values=" + SECRETS);
    IntStream.range(0, SECRETS)
        .forEach(i -> arguments.add("--app.value" + i + "=" + property.apply(i)));
    return new Application(name, without, arguments, false);
  }

  private static String value(int index) {
    return "v" + index;
  }
}
