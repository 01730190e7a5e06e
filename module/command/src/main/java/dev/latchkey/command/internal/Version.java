package dev.latchkey.command.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/** The version of the command, which Maven writes into the jar. */
public final class Version implements IVersionProvider {

  /** Returns the command's version, or empty if the command does not run from a jar. */
  public static Optional<String> current() {
    try (InputStream stream =
        Version.class.getResourceAsStream(
            "/META-INF/maven/dev.latchkey/latchkey-command/pom.properties")) {
      Properties properties = new Properties();
      if (stream != null) {
        properties.load(stream);
      }
      return Optional.ofNullable(properties.getProperty("version"));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  @Override
  public String[] getVersion() {
    return new String[] {"latchkey " + current().orElse("(unknown version)")};
  }
}
