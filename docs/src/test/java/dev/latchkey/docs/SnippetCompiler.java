package dev.latchkey.docs;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles snippets, each as a file of its own. */
final class SnippetCompiler {

  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  /** Shared, since it reads the index of every library on the class path once. */
  private static final StandardJavaFileManager FILES =
      COMPILER.getStandardFileManager(null, null, null);

  static {
    // as an option of each task, the class path would be read again
    FILES.handleOption("-cp", List.of(System.getProperty("java.class.path")).iterator());
  }

  private final Path output;

  SnippetCompiler(Path output) {
    this.output = output;
  }

  /** The errors, one per line, or an empty string. */
  String errors(String snippet) {
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    COMPILER
        .getTask(
            null,
            FILES,
            diagnostics,
            List.of("-proc:none", "-d", output.toString()),
            null,
            List.of(new Source(snippet)))
        .call();
    return diagnostics.getDiagnostics().stream()
        .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
        .map(Object::toString)
        .collect(Collectors.joining("\n"));
  }

  private static final class Source extends SimpleJavaFileObject {

    private final String text;

    Source(String text) {
      super(URI.create("string:///Snippet.java"), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public boolean isNameCompatible(String simpleName, Kind kind) {
      return !simpleName.endsWith("-info"); // a snippet may declare a public class
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }
}
