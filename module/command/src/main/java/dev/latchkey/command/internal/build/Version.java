package dev.latchkey.command.internal.build;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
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

  /** Returns the commit in the manifests, which a build from a source archive lacks. */
  private static Optional<String> commit() throws IOException {
    for (URL each :
        Collections.list(Version.class.getClassLoader().getResources(JarFile.MANIFEST_NAME))) {
      try (InputStream stream = each.openStream()) {
        String commit = new Manifest(stream).getMainAttributes().getValue("Latchkey-Commit");
        if (commit != null) {
          return Optional.of(commit).filter(it -> !it.isBlank());
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public String[] getVersion() throws IOException {
    String version = "latchkey " + current().orElse("(unknown version)");
    return commit()
        .map(it -> new String[] {version, "commit " + it})
        .orElse(new String[] {version});
  }
}
