package dev.latchkey.command.internal.start;

/**
 * Starts the command in the same process, or refuses an older Java and names the required version.
 * This class is compiled for Java 8, so it must not refer to another class of Latchkey.
 */
public final class JavaCheck {

  private static final int NEEDED = 25;

  private static final String OF_RUNNABLE_JAR =
      "org.springframework.boot.loader.launch.JarLauncher";

  private JavaCheck() {}

  /** Starts the class in the property {@code latchkey-command.main}, or none if that is empty. */
  public static void main(String... arguments) throws ReflectiveOperationException {
    if (Double.parseDouble(System.getProperty("java.specification.version")) < NEEDED) {
      System.err.printf(
          "Latchkey needs Java %s or later, but found Java %s in %s: point JAVA_HOME and the PATH to a newer Java.%n",
          NEEDED, System.getProperty("java.version"), System.getProperty("java.home"));
      System.exit(1);
    }
    String main = System.getProperty("latchkey-command.main", OF_RUNNABLE_JAR);
    if (!main.isEmpty()) {
      Class.forName(main).getMethod("main", String[].class).invoke(null, (Object) arguments);
    }
  }
}
