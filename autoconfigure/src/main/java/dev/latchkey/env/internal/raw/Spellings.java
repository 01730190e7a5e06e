package dev.latchkey.env.internal.raw;

import dev.latchkey.secret.SecretReference;
import java.util.Locale;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The forms in which the names of properties are compared. */
final class Spellings {

  private static final Pattern IGNORED = Pattern.compile("[^A-Za-z0-9.\\[\\]]");
  private static final Pattern SEPARATORS = Pattern.compile("[.\\[\\]]+");
  private static final Pattern FOREIGN = Pattern.compile("[\\w.-]++(?:@|://)");

  private Spellings() {}

  /** Returns a name as Spring Boot binds it. */
  static ConfigurationPropertyName relaxed(String name) {
    return ConfigurationPropertyName.adapt(DataObjectPropertyName.toDashedForm(name), '.');
  }

  /**
   * Returns a name without brackets, dashes and case. It ends with a dot, so that it starts with
   * the names of its parents only.
   */
  static String plain(String name) {
    String kept = IGNORED.matcher(name + ".").replaceAll("");
    return SEPARATORS.matcher(kept).replaceAll(".").toLowerCase(Locale.ROOT);
  }

  /** Returns the letters and digits of a name, which each variable for that name has too. */
  static String bare(String name) {
    StringBuilder bare = new StringBuilder(name.length());
    for (int i = 0; i < name.length(); i++) {
      char each = name.charAt(i);
      if (each < 128 && Character.isLetterOrDigit(each)) {
        bare.append(Character.toLowerCase(each));
      }
    }
    return bare.toString();
  }

  /** Returns whether a name has the form of another library's secret, such as {@code sm@name}. */
  static boolean isForeignSecret(String name) {
    return FOREIGN.matcher(name).lookingAt() && !SecretReference.isReference(name);
  }
}
