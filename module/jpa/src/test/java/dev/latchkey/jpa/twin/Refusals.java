package dev.latchkey.jpa.twin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The messages in the reference's table of what Hibernate's applications are refused. */
record Refusals(List<String> messages) {

  private static final Pattern MESSAGE = Pattern.compile("(?m)^\\| `([^`]+)` \\|");

  static Refusals fromTheReference() throws IOException {
    String page = Files.readString(Path.of("../../docs/fields/limits.md"));
    return new Refusals(MESSAGE.matcher(page).results().map(row -> row.group(1)).toList());
  }

  boolean lists(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .map(cause -> String.valueOf(cause.getMessage()))
        .anyMatch(text -> messages.stream().anyMatch(text::contains));
  }
}
