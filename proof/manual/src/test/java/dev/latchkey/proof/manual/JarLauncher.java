package dev.latchkey.proof.manual;

import dev.latchkey.store.internal.disk.ProcessKind;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Starts a jar at the end of the class path, and shows it the system properties of {@code java
 * -jar}. That option would put the jar first, so that no two builds could share a class archive.
 */
final class JarLauncher {

  /** The variable that makes the application a server, although tests are on its class path. */
  static final String SERVER = "IS_SERVER";

  private JarLauncher() {}

  /** Takes the jar, and its arguments. */
  public static void main(String[] words) throws Throwable {
    System.setProperty("java.class.path", words[0]);
    System.setProperty("sun.java.command", String.join(" ", words));
    String name;
    try (JarFile jar = new JarFile(words[0])) {
      name = jar.getManifest().getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
    }
    Class<?> main = Class.forName(name);
    MethodHandle start =
        MethodHandles.privateLookupIn(main, MethodHandles.lookup())
            .findStatic(main, "main", MethodType.methodType(void.class, String[].class))
            .asFixedArity()
            .bindTo(Arrays.copyOfRange(words, 1, words.length));
    if (System.getenv(SERVER) == null) {
      start.invokeExact();
    } else {
      SpringApplication.withHook(
          _ -> new OnServer(), MethodHandleProxies.asInterfaceInstance(Runnable.class, start));
    }
  }

  private static final class OnServer implements SpringApplicationRunListener {

    @Override
    public void environmentPrepared(
        ConfigurableBootstrapContext bootstrap, ConfigurableEnvironment environment) {
      ProcessKind.SERVER.assumeIn(environment);
    }
  }
}
