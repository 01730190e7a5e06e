package dev.latchkey.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** An agent with which a JVM claims to be Java 21. An option cannot set these properties. */
public final class OlderJava {

  public static final String REFUSAL = "Latchkey needs Java 25 or later, but found Java 21.0.4 in ";

  private OlderJava() {}

  /** Writes the agent into a directory, and returns the option that starts it. */
  public static String option(Path directory) throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.putValue("Premain-Class", OlderJava.class.getName());
    attributes.put(
        Attributes.Name.CLASS_PATH,
        OlderJava.class.getProtectionDomain().getCodeSource().getLocation().toString());
    Path jar = directory.resolve("older-java.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    return "-javaagent:" + jar;
  }

  public static void premain(String arguments) {
    System.setProperty("java.specification.version", "21");
    System.setProperty("java.version", "21.0.4");
  }
}
