package dev.latchkey.rabbitmq;

import dev.latchkey.test.internal.process.Programs;
import dev.latchkey.test.internal.software.Software;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * RabbitMQ and the Erlang that it runs on: those on the {@code PATH}, or else Debian's packages.
 *
 * @param server the script that starts the server
 * @param erlang the directory of {@code erl}, which that script looks for on its path
 */
record RabbitBinaries(Path server, Path erlang, Path epmd) {

  /** What the package's own script does, but for the directory. */
  private static final String ERL =
      """
      #!/bin/sh
      export ROOTDIR='%s' BINDIR='%s' EMU=beam PROGNAME=erl
      exec "$BINDIR/erlexec" "$@"
      """;

  static RabbitBinaries find() {
    Optional<Path> server = Programs.onPath("rabbitmq-server");
    Optional<Path> erl = Programs.onPath("erl");
    Optional<Path> epmd = Programs.onPath("epmd");
    if (server.isEmpty() || erl.isEmpty() || epmd.isEmpty()) {
      return unpacked();
    }
    // Debian's script on the PATH switches to the system's user and directories
    Path script =
        Software.of(server.get())
            .file(
                "lib/rabbitmq/bin/rabbitmq-server", "sbin/rabbitmq-server", "bin/rabbitmq-server");
    return new RabbitBinaries(script, erl.get().getParent(), epmd.get());
  }

  private static RabbitBinaries unpacked() {
    Path prefix =
        Software.fromApt(
                "rabbitmq-server",
                "rabbitmq-server",
                "erlang-base",
                "erlang-asn1",
                "erlang-crypto",
                "erlang-eldap",
                "erlang-inets",
                "erlang-mnesia",
                "erlang-os-mon",
                "erlang-parsetools",
                "erlang-public-key",
                "erlang-runtime-tools",
                "erlang-ssl",
                "erlang-syntax-tools",
                "erlang-tools",
                "erlang-xmerl")
            .prefix();
    Path runtime = only(prefix.resolve("lib/erlang"), "erts-").resolve("bin");
    Path erlang = prefix.resolve("latchkey");
    try {
      Path erl = Files.createTempFile(Files.createDirectories(erlang), "erl", "");
      Files.writeString(erl, ERL.formatted(prefix.resolve("lib/erlang"), runtime));
      if (!erl.toFile().setExecutable(true)) {
        throw new IllegalStateException(erl + " cannot be made executable");
      }
      Files.move(erl, erlang.resolve("erl"), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
    return new RabbitBinaries(
        only(prefix.resolve("lib/rabbitmq/lib"), "rabbitmq_server-")
            .resolve("sbin/rabbitmq-server"),
        erlang,
        runtime.resolve("epmd"));
  }

  private static Path only(Path directory, String prefix) {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(each -> each.getFileName().toString().startsWith(prefix))
          .findFirst()
          .orElseThrow();
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }
}
