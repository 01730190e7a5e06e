package dev.latchkey.proof.fuzzing;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/** The class that Jazzer runs. Its arguments are the name of a target and an empty directory. */
public final class Fuzzer {

  private static @Nullable Checks checks;

  private Fuzzer() {}

  public static void fuzzerInitialize(String[] arguments) throws Exception {
    LoggingSystem.get(Fuzzer.class.getClassLoader()).setLogLevel(null, LogLevel.OFF);
    checks = new Checks(Targets.named(arguments[0]).in(Path.of(arguments[1])));
  }

  public static void fuzzerTestOneInput(byte[] input) throws Exception {
    requireNonNull(checks).run(Input.of(input));
  }
}
