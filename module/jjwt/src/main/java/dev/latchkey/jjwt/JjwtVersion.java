package dev.latchkey.jjwt;

import dev.latchkey.LatchkeyException;
import java.util.stream.Stream;

/** Whether the application's JJWT accepts algorithms of others, as it does since 0.12. */
final class JjwtVersion {

  private JjwtVersion() {}

  /** Asks a type that every version has, since an old and a new jar may both be present. */
  static boolean isSupported() {
    try {
      Class<?> builder =
          Class.forName("io.jsonwebtoken.JwtBuilder", false, JjwtVersion.class.getClassLoader());
      return Stream.of(builder.getMethods()).anyMatch(method -> method.getName().equals("header"));
    } catch (ClassNotFoundException | LinkageError ex) {
      return false;
    }
  }

  static LatchkeyException unsupported() {
    return new LatchkeyException(
        "JjwtKeys requires JJWT 0.12 or later",
        "Upgrade io.jsonwebtoken:jjwt-api, jjwt-impl and jjwt-jackson to 0.13.0, or add them. Remove io.jsonwebtoken:jjwt 0.9 if the build has it.");
  }
}
