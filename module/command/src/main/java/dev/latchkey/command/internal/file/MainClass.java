package dev.latchkey.command.internal.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Makes a module an application, even if another module depends on it. */
public final class MainClass {

  private static final Pattern ANNOTATION =
      Pattern.compile("(?m)^[ \\t]*(?:@\\w+[ \\t]+)*@(?:[\\w.]+\\.)?SpringBootApplication");

  /** A method {@code main} that starts Spring Boot, which needs no annotation. */
  private static final Pattern RUN =
      Pattern.compile(
          "(?m)^[\\w \\t]*\\b(?:void|fun) main\\b[^}]*?"
              + "(?:SpringApplication(?:\\.run|(?:Builder)?\\()|runApplication<)");

  private static final Pattern START =
      Pattern.compile("\\bmain\\s*\\(|Spring(?:Boot)?Application|SpringBootServletInitializer");

  private MainClass() {}

  public static boolean isIn(TextFile file) {
    return file.kind() == FileKind.SOURCE
        && (ANNOTATION.matcher(file.text()).find()
            || (file.text().contains(" main") && RUN.matcher(file.text()).find()));
  }

  public static boolean isIn(Path module) {
    return sources(module).stream().anyMatch(MainClass::isIn);
  }

  /** Returns whether a module has sources, and none of them could start an application. */
  public static boolean isRuledOutIn(Path module) {
    List<TextFile> sources = sources(module);
    return !sources.isEmpty() && sources.stream().noneMatch(it -> START.matcher(it.text()).find());
  }

  private static List<TextFile> sources(Path module) {
    Path main = module.resolve("src/main");
    List<TextFile> sources = new ArrayList<>();
    if (Files.isDirectory(main)) {
      ProjectFiles.below(main, path -> false)
          .read(name -> FileKind.of(name) == FileKind.SOURCE, sources::add);
    }
    return sources;
  }
}
