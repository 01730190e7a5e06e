package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files of a project. Each character of a text is one byte. */
record TestProject(Path directory) {

  private static final String RESOURCES = "src/main/resources/";

  TestProject file(String name, String text) {
    try {
      Files.createDirectories(directory.resolve(name).getParent());
      Files.writeString(directory.resolve(name), text, ISO_8859_1);
      return this;
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  TestProject resource(String name, String text) {
    return file(RESOURCES + name, text);
  }

  Path resource(String name) {
    return directory.resolve(RESOURCES + name);
  }

  Run run(String... arguments) {
    return Run.in(directory, arguments);
  }
}
