package dev.latchkey.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** The class path on which programs of this module run with a release. */
public final class ReleaseClassPath {

  private ReleaseClassPath() {}

  /** Returns these classes, the jars of the release, and the libraries of that release. */
  public static String of(Path checkout) throws Exception {
    Path list = checkout.resolve("compatibility/releases/target/classpath.txt");
    assertThat(list)
        .withFailMessage("%s is missing. Build the release as compatibility/README.md says.", list)
        .exists();
    Path programs =
        Path.of(ReleaseClassPath.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    return programs + File.pathSeparator + Files.readString(list);
  }
}
