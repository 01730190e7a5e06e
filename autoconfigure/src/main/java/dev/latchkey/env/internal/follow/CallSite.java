package dev.latchkey.env.internal.follow;

import java.lang.StackWalker.StackFrame;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.util.ClassUtils;

/** The code that reads a property. */
record CallSite(String type, String method) {

  private static final Pattern OUR_SOURCES =
      Pattern.compile("dev\\.latchkey\\.env\\..*(Reference|Imported)PropertySource");

  /** What passes a value on to its caller. */
  private static final Pattern RESOLVERS =
      Pattern.compile(
          "(java|jdk|sun)\\..*"
              + "|org\\.springframework\\.(core|util|expression|context\\.(support|expression)"
              + "|boot\\.(origin|context\\.properties\\.(source|bind)))\\..*");

  /** What looks at a value, and does not keep it. */
  private static final Pattern INSPECTORS =
      Pattern.compile(
          "dev\\.latchkey\\..*\\.(RawProperties|ReferenceUses|SecretProperties|EffectiveProperty)"
              + "|org\\.springframework\\.(boot\\.actuate|cloud\\.context\\.refresh"
              + "|cloud\\.bootstrap\\.encrypt"
              + "|boot\\.autoconfigure\\.condition)\\..*|.*Condition");

  /** Returns the caller of the current lookup, unless it only looks at the value. */
  static Optional<CallSite> current() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .dropWhile(frame -> !matches(OUR_SOURCES, frame))
                    .filter(frame -> !matches(OUR_SOURCES, frame) && !matches(RESOLVERS, frame))
                    .findFirst())
        .filter(frame -> !matches(INSPECTORS, frame))
        .map(frame -> new CallSite(frame.getClassName(), frame.getMethodName()));
  }

  private static boolean matches(Pattern types, StackFrame frame) {
    return types.matcher(frame.getClassName()).matches();
  }

  /** Whether it binds {@code @ConfigurationProperties}. */
  boolean isBinder() {
    return type.startsWith("org.springframework.boot.context.properties.");
  }

  @Override
  public String toString() {
    return "%s.%s()".formatted(ClassUtils.getShortName(type), method);
  }
}
