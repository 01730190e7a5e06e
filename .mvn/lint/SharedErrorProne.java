import com.google.errorprone.ErrorProneJavaCompiler;
import com.google.errorprone.scanner.ScannerSupplier;
import com.uber.nullaway.NullAway;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import org.apache.tools.ant.BuildException;
import org.apache.tools.ant.taskdefs.compilers.DefaultCompilerAdapter;
import org.apache.tools.ant.types.Commandline;

/**
 * Compiles with the Error Prone and NullAway on Ant's class path. As plugins of javac, they would
 * be loaded again for each module, which takes longer than most modules' checks.
 */
public final class SharedErrorProne extends DefaultCompilerAdapter {

  @Override
  public boolean execute() {
    List<String> options =
        List.of(setupModernJavacCommandlineSwitches(new Commandline()).getArguments());
    JavaCompiler compiler =
        getJavac().getTaskName().equals("nullaway")
            ? new ErrorProneJavaCompiler(ScannerSupplier.fromBugCheckerClasses(NullAway.class))
            : new ErrorProneJavaCompiler();
    StringWriter findings = new StringWriter();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      return compiler
          .getTask(findings, files, null, options, null, files.getJavaFileObjects(compileList))
          .call();
    } catch (IOException ex) {
      throw new BuildException(ex);
    } finally {
      findings.toString().lines().forEach(getJavac()::log);
    }
  }
}
