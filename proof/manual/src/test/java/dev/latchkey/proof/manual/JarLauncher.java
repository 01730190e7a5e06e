package dev.latchkey.proof.manual;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/**
 * Starts a jar at the end of the class path, and shows it the system properties of {@code java
 * -jar}. That option would put the jar first, so that no two builds could share a class archive.
 */
final class JarLauncher {

  /** The variable that hides this project's tests, which would make the application a test. */
  static final String PACKAGED = "PACKAGED";

  private JarLauncher() {}

  /** Takes the jar, and its arguments. */
  public static void main(String[] words) throws Throwable {
    System.setProperty("java.class.path", words[0]);
    System.setProperty("sun.java.command", String.join(" ", words));
    if (System.getenv(PACKAGED) != null) {
      Thread.currentThread().setContextClassLoader(new WithoutDirectories());
    }
    String name;
    try (JarFile jar = new JarFile(words[0])) {
      name = jar.getManifest().getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
    }
    Class<?> main = Class.forName(name);
    MethodHandles.privateLookupIn(main, MethodHandles.lookup())
        .findStatic(main, "main", MethodType.methodType(void.class, String[].class))
        .asFixedArity()
        .invokeExact(Arrays.copyOfRange(words, 1, words.length));
  }

  private static final class WithoutDirectories extends ClassLoader {

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
      return name.isEmpty() ? Collections.emptyEnumeration() : super.getResources(name);
    }
  }
}
