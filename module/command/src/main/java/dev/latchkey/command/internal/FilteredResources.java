package dev.latchkey.command.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.command.internal.file.FileLimit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.FileUrlResource;
import org.springframework.core.io.Resource;

/**
 * Loads configuration files as Maven copies them: with values for {@code @project.version@} and the
 * like, which is not valid YAML. Here, only the name of the project has one, since it is often that
 * of the application.
 */
final class FilteredResources extends DefaultResourceLoader {

  /** The lookahead spares all other characters the slow lookbehind. */
  private static final Pattern NAME =
      Pattern.compile("(?=@)(?<=[:=-][ \t]{0,9}['\"]?)@(?<name>[\\w.-]+)@");

  private static final Pattern ARTIFACT =
      Pattern.compile("(?s)^(?:.*</parent>)?.*?<artifactId>\\s*(?<name>[\\w.-]+)");

  private final Path project;

  private final ApplicationResources resources;

  private String lastRead = "the configuration";

  FilteredResources(ApplicationResources resources, ClassLoader classes) {
    super(classes);
    this.project = resources.application();
    this.resources = resources;
  }

  @Override
  public Resource getResource(String location) {
    Resource found = super.getResource(location);
    try {
      if (found instanceof ClassPathResource resource) {
        // Boot's parent filters only application*, but other YAML with @name@ needs a filter too
        boolean filters = resource.getPath().matches("(?:.*/)?application[^/]*|.*\\.ya?ml");
        return inLibrary(resource.getPath(), filters)
            .orElseGet(() -> new Limited(resource.getPath(), getClassLoader()));
      }
      if (!(found instanceof FileUrlResource)) {
        return found;
      }
      // the application's resources represent its whole class path
      Path own = ApplicationResources.in(project, "");
      Path file = found.getFile().toPath();
      Resource plain = new Filtered(project.resolve(file), project, true);
      return file.startsWith(own)
          ? inLibrary(own.relativize(file).toString().replace('\\', '/'), true).orElse(plain)
          : plain;
    } catch (IOException ex) {
      return found; // which does not exist
    }
  }

  private Optional<Resource> inLibrary(String name, boolean filters) throws IOException {
    Path module = resources.moduleOf(name);
    return module.equals(project)
        ? Optional.empty()
        : Optional.of(new Filtered(ApplicationResources.in(module, name), module, filters));
  }

  /** Applies the limits to a file that Spring Boot is about to open without this loader. */
  void check(Path file) {
    try {
      new Filtered(file, project, false).getInputStream().close();
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** The file that was opened last, which is the one that Spring Boot failed to parse. */
  String lastRead() {
    return lastRead;
  }

  private static InputStream checked(byte[] content, String name) {
    FileLimit.checkAliases(content, name);
    return new ByteArrayInputStream(content);
  }

  private static String filtered(String text, Path module) {
    return NAME.matcher(text)
        .replaceAll(
            name ->
                name.group(1).matches("(?:project|pom)\\.(?:artifactId|name)")
                    ? artifact(module)
                    : "");
  }

  private static String artifact(Path module) {
    try {
      Path pom = module.resolve("pom.xml");
      Matcher artifact =
          ARTIFACT.matcher(Files.exists(pom) ? new String(FileLimit.read(pom), ISO_8859_1) : "");
      return artifact.find() ? artifact.group("name") : String.valueOf(module.getFileName());
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private final class Filtered extends FileUrlResource {

    private final Path module;
    private final boolean filters;

    private Filtered(Path file, Path module, boolean filters) throws IOException {
      super(file.toUri().toURL());
      this.module = module;
      this.filters = filters;
    }

    @Override
    public InputStream getInputStream() throws IOException {
      Path file = getFile().toPath();
      lastRead = (file.startsWith(module) ? project.relativize(file) : file).toString();
      // any byte is a character in ISO 8859-1
      String text =
          new String(FileLimit.CONFIGURATION.read(super.getInputStream(), lastRead), ISO_8859_1);
      return checked((filters ? filtered(text, module) : text).getBytes(ISO_8859_1), lastRead);
    }
  }

  private static final class Limited extends ClassPathResource {

    private Limited(String path, @Nullable ClassLoader classes) {
      super(path, classes);
    }

    @Override
    public InputStream getInputStream() throws IOException {
      String name = CLASSPATH_URL_PREFIX + getPath();
      return checked(FileLimit.CONFIGURATION.read(super.getInputStream(), name), name);
    }
  }
}
