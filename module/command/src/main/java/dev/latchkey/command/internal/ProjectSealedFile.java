package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.build.Build;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.sealed.internal.SealedFile;
import dev.latchkey.sealed.internal.SealedSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ResourceUtils;

/** Finds the sealed file of a configuration among the sources of its project. */
public record ProjectSealedFile(Build build, ConfigurableEnvironment environment) {

  public Path project() {
    return build.directory();
  }

  /**
   * The file, which need not exist.
   *
   * @throws LatchkeyException if the configuration has no sealed file
   */
  public Path file() {
    String location =
        SealedSettings.location(environment)
            .orElseThrow(
                () ->
                    new LatchkeyException(
                        "latchkey.sealed-file is not set",
                        "Name the profile that sets it with --profiles, or set the variable"
                            + " LATCHKEY_SEALED_FILE, for example to classpath:prod.sealed."));
    try {
      Path path =
          location.startsWith(ResourceUtils.FILE_URL_PREFIX)
              ? UserPaths.in(project(), ResourceUtils.getFile(location).getPath())
              : Path.of(location.replaceFirst("^classpath:/*", "src/main/resources/"));
      return (location.startsWith("classpath:") && Files.notExists(project().resolve(path))
              ? ApplicationResources.of(build).file(location.replaceFirst("^classpath:/*", ""))
              : project().resolve(path))
          .normalize();
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  public boolean isOfLibrary() {
    return SealedSettings.location(environment)
        .filter(each -> each.startsWith("classpath:"))
        .filter(each -> !file().startsWith(ApplicationResources.in(project(), "")))
        .isPresent();
  }

  /** Names the file in messages. */
  public String description() {
    Path file = file();
    return "sealed file " + (file.startsWith(project()) ? project().relativize(file) : file);
  }

  /**
   * Reads the file, and the master keys if any are set.
   *
   * @throws LatchkeyException if the file is missing or malformed, or a key is mistyped
   */
  public SealedSecrets open(Advice advice) {
    if (Files.notExists(file())) {
      throw new LatchkeyException(
          "The %s does not exist".formatted(description()),
          "Correct latchkey.sealed-file, or restore the file from Git. If the environment is new, run `%s`."
              .formatted(advice.command("secret", "keygen", "--key-file", "FILE")));
    }
    return new SealedSecrets(
        file(), description(), SealedFile.read(file()), SealedSettings.keys(environment));
  }
}
