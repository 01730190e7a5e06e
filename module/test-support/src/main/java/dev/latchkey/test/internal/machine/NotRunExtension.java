package dev.latchkey.test.internal.machine;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Reports a test as not run if the machine lacks what it needs, and records it for the list at the
 * end of the build. Without a directory for that list, the test fails.
 */
public final class NotRunExtension
    implements InvocationInterceptor,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler {

  /** The configuration parameter that names the directory. */
  static final String DIRECTORY = "tests.not-run.directory";

  private final Map<String, String> needsOfInitializers = new ConcurrentHashMap<>();

  @Override
  public <T> T interceptTestClassConstructor(
      Invocation<T> invocation,
      ReflectiveInvocationContext<Constructor<T>> constructor,
      ExtensionContext context)
      throws Throwable {
    try {
      return invocation.proceed();
    } catch (Throwable failure) {
      throw outcome(context, failure);
    }
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw outcome(context, failure);
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw outcome(context, failure);
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw outcome(context, failure);
  }

  @Override
  public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw afterwards(context, failure);
  }

  @Override
  public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw afterwards(context, failure);
  }

  /** A cleanup cannot succeed if the setup was not run. */
  private Throwable afterwards(ExtensionContext context, Throwable failure) throws IOException {
    Optional<Throwable> notRun = context.getExecutionException().filter(NotRun.class::isInstance);
    return notRun.isPresent() ? notRun.get() : outcome(context, failure);
  }

  private Throwable outcome(ExtensionContext context, Throwable failure) throws IOException {
    Optional<String> directory =
        context.getConfigurationParameter(DIRECTORY).filter(each -> !each.isBlank());
    Class<?> tests = context.getRequiredTestClass();
    Optional<String> need =
        new Needs(name -> isTestCode(name, tests), needsOfInitializers).unmetIn(failure);
    if (directory.isEmpty() || need.isEmpty()) {
      return failure;
    }
    Files.writeString(
        Files.createDirectories(Path.of(directory.get())).resolve(UUID.randomUUID() + ".txt"),
        "%s\t%s\n".formatted(need.get(), tests.getNestHost().getSimpleName()));
    return new NotRun(need.get(), failure);
  }

  private static boolean isTestCode(String className, Class<?> tests) {
    try {
      Class<?> caller = Class.forName(className, false, tests.getClassLoader());
      return className.startsWith("dev.latchkey.test.")
          || caller.getProtectionDomain().equals(tests.getProtectionDomain());
    } catch (ClassNotFoundException ex) {
      return false;
    }
  }

  private static final class NotRun extends TestAbortedException {
    NotRun(String need, Throwable cause) {
      super("Not run. The test needs " + need, cause);
    }
  }
}
